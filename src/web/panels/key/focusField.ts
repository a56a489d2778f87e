// Keeps the focus in the key field when one of its buttons disappears.
import type { MouseEvent } from 'react';

/** Moves the focus from a pressed button to the field, unless that would open a phone's keyboard. */
export function focusField({ currentTarget }: MouseEvent<HTMLButtonElement>): void {
  if (!matchMedia('(pointer: coarse)').matches) currentTarget.form?.querySelector('input')?.focus();
}
