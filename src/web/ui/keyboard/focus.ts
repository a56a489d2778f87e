// Focus management. These functions give the focus a sensible place when the focused element is about to
// disappear.
export function focusNode(name: string): void {
  document.querySelector<SVGGElement>(`.hs-node[data-node="${name}"]`)?.focus();
}

/**
 * Moves the focus from the button of a closing notice to a neighbouring notice, or else to a node on the
 * stage.
 */
export function focusNextNotice(closing: HTMLElement): void {
  const buttons = [...document.querySelectorAll<HTMLElement>('.notice .quiet')];
  const at = buttons.indexOf(closing);
  const next = buttons[at + 1] ?? buttons[at - 1] ?? document.querySelector<SVGGElement>('.hs-node');
  next?.focus();
}

/**
 * Focuses the stage after an action, so that Space plays and pauses. For a keyboard user it focuses the node
 * `name`, if the stage has it.
 */
export function focusStage(name = ''): void {
  const node =
    isKeyboardFocus() && document.querySelector<SVGGElement>(`.stage .hs-node[data-node="${name}"]`);
  (node || document.querySelector<HTMLElement>('.stage-frame'))?.focus({ preventScroll: true });
}

export function focusPlayButton(): void {
  document.querySelector<HTMLElement>('.transport .play')?.focus({ preventScroll: true });
}

/** Whether the focused element shows a focus ring, which usually means that the user is on the keyboard. */
export const isKeyboardFocus = (): boolean => document.activeElement?.matches(':focus-visible') === true;

/**
 * Focuses the container of the story's suggested actions, which are then one Tab away. Returns false if it is
 * not shown.
 */
export function focusNextSteps(): boolean {
  const steps = document.querySelector<HTMLElement>('.next-steps');
  steps?.focus({ preventScroll: true });
  return document.activeElement === steps;
}

/**
 * Whether the user has opened a panel, as opposed to the page starting with it. Only then may the panel take
 * the focus. The test is whether any element has the focus.
 */
export const isOpenedByUser = (): boolean => (document.activeElement ?? document.body) !== document.body;
