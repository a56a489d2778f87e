// The keys that go forward and back in a lesson: a clicker's, and also the arrows, Space and Enter.
import { useLayoutEffect } from 'react';
import { isShortcutAllowed } from '../../../web/ui/keyboard/shortcuts.ts';
import { useClickerKeys } from '../../../web/ui/keyboard/useClickerKeys.ts';
import type { ClickerSteps } from '../../../web/ui/keyboard/useClickerKeys.ts';

const directionByKey: Readonly<Record<string, keyof ClickerSteps>> = {
  ArrowRight: 'forward',
  ' ': 'forward',
  Enter: 'forward',
  ArrowLeft: 'back',
};

/** Whether a key press should navigate the lesson, because the focused control does not use it. */
function isNavigationKey(event: KeyboardEvent): boolean {
  const { key, target } = event;
  if (!(target instanceof Element) || !isShortcutAllowed(event)) return false;
  return !target.closest(key.startsWith('Arrow') ? 'input' : 'button, a, input, svg');
}

/** Calls `forward` or `back` for each of these keys. If `steps` is null, the keys are not handled. */
export function useStepKeys(steps: ClickerSteps | null): void {
  useClickerKeys(steps);
  useLayoutEffect(() => {
    if (!steps) return;
    const onKey = (event: KeyboardEvent) => {
      const direction = directionByKey[event.key];
      if (!direction || !isNavigationKey(event)) return;
      event.preventDefault(); // else the page would scroll
      if (!event.repeat) steps[direction]();
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [steps]);
}
