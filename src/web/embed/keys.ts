// Keys that the scene does not use belong to the page around it: the next slide, a search, closing a dialog.
// Boundary: a key is used when its event was prevented, or when the browser has a use for it where the focus is.
import type { ToPage } from '../player/messages';

const typing = 'input, select, textarea, [contenteditable]';
/** What a slide's clicker sends. The time track has other keys for the same. */
const clicker: ReadonlySet<string> = new Set(['PageUp', 'PageDown']);
const modifiers: ReadonlySet<string> = new Set(['Tab', 'Shift', 'Control', 'Alt', 'Meta']);

function isUsed({ key, target, defaultPrevented }: KeyboardEvent): boolean {
  if (defaultPrevented || modifiers.has(key) || !(target instanceof Element)) return true;
  return target.closest(typing) !== null || ((key === 'Enter' || key === ' ') && target !== document.body);
}

export function forwardKeys(post: (message: ToPage) => void): void {
  const pass = ({ key, code, keyCode, shiftKey, ctrlKey, altKey, metaKey }: KeyboardEvent): void =>
    post({ type: 'key', key, code, keyCode, shiftKey, ctrlKey, altKey, metaKey });
  addEventListener('keydown', (event) => isUsed(event) || pass(event));
  const onClicker = (event: KeyboardEvent): void => {
    if (!clicker.has(event.key)) return;
    event.stopImmediatePropagation();
    pass(event);
  };
  addEventListener('keydown', onClicker, { capture: true });
}
