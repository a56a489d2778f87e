// On a phone, what a step adds may be below the edge of the panel.

/** As a ref, it scrolls to an element when that appears. */
export function inSight(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

/** The reason for a failed try stands above the terminal, and must not push its prompt away. */
export function inSightWithPrompt(element: HTMLElement | null): void {
  if (element) inSight(document.activeElement?.closest<HTMLElement>('.step-terminal') ?? null);
  inSight(element);
}
