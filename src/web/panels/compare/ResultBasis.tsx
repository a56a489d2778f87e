// What a result rests on, folded. Each setting in it can be changed in place.
import { ChevronDown } from 'lucide-react';
import { compareTextsOf } from '../../../i18n/lazy/compare.ts';
import { resultTextsOf } from '../../../i18n/lazy/result.ts';
import type { ResultSetting, ResultText } from '../../../story/compare/resultText.ts';
import { Select } from '../../ui/controls/inputs.tsx';
import { useWords } from '../../ui/words.tsx';
import { SettingInput } from '../menus/SettingInput.tsx';
import { ResultNumbers } from './ResultNumbers.tsx';
import { Fold } from '../../ui/controls/Fold.tsx';

export type SettingHandler = (setting: ResultSetting, value: ResultSetting['value']) => void;

interface SettingProps {
  readonly setting: ResultSetting;
  readonly onChange: SettingHandler;
}

function Setting({ setting, onChange }: SettingProps) {
  const { settingValue } = resultTextsOf(useWords());
  const { field, label, value, shown } = setting;
  if (typeof value === 'number')
    return <SettingInput {...{ field, label, value }} onChange={(next) => onChange(setting, next)} />;
  const choices = typeof value === 'boolean' ? [true, false] : ['auto', 'fixed'];
  return (
    <label className="setting-input">
      <span aria-hidden="true">
        {shown} <ChevronDown />
      </span>
      <span className="unseen">{label}</span>
      <Select
        options={choices.map((each) => [`${each}`, settingValue({ ...setting, value: each })])}
        value={`${value}`}
        onChange={(next) => onChange(setting, choices.find((each) => `${each}` === next) ?? value)}
      />
    </label>
  );
}

interface Props {
  readonly text: ResultText;
  readonly onChange: SettingHandler;
}

/** Scrolls the unfolded part into view, since the card may not have room for it. */
const scrollIntoView = (element: Element | null): void => element?.scrollIntoView({ block: 'nearest' });

export function ResultBasis({ text: { restsOn, caveat, rows }, onChange }: Props) {
  const texts = compareTextsOf(useWords()).result;
  return (
    <Fold className="result-basis" title={texts.basis}>
      {() => (
        <div ref={scrollIntoView}>
          <p className="muted">
            {restsOn.parts.map((part, index) =>
              typeof part === 'string' ? part : <Setting key={index} setting={part} onChange={onChange} />,
            )}{' '}
            {caveat}
          </p>
          <ResultNumbers rows={rows} />
        </div>
      )}
    </Fold>
  );
}
