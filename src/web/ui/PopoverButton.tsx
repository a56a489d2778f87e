// A button with a popover below it.
import { useId, useRef, useState } from 'react';
import type { ReactNode } from 'react';
import { usePopover } from './popover';

interface Props {
  /** The accessible name, if the button shows only a sign. */
  readonly name?: string;
  readonly label: ReactNode;
  readonly className?: string;
  readonly children: ReactNode;
}

export function PopoverButton({ name, label, className = '', children }: Props) {
  const id = useId();
  const popover = useRef<HTMLDivElement>(null);
  const [opener, setOpener] = useState<HTMLElement | null>(null);
  usePopover(popover, opener, () => setOpener(null));
  return (
    <>
      <button
        type="button"
        className={`plain ${className}`}
        aria-label={name}
        aria-expanded={opener !== null}
        aria-controls={id}
        onClick={({ currentTarget }) => setOpener(opener ? null : currentTarget)}
      >
        {label}
      </button>
      <div ref={popover} id={id} className="popover" hidden={!opener}>
        {children}
      </div>
    </>
  );
}
