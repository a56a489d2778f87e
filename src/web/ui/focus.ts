// Where the focus goes when the focused element disappears: to the node on the stage that it was about, or to a similar element.
export function focusNode(name: string): void {
  document.querySelector<SVGGElement>(`.hs-node[data-node="${name}"]`)?.focus();
}

/** From a notice that is about to close to the next notice, or to the stage. */
export function focusPast(closing: HTMLElement): void {
  const buttons = [...document.querySelectorAll<HTMLElement>('.notice .quiet')];
  const at = buttons.indexOf(closing);
  const next = buttons[at + 1] ?? buttons[at - 1] ?? document.querySelector<SVGGElement>('.hs-node');
  next?.focus();
}

/** After an action: by keyboard to the node that it was about, else to the stage. Space stops time from there. */
export function focusStage(name = ''): void {
  const node = isByKeyboard() && document.querySelector<SVGGElement>(`.stage .hs-node[data-node="${name}"]`);
  (node || document.querySelector<HTMLElement>('.stage-frame'))?.focus({ preventScroll: true });
}

export function focusPlay(): void {
  document.querySelector<HTMLElement>('.transport .play')?.focus({ preventScroll: true });
}

/** The focus came by keyboard, so its place matters. */
export const isByKeyboard = (): boolean => document.activeElement?.matches(':focus-visible') === true;

/** To the place of the story's next suggestions, which are then one Tab away. False if it is not shown. */
export function focusNextSteps(): boolean {
  const steps = document.querySelector<HTMLElement>('.next-steps');
  steps?.focus({ preventScroll: true });
  return document.activeElement === steps;
}

/** A panel may take the focus only if a person has opened it, not if the page began with it. */
export const isOpenedByHand = (): boolean => (document.activeElement ?? document.body) !== document.body;
