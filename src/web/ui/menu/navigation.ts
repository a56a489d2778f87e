// Keyboard navigation inside a popover. Source: the menu pattern of the WAI-ARIA Authoring Practices.
// Fields between the entries of a menu, such as a slider or a filter, take part in it.

const arrowSteps: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowRight: 1,
  ArrowUp: -1,
  ArrowLeft: -1,
};

/** Returns the entries, buttons and fields of a popover that can take the focus. */
export const controlsIn = (popover: Element): HTMLElement[] =>
  [
    ...popover.querySelectorAll<HTMLElement>('a[href], :is(button, input, select):enabled, ul[tabindex="0"]'),
  ].filter((control) => control.offsetParent !== null);

/** Whether a field needs the key for itself. Up and Down always leave a field. */
function belongsToField({ target, key }: KeyboardEvent): boolean {
  if (!(target instanceof Element) || key === 'ArrowUp' || key === 'ArrowDown') return false;
  if (target.matches('select, [type="range"]')) return key === 'ArrowLeft' || key === 'ArrowRight';
  return target.matches('input:not([type="checkbox"])');
}

/** Prepares a text for typeahead. NFKD splits a Korean syllable, so that its first consonant matches it. */
const normalize = (text: string): string => text.trim().normalize('NFKD').toLowerCase();

function labelOf(control: HTMLElement): string {
  const label = control instanceof HTMLInputElement ? control.labels?.[0] : control.closest('label');
  return control.getAttribute('aria-label') ?? (label ?? control).textContent;
}

/** Returns the control that a key moves the focus to, or undefined if it moves none. */
function controlForKey(key: string, controls: readonly HTMLElement[]): HTMLElement | undefined {
  const current = controls.findIndex((control) => control === document.activeElement);
  const step = arrowSteps[key];
  if (key === 'Home') return controls[0];
  if (key === 'End' || (step === -1 && current < 0)) return controls.at(-1);
  if (step) return controls.at((current + step) % controls.length);
  if (key.length > 1 || key === ' ') return undefined;
  const fromNext = [...controls.slice(current + 1), ...controls];
  return fromNext.find((control) => normalize(labelOf(control)).startsWith(normalize(key)));
}

/** Handles the arrows, Home, End, typeahead and Space in a menu. Returns whether the browser must ignore the key. */
export function handleMenuKey(popover: Element, event: KeyboardEvent): boolean {
  const { key, target, repeat, ctrlKey, metaKey, altKey } = event;
  if (ctrlKey || metaKey || altKey || belongsToField(event)) return false;
  // The key that opened the menu may still be held down, and must not choose the first entry.
  if (repeat && (key === 'Enter' || key === ' ')) return true;
  if (key === ' ' && target instanceof HTMLAnchorElement) {
    target.click();
    return true;
  }
  controlForKey(key, controlsIn(popover))?.focus();
  return key in arrowSteps || key === 'Home' || key === 'End' || (key.length === 1 && key !== ' ');
}

/** Whether Tab leaves a popover. It leaves a plain menu at once, and a dialog after its last control. */
export function tabLeaves(popover: Element, { shiftKey }: KeyboardEvent): boolean {
  const controls = popover.matches('[role="dialog"]') ? controlsIn(popover) : [];
  const focused = document.activeElement;
  if (controls.length === 0) return true;
  return shiftKey ? focused === controls[0] || focused === popover : focused === controls.at(-1);
}

/**
 * Moves the focus into a popover. Its first control is focused only if `byKeyboard` is set, so that a tap
 * opens no on-screen keyboard.
 */
export function focusInside(popover: HTMLElement, byKeyboard: boolean): void {
  const menu = popover.matches('[role="dialog"]')
    ? null
    : popover.querySelector<HTMLElement>('[role="menu"]');
  const [first] = byKeyboard ? controlsIn(popover) : [];
  (first ?? menu ?? popover).focus({ preventScroll: true });
}
