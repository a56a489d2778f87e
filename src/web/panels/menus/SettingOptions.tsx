// The choices of a setting, as a segmented switch.
import { settingsTabTextsOf } from '../../../i18n/lazy/settingsTab.ts';
import { useWords } from '../../ui/words.tsx';

interface Props<Value> {
  /** The id of the checked option. The setting's name has the id `${id}-name`. */
  readonly id: string;
  /** The choices, by their text. */
  readonly options: ReadonlyMap<string, Value>;
  readonly shown: string;
  readonly isDisabled?: boolean;
  /** Whether a choice is marked as Redis's default. */
  readonly isDefault?: (value: Value) => boolean;
  readonly onChoose: (value: Value) => void;
}

export function SettingOptions<Value>({ id, options, shown, isDisabled, isDefault, onChoose }: Props<Value>) {
  const texts = settingsTabTextsOf(useWords());
  return (
    <div className="segmented" role="radiogroup" aria-labelledby={`${id}-name`}>
      {[...options].map(([text, value]) => (
        <label key={text} data-checked={text === shown}>
          <input
            type="radio"
            id={text === shown ? id : undefined}
            name={id}
            checked={text === shown}
            disabled={isDisabled}
            onChange={() => onChoose(value)}
          />
          <span>
            {text}
            {isDefault?.(value) && <small> ({texts.default})</small>}
          </span>
        </label>
      ))}
    </div>
  );
}
