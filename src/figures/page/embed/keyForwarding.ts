// Forwards the keys that the figure does not use to the host page, for its next slide, its search or its
// dialogs.
// Boundary: a key counts as used if its event was prevented, or if the browser handles it in the focused
// element.
import type { MessageToHost } from '../player/messages.ts';

/**
 * Matches the text fields and menus whose key presses are not forwarded to the host page, except a clicker's
 * keys.
 */
const TEXT_INPUT_SELECTOR = 'input, select, textarea, [contenteditable], .popover';
/**
 * The keys that a presentation clicker sends. They always go to the host page, since the time track has other
 * keys for the same moves.
 */
const clickerKeys: ReadonlySet<string> = new Set(['PageUp', 'PageDown']);
/** The keys that both a slide deck and the figure use. */
const sharedKeys: ReadonlySet<string> = new Set([' ', 'ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown']);
const neverForwardedKeys: ReadonlySet<string> = new Set(['Tab', 'Shift', 'Control', 'Alt', 'Meta']);

function isUsedByFigure({ key, target, defaultPrevented }: KeyboardEvent): boolean {
  if (defaultPrevented || neverForwardedKeys.has(key) || !(target instanceof Element)) return true;
  return (
    target.closest(TEXT_INPUT_SELECTOR) !== null ||
    ((key === 'Enter' || key === ' ') && target !== document.body)
  );
}

/**
 * Starts forwarding keys to the host page. After a click or a clicker's key, the host page gets the
 * `sharedKeys` before the figure does. If the reader came in with Tab, the figure keeps those keys. Returns
 * the function to call with a key that the host page did not use, so that the figure handles it.
 */
export function forwardKeys(post: (message: MessageToHost) => void): (key: string) => void {
  let isHostFirst = false;
  /** The events that were offered to the host page, by key. */
  const offered = new Map<string, KeyboardEvent>();
  const forward = ({ key, code, keyCode, shiftKey, ctrlKey, altKey, metaKey }: KeyboardEvent): void =>
    post({ type: 'key', key, code, keyCode, shiftKey, ctrlKey, altKey, metaKey });
  function onKeyCapture(event: KeyboardEvent): void {
    const { key, target, isTrusted } = event;
    if (key === 'Tab' || clickerKeys.has(key)) isHostFirst = key !== 'Tab';
    const isTyping = target instanceof Element && target.closest(TEXT_INPUT_SELECTOR) !== null;
    const isOffered = isTrusted && isHostFirst && sharedKeys.has(key) && !isTyping;
    if (!isOffered && !clickerKeys.has(key)) {
      if (isTrusted) offered.delete(key);
      return;
    }
    event.stopImmediatePropagation();
    if (isOffered) {
      event.preventDefault();
      offered.set(key, event);
    }
    forward(event);
  }
  addEventListener('pointerdown', () => (isHostFirst = true), { capture: true });
  addEventListener('keyup', ({ key }) => key === 'Tab' && (isHostFirst = false)); // Tab came from the host page
  addEventListener('keydown', onKeyCapture, { capture: true });
  addEventListener('keydown', (event) => !event.isTrusted || isUsedByFigure(event) || forward(event));
  return (key) => {
    const event = offered.get(key);
    const target = document.activeElement;
    if (!event || !target) return;
    const isUnhandled = target.dispatchEvent(new KeyboardEvent('keydown', event));
    if (isUnhandled && key === ' ' && target instanceof HTMLElement && target.matches('button, summary'))
      target.click();
  };
}
