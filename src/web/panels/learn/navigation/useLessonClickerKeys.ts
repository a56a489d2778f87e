// The keys that go forward and back in a lesson. A presenter's clicker sends them too.
import { useLayoutEffect } from 'react';
import { isShortcutAllowed } from '../../../ui/shortcuts';

const directionByKey: Readonly<Record<string, 'on' | 'back'>> = {
  PageDown: 'on',
  ArrowRight: 'on',
  ' ': 'on',
  Enter: 'on',
  PageUp: 'back',
  ArrowLeft: 'back',
};

/**
 * Whether a key press should navigate the lesson. Page Up and Page Down also work from the terminal's input
 * and the slider. Other keys are left to the focused control if it uses them.
 */
function isNavigationKey(event: KeyboardEvent): boolean {
  const { key, target } = event;
  if (!(target instanceof Element)) return false;
  if (key.startsWith('Page'))
    return isShortcutAllowed(event) || target.closest('.step-terminal, .traffic') !== null;
  return (
    isShortcutAllowed(event) && !target.closest(key.startsWith('Arrow') ? 'input' : 'button, a, input, svg')
  );
}

/**
 * Calls `on` for the forward keys and `back` for the back keys. If `handlers` is null, the keys are not
 * handled.
 */
export function useLessonClickerKeys(handlers: Readonly<Record<'on' | 'back', () => unknown>> | null): void {
  useLayoutEffect(() => {
    if (!handlers) return;
    const onKey = (event: KeyboardEvent) => {
      const direction = directionByKey[event.key];
      if (!direction || !isNavigationKey(event)) return;
      event.preventDefault(); // else the page would scroll
      if (!event.repeat) handlers[direction]();
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [handlers]);
}
