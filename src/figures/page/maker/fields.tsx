// The form controls for a figure's options: a checkbox and a text field.
import { useId } from 'react';
import { Checkbox } from '../../../web/ui/controls/inputs.tsx';
import type { CheckboxProps } from '../../../web/ui/controls/inputs.tsx';

export const OptionCheckbox = (props: CheckboxProps) => <Checkbox className="figure-check" {...props} />;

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
      <p id={`${id}-hint`} className={mistake ? 'refused' : 'muted'}>
        {mistake ?? hint}
      </p>
    </div>
  );
}
