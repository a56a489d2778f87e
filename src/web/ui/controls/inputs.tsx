// A select and a checkbox that report the chosen value instead of an event.
import type { ComponentProps } from 'react';

interface SelectProps<T> extends Omit<ComponentProps<'select'>, 'value' | 'onChange'> {
  readonly options: readonly (readonly [value: T, label: string])[];
  readonly value: T | undefined;
  readonly onChange: (value: T) => void;
}

export function Select<T extends string | number>({ options, onChange, ...props }: SelectProps<T>) {
  const choose = (option?: readonly [T, string]) => option && onChange(option[0]);
  return (
    <select {...props} onChange={({ target }) => choose(options[target.selectedIndex])}>
      {options.map(([value, label]) => (
        <option key={value} value={value}>
          {label}
        </option>
      ))}
    </select>
  );
}

export interface CheckboxProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  readonly label: string;
  readonly onChange: (checked: boolean) => void;
}

/** A checkbox before its label. The class goes to the label, and all other props to the input. */
export function Checkbox({ label, className = 'check', onChange, ...props }: CheckboxProps) {
  return (
    <label className={className}>
      <input type="checkbox" {...props} onChange={({ target }) => onChange(target.checked)} />
      {label}
    </label>
  );
}
