// Lets a panel handle Escape before the page's own shortcut does.
import { useEffect } from 'react';
import { isShortcutAllowed } from './shortcuts.ts';

/**
 * Calls `onEscape` when Escape is pressed, in place of the page's shortcut. Null leaves the key to the page.
 */
export function useEscape(onEscape: (() => void) | null): void {
  useEffect(() => {
    if (!onEscape) return;
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape' || !isShortcutAllowed(event)) return;
      event.preventDefault(); // so the page ignores it
      onEscape();
    };
    document.addEventListener('keydown', onKey, true);
    return () => document.removeEventListener('keydown', onKey, true);
  }, [onEscape]);
}
