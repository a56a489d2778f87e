// The Page Down and Page Up keys of a presentation clicker, for topics and lessons.
// Boundary: PresentKeys.tsx takes these keys first while the screen is blank.
import { useLayoutEffect } from 'react';

export interface ClickerSteps {
  readonly forward: () => unknown;
  readonly back: () => unknown;
}

/**
 * Calls `forward` on Page Down and `back` on Page Up, unless `steps` is null. A clicker cannot move the focus,
 * so the keys work in fields and menus too. They are ignored while a dialog is open, which needs them to scroll.
 */
export function useClickerKeys(steps: ClickerSteps | null): void {
  useLayoutEffect(() => {
    if (!steps) return;
    const onKey = (event: KeyboardEvent) => {
      const { key, ctrlKey, metaKey, altKey, defaultPrevented, repeat } = event;
      if ((key !== 'PageDown' && key !== 'PageUp') || ctrlKey || metaKey || altKey) return;
      if (defaultPrevented || document.querySelector('dialog[open]')) return;
      event.preventDefault();
      event.stopPropagation();
      if (key === 'PageUp') steps.back();
      else if (!repeat) steps.forward();
    };
    document.addEventListener('keydown', onKey, { capture: true });
    return () => document.removeEventListener('keydown', onKey, { capture: true });
  }, [steps]);
}
