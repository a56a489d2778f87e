// The Share dialog's choice of a format, with its Copy and Download buttons and a line on what it holds.
import { useId } from 'react';
import { takeAlongTextsOf } from '../../../i18n/lazy/takeAlong.ts';
import type { ExportName } from '../../../i18n/texts/panels/takeAlong.ts';
import { openPanelOf, useStore } from '../../store/index.ts';
import { Select } from '../../ui/controls/inputs.tsx';
import { ComposeOmissions } from './ComposeOmissions.tsx';
import { availableExports, exportTable, hasNames } from './exportTable.ts';
import type { ExportAction, ExportSource } from './exportTable.ts';

export interface FormatChoice {
  /** Null until the user has chosen a format. */
  readonly chosen: ExportName | null;
  readonly choose: (name: ExportName) => void;
}

export function ExportSection({ source, chosen, choose }: FormatChoice & { readonly source: ExportSource }) {
  const { side, copying, words } = source;
  const { exports: texts, ofSide } = takeAlongTextsOf(words);
  const panel = useStore(({ settings }) => openPanelOf(settings));
  const hintId = useId();
  const names = availableExports(source, panel);
  const name = names.find((each) => each === chosen) ?? names[0] ?? 'transcript';
  const { copy, save, needsNames = false } = exportTable[name];
  const isRefused = needsNames && !hasNames(source);
  function labelOf(each: ExportName): string {
    const [label] = texts.formats[each];
    return side.letter && exportTable[each].isOfSide ? ofSide(label, side.letter) : label;
  }
  const button = (label: string, action: ExportAction) => (
    <button
      type="button"
      aria-describedby={hintId}
      disabled={isRefused}
      onClick={() => copying.attempt(async () => action(source))}
    >
      {label}
    </button>
  );
  return (
    <div className="share-part share-export">
      <div className="share-link">
        <Select
          aria-label={texts.format}
          options={names.map((each) => [each, labelOf(each)])}
          value={name}
          onChange={(next) => {
            copying.say(null);
            choose(next);
          }}
        />
        {copy && button(texts.copy, copy)}
        {save && button(texts.save, save)}
      </div>
      <div id={hintId}>
        <p className="muted">
          {texts.formats[name][1]} {isRefused && texts.needsNames}
        </p>
        {name === 'compose' && <ComposeOmissions shared={side} />}
      </div>
    </div>
  );
}
