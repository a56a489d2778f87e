// The place of a popover: below its button, or above it if there is more room, and always inside the window.

const GAP = 6;
const EDGE = 8;

export function placeBeside(popover: HTMLElement, opener: Element): void {
  const anchor = opener.getBoundingClientRect();
  const { clientWidth, clientHeight } = document.documentElement;
  const [above, below] = [anchor.top - GAP - EDGE, clientHeight - anchor.bottom - GAP - EDGE];
  const isAbove = popover.offsetHeight > below && above > below;
  const space = Math.max(isAbove ? above : below, MOST_NEEDED);
  popover.style.maxHeight = `${Math.min(space, clientHeight - 2 * EDGE)}px`;
  const { offsetWidth: width, offsetHeight: height } = popover;
  const top = isAbove ? anchor.top - GAP - height : anchor.bottom + GAP;
  // In the right half of the window, the right edges are aligned.
  const left = anchor.left + anchor.width / 2 > clientWidth / 2 ? anchor.right - width : anchor.left;
  const within = (place: number, most: number) => Math.max(EDGE, Math.min(place, most - EDGE));
  popover.style.left = `${scrollX + within(left, clientWidth - width)}px`;
  popover.style.top = `${scrollY + within(top, clientHeight - height)}px`;
}

/** In a low window, a popover covers its button rather than show only two lines. */
const MOST_NEEDED = 240;
