// The building blocks of the Share dialog: an accordion section, a radio group and a link's field.
import { useId } from 'react';
import type { ReactNode } from 'react';
import { addStyles } from '../../ui/loading/addStyles.ts';
import type { CopyState } from '../../ui/controls/copyFeedback.tsx';
import { useWords } from '../../ui/words.tsx';
import styles from './dialog.css?inline';
import { Fold } from '../../ui/controls/Fold.tsx';
import { shareDialogTextsOf } from '../../../i18n/lazy/shareDialog.ts';

addStyles(styles);

interface ShareSectionProps {
  readonly heading: string;
  readonly children: ReactNode;
  readonly onOpen?: (isOpen: boolean) => void;
}

/** A collapsible section of the Share dialog. Opening it closes the others and scrolls it into view. */
export function ShareSection({ heading, children, onOpen }: ShareSectionProps) {
  return (
    <Fold
      className="fold share-part"
      name="share-part"
      title={heading}
      onToggle={(details) => {
        if (details.open) details.scrollIntoView({ block: 'nearest' });
        onOpen?.(details.open);
      }}
    >
      {children}
    </Fold>
  );
}

interface ShareRadioGroupProps<T> {
  readonly legend: string;
  readonly options: readonly (readonly [value: T, label: string])[];
  readonly value: T;
  readonly onChange: (value: T) => void;
}

export function ShareRadioGroup<T>({ legend, options, value, onChange }: ShareRadioGroupProps<T>) {
  const name = useId();
  return (
    <fieldset className="control-row share-choice">
      <legend>{legend}</legend>
      {options.map(([each, label]) => (
        <label key={label}>
          <input type="radio" name={name} checked={each === value} onChange={() => onChange(each)} />
          {label}
        </label>
      ))}
    </fieldset>
  );
}

interface LinkFieldProps {
  /** Undefined while it is being built. */
  readonly address: string | undefined;
  readonly label: string;
  readonly isPrimary: boolean;
  readonly copying: CopyState;
}

export function LinkField({ address, label, isPrimary, copying }: LinkFieldProps) {
  const { link, computing } = shareDialogTextsOf(useWords());
  return (
    <div className="share-link">
      <input
        type="text"
        readOnly
        aria-label={label}
        value={address ?? computing}
        onFocus={(event) => event.target.select()}
      />
      <button
        type="button"
        className={isPrimary ? 'primary' : undefined}
        disabled={!address}
        onClick={() => address && void copying.copyText(address, link.copied)}
      >
        {link.copy}
      </button>
    </div>
  );
}
