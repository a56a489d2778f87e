// The choices of a setting, as a segmented switch.

export interface SettingOptionsProps<Value> {
  /** The id of the checked option. The setting's name has the id `${id}-name`. */
  readonly id: string;
  /** The choices, by their text. */
  readonly options: ReadonlyMap<string, Value>;
  readonly shown: string;
  readonly isDisabled?: boolean;
  /** Returns what a choice shows, if that is more than its text. */
  readonly labelOf?: (text: string, value: Value) => string;
  readonly onChoose: (value: Value) => void;
}

export function SettingOptions<Value>(props: SettingOptionsProps<Value>) {
  const { id, options, shown, isDisabled, labelOf, onChoose } = props;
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
          <span>{labelOf?.(text, value) ?? text}</span>
        </label>
      ))}
    </div>
  );
}
