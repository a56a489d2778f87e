// Shows the embed code of a live figure, with the options that only a live figure has. The code follows every
// change of the figure.
import { useEffect, useState } from 'react';
import { parseQuery } from '../../../runs/urls/query.ts';
import { isLocal } from '../../../runs/urls/snippet.ts';
import { figureMistakes } from '../../../scene/figureMistakes.ts';
import type { CopyState } from '../../../web/ui/controls/copyFeedback.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import type { ChoiceProps } from './ChoiceBar.tsx';
import { codeForms, embedCodeOf, isAnimated } from './embedCode.ts';
import type { CodeForm } from './embedCode.ts';
import { OptionCheckbox, OptionField } from './fields.tsx';
import { serverNamesOf } from './options.ts';
import { useFigureTexts } from './texts.ts';
import { startAbortable } from './useEngine.ts';
import type { DrawnStill } from './useStill.ts';
import { shareDialogTextsOf } from '../../../i18n/lazy/shareDialog.ts';

/**
 * Whether this is the single-file build, which has no hashslot.js beside it for the element's code to load.
 */
const isSingleFile = document.querySelector('script[src]') === null;

interface ButtonsProps {
  readonly open: CodeForm | null;
  readonly onPress: (form: CodeForm) => void;
}

export function CodeButtons({ open, onPress }: ButtonsProps) {
  const texts = useFigureTexts().codes;
  return (
    <div className="figure-group" role="group" aria-label={texts.name}>
      {codeForms
        .filter((form) => form !== 'element' || !isSingleFile)
        .map((form) => (
          <button key={form} type="button" aria-expanded={form === open} onClick={() => onPress(form)}>
            {texts.names[form]}
          </button>
        ))}
    </div>
  );
}

function LiveChoices({ form, design, onChange }: ChoiceProps & { readonly form: CodeForm }) {
  const { run, options } = design;
  const moves = form === 'block' ? isAnimated(design) : null;
  const [server = 'n1'] = serverNamesOf(run);
  const texts = useFigureTexts().codes;
  const values = new URLSearchParams(options);
  const { autoplay, loop } = parseQuery(values.toString());
  const world = { config: run.config, actions: run.timeline.map(({ action }) => action) };
  const wrong = figureMistakes(values, world).find(({ field }) => field === 'actions');
  return (
    <div className="figure-group figure-live">
      <OptionCheckbox
        label={texts.plays}
        checked={autoplay !== false}
        onChange={(isOn) => onChange({ autoplay: isOn ? null : 'no' })}
      />
      <OptionCheckbox
        label={texts.loops}
        checked={loop === true}
        onChange={(isOn) => onChange({ loop: isOn ? 'yes' : null })}
      />
      {moves !== null && (
        <OptionCheckbox
          label={texts.animates}
          checked={moves}
          onChange={(isOn) => onChange({ animate: isOn ? null : 'no' })}
        />
      )}
      <OptionField
        label={texts.actions}
        value={options['actions'] ?? ''}
        placeholder={`kill ${server}; restart ${server}`}
        mistake={wrong?.message}
        onChange={(actions) => onChange({ actions: actions || null })}
      />
    </div>
  );
}

interface Props extends ChoiceProps {
  readonly form: CodeForm;
  readonly drawn: DrawnStill;
  /** The URL of the playground. */
  readonly site: string;
  readonly copying: CopyState;
}

export function CodePanel({ form, drawn, site, copying, ...choice }: Props) {
  const { codes: texts, time } = useFigureTexts();
  const share = shareDialogTextsOf(useWords());
  const [code, setCode] = useState<string | null>('');
  const { attempt } = copying;
  useEffect(
    () =>
      startAbortable(attempt, async (signal) => {
        const made = await embedCodeOf(form, drawn, site);
        if (!signal.aborted) setCode(made);
      }),
    [form, drawn, site, attempt],
  );
  if (code === null)
    return (
      <p className="figure-code refused" role="alert">
        {drawn.design.choices.isRangeWrong ? time.emptyRange : texts.tooLarge}
      </p>
    );
  return (
    <div className="figure-code">
      <div className="figure-copy">
        <textarea
          readOnly
          rows={3}
          aria-label={texts.names[form]}
          value={code}
          onFocus={({ target }) => target.select()}
        />
        <button type="button" onClick={() => void copying.copyText(code, texts.copied[form])}>
          {texts.copy}
        </button>
      </div>
      <LiveChoices form={form} {...choice} />
      <p className="muted">{form !== 'block' && isLocal(site) ? share.local : texts.hints[form]}</p>
    </div>
  );
}
