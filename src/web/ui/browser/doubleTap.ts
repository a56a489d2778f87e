// Makes a double tap or a double click on a button count once. The second tap would otherwise repeat the action,
// or hit whatever has taken the button's place, such as Undo.
// Boundary: imports nothing, since <hashslot-link> uses it in other people's pages.

const DOUBLE_TAP_MS = 400;
/** How far apart the two taps of a finger may land. */
const DOUBLE_TAP_PX = 24;

const BUTTON = 'button, [role="button"], [role^="menuitem"], a[href]';

/**
 * Whether a quick second press of this button is meant. A button for stepping says so with
 * `data-repeats="always"`, and one that has a shortcut for stepping with `data-repeats="keys"`.
 */
function repeats(button: HTMLElement, isKey: boolean): boolean {
  const { repeats: when } = button.dataset;
  // Enter in a form's field clicks its submit button, and a script clicks a link to save a file.
  const isIndirect = isKey && button.matches('a, form button:not([type="button"])');
  return when === 'always' || (when === 'keys' && isKey) || isIndirect;
}

const buttonOf = (event: Event): HTMLElement | undefined =>
  event
    .composedPath()
    .find((each): each is HTMLElement => each instanceof HTMLElement && each.matches(BUTTON));

/** Stops the second tap of each double tap on a button within `root`, wherever it lands. */
export function ignoreSecondTaps(root: GlobalEventHandlers): void {
  let first: { readonly button: HTMLElement; readonly click: MouseEvent; readonly at: number } | null = null;
  /** Whether the pointer that is down now is a second tap. */
  let isIgnoring = false;

  function isSecond(event: MouseEvent, isKey: boolean): boolean {
    if (!first || event.timeStamp - first.at >= DOUBLE_TAP_MS) return false;
    if (buttonOf(event) === first.button) return true;
    const distance = Math.hypot(event.clientX - first.click.clientX, event.clientY - first.click.clientY);
    return !isKey && first.click.detail > 0 && distance <= DOUBLE_TAP_PX;
  }

  function onPointer(event: MouseEvent): void {
    const isKey = event.type === 'click' && event.detail === 0;
    if (event.type === 'pointerdown' || isKey) isIgnoring = isSecond(event, isKey);
    if (isIgnoring) {
      event.preventDefault();
      event.stopImmediatePropagation();
    } else if (event.type === 'click') {
      const button = buttonOf(event);
      first = button && !repeats(button, isKey) ? { button, click: event, at: event.timeStamp } : null;
    }
  }

  function onKey({ key }: KeyboardEvent): void {
    if (key !== 'Enter' && key !== ' ') first = null; // the user has gone on to something else
  }

  for (const type of ['pointerdown', 'mousedown', 'pointerup', 'click'] as const)
    root.addEventListener(type, onPointer, true);
  root.addEventListener('keydown', onKey, true);
  root.addEventListener('input', () => (first = null), true);
}
