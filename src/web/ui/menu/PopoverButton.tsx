// A button that opens a dropdown: a popover below it, with a menu or a small form.
import { useId, useState } from 'react';
import type { ReactNode } from 'react';
import { Popover } from './Popover.tsx';

interface Props {
  /** The accessible name, if the button shows only an icon. */
  readonly name?: string;
  readonly label: ReactNode;
  readonly className?: string;
  /** Whether the dropdown holds more than menu entries. */
  readonly isDialog?: boolean;
  readonly children: ReactNode;
}

export function PopoverButton({ name, label, className, isDialog = false, children }: Props) {
  const id = useId();
  const [opener, setOpener] = useState<HTMLElement | null>(null);
  const [isWanted, setWanted] = useState(false); // the content may have to be loaded
  if (opener && !isWanted) setWanted(true);
  return (
    <>
      <button
        type="button"
        className={className}
        aria-label={name}
        aria-haspopup={isDialog ? 'dialog' : 'menu'}
        aria-expanded={opener !== null}
        aria-controls={id}
        onPointerEnter={() => setWanted(true)}
        onFocus={() => setWanted(true)}
        onClick={({ currentTarget }) => setOpener(opener ? null : currentTarget)}
        onKeyDown={(event) => {
          if (event.key !== 'ArrowDown' || opener) return;
          event.preventDefault();
          setOpener(event.currentTarget);
        }}
      >
        {label}
      </button>
      <Popover
        id={id}
        className="dropdown"
        label={name ?? (typeof label === 'string' ? label : '')}
        opener={opener}
        anchor={opener}
        isDialog={isDialog}
        onClose={() => setOpener(null)}
      >
        {isWanted && children}
      </Popover>
    </>
  );
}
