// The form controls for a figure's options: a checkbox, a text field and a select.
import { useId } from 'react';

interface CheckboxProps {
  readonly label: string;
  readonly isOn: boolean;
  readonly isFixed?: boolean;
  readonly onChange: (isOn: boolean) => void;
}

export function Checkbox({ label, isOn, isFixed = false, onChange }: CheckboxProps) {
  return (
    <label className="figure-check">
      <input
        type="checkbox"
        checked={isOn}
        disabled={isFixed}
        onChange={({ target }) => onChange(target.checked)}
      />
      {label}
    </label>
  );
}

interface OptionFieldProps {
  readonly label: string;
  readonly value: string;
  readonly placeholder?: string;
  readonly hint?: string;
  /** What is wrong with the value. It is shown instead of the hint. */
  readonly mistake?: string | null;
  readonly onChange: (value: string) => void;
}

export function OptionField({ label, value, placeholder, hint, mistake = null, onChange }: OptionFieldProps) {
  const id = useId();
  return (
    <div className="figure-field">
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        type="text"
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        value={value}
        placeholder={placeholder}
        aria-invalid={mistake !== null}
        aria-describedby={`${id}-hint`}
        onChange={({ target }) => onChange(target.value)}
      />
      <p id={`${id}-hint`} className={mistake ? 'figure-mistake' : 'muted'}>
        {mistake ?? hint}
      </p>
    </div>
  );
}

interface SelectProps {
  /** The accessible name, for a select without a visible label. */
  readonly name?: string;
  readonly options: readonly (readonly [value: string, label: string])[];
  readonly value: string;
  readonly onChange: (value: string) => void;
}

export function Select({ name, options, value, onChange }: SelectProps) {
  return (
    <select aria-label={name} value={value} onChange={({ target }) => onChange(target.value)}>
      {options.map(([each, label]) => (
        <option key={each} value={each}>
          {label}
        </option>
      ))}
    </select>
  );
}
