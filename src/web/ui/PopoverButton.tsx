// A button with a native popover below it. Escape or a click elsewhere closes it, and the focus returns.
import { useId, useRef } from 'react';
import type { ReactNode } from 'react';
import { placeBeside } from './popover';

interface Props {
  /** The accessible name, if the button shows only a sign. */
  readonly name?: string;
  readonly label: ReactNode;
  readonly className?: string;
  readonly children: ReactNode;
}

export function PopoverButton({ name, label, className = '', children }: Props) {
  const id = useId();
  const button = useRef<HTMLButtonElement>(null);
  return (
    <>
      <button
        ref={button}
        type="button"
        className={`plain ${className}`}
        aria-label={name}
        popoverTarget={id}
      >
        {label}
      </button>
      <div
        id={id}
        popover="auto"
        className="popover"
        onToggle={({ currentTarget, newState }) =>
          newState === 'open' && button.current && placeBeside(currentTarget, button.current)
        }
      >
        {children}
      </div>
    </>
  );
}

export const closePopover = (from: Element): void => from.closest<HTMLElement>('[popover]')?.hidePopover();
