// Keys that the scene does not use belong to the page around it: the next slide, a search, closing a dialog.
// Boundary: a key is used when its event was prevented, or when the browser has a use for it where the focus is.
import type { ToPage } from '../player/messages';

const typing = 'input, select, textarea, [contenteditable]';
/** What a slide's clicker sends. The time track has other keys for the same. */
const clicker: ReadonlySet<string> = new Set(['PageUp', 'PageDown']);
/** Both a deck of slides and the scene have a use for these. */
const shared: ReadonlySet<string> = new Set([' ', 'ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown']);
const modifiers: ReadonlySet<string> = new Set(['Tab', 'Shift', 'Control', 'Alt', 'Meta']);

function isUsed({ key, target, defaultPrevented }: KeyboardEvent): boolean {
  if (defaultPrevented || modifiers.has(key) || !(target instanceof Element)) return true;
  return target.closest(typing) !== null || ((key === 'Enter' || key === ' ') && target !== document.body);
}

/**
 * After a click or a clicker's key, the page is asked first for the shared keys. Somebody who has come with Tab keeps them.
 * Returns what to call when the page has no use for a key.
 */
export function forwardKeys(post: (message: ToPage) => void): (key: string) => void {
  let isPageFirst = false;
  /** The keys that the page was asked for. */
  const offered = new Map<string, KeyboardEvent>();
  const pass = ({ key, code, keyCode, shiftKey, ctrlKey, altKey, metaKey }: KeyboardEvent): void =>
    post({ type: 'key', key, code, keyCode, shiftKey, ctrlKey, altKey, metaKey });
  function onKeyFirst(event: KeyboardEvent): void {
    const { key, target, isTrusted } = event;
    if (key === 'Tab' || clicker.has(key)) isPageFirst = key !== 'Tab';
    const isTyping = target instanceof Element && target.closest(typing) !== null;
    const isOffered = isTrusted && isPageFirst && shared.has(key) && !isTyping;
    if (!isOffered && !clicker.has(key)) return void (isTrusted && offered.delete(key));
    event.stopImmediatePropagation();
    if (isOffered) {
      event.preventDefault();
      offered.set(key, event);
    }
    pass(event);
  }
  addEventListener('pointerdown', () => (isPageFirst = true), { capture: true });
  addEventListener('keyup', ({ key }) => key === 'Tab' && (isPageFirst = false)); // it was pressed in the page
  addEventListener('keydown', onKeyFirst, { capture: true });
  addEventListener('keydown', (event) => !event.isTrusted || isUsed(event) || pass(event));
  return (key) => {
    const event = offered.get(key);
    const target = document.activeElement;
    if (!event || !target) return;
    const isFree = target.dispatchEvent(new KeyboardEvent('keydown', event));
    if (isFree && key === ' ' && target instanceof HTMLElement && target.matches('button, summary'))
      target.click();
  };
}
