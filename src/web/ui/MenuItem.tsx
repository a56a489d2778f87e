// An entry of a menu in a popover, which closes when the entry is chosen.
import type { ReactNode } from 'react';
import { closePopover } from './popover';

interface Props {
  readonly onChoose: () => void;
  readonly children: ReactNode;
}

export function MenuItem({ onChoose, children }: Props) {
  return (
    <li>
      <button
        type="button"
        onClick={(event) => {
          closePopover(event.currentTarget);
          onChoose();
        }}
      >
        {children}
      </button>
    </li>
  );
}
