// On a phone, what a step adds may be below the edge of the panel.

/** As a ref, it scrolls to an element when that appears. */
export function inSight(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}
