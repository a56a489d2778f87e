// Lets a panel use Escape for a step back of its own, before the page takes one.
import { useEffect } from 'react';
import { isFree } from './keys';

/** Null: the panel has no such step now. */
export function useEscape(step: (() => void) | null): void {
  useEffect(() => {
    if (!step) return;
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape' || !isFree(event)) return;
      event.preventDefault(); // so the page ignores it
      step();
    };
    document.addEventListener('keydown', onKey, true);
    return () => document.removeEventListener('keydown', onKey, true);
  }, [step]);
}
