// Brings a figure into the viewport without hiding the link that controls it.
// Boundary: uses only bounding rectangles.

const PINNED = 'hashslot-pinned';
/** The gap between a pinned figure and the link, which leaves room for the line of text before the link. */
const GAP = 40;

let release = (): void => undefined;

/**
 * Scrolls a figure into view. If that would hide the link, the figure becomes sticky at the top instead,
 * until the reader scrolls on.
 */
export function showFigure(figure: Element, link: Element): void {
  release();
  const wrapper = figure.closest('div.hashslot:not(.hashslot-steps > *)');
  const figureBounds = figure.getBoundingClientRect();
  const linkBounds = link.getBoundingClientRect();
  const isFar = linkBounds.bottom - figureBounds.top > innerHeight;
  if (wrapper && isFar && figureBounds.height + GAP + linkBounds.height < innerHeight && pin(wrapper, link))
    return;
  const behavior = matchMedia('(prefers-reduced-motion: reduce)').matches ? 'auto' : 'smooth';
  figure.scrollIntoView({ block: 'nearest', behavior });
}

/** Makes a figure's wrapper sticky above the link. Returns false if the page's layout prevents that. */
function pin(wrapper: Element, link: Element): boolean {
  const gap = (): number => link.getBoundingClientRect().top - wrapper.getBoundingClientRect().bottom;
  const onScroll = (): void => {
    if (gap() < -GAP || link.getBoundingClientRect().top > innerHeight) release();
  };
  release = () => {
    wrapper.classList.remove(PINNED);
    removeEventListener('scroll', onScroll, true);
  };
  wrapper.classList.add(PINNED);
  scrollBy({ top: Math.min(0, gap() - GAP), behavior: 'instant' });
  addEventListener('scroll', onScroll, { capture: true, passive: true });
  const sticks = wrapper.getBoundingClientRect().top > -1 && gap() >= 0;
  if (!sticks) release();
  return sticks;
}
