// Brings a figure into the viewport without hiding the link that controls it.
// Boundary: uses only bounding rectangles.

const PINNED_CLASS = 'hashslot-pinned';
/** The gap between a pinned figure and the link, which leaves room for the line of text before the link. */
const GAP_PX = 40;

let unpin = (): void => undefined;

/**
 * Scrolls a figure into view. If that would hide the link, the figure becomes sticky at the top instead,
 * until the reader scrolls on.
 */
export function revealFigure(figure: Element, link: Element): void {
  unpin();
  const wrapper = figure.closest('div.hashslot:not(.hashslot-steps > *)');
  const figureBounds = figure.getBoundingClientRect();
  const linkBounds = link.getBoundingClientRect();
  const isFar = linkBounds.bottom - figureBounds.top > innerHeight;
  if (
    wrapper &&
    isFar &&
    figureBounds.height + GAP_PX + linkBounds.height < innerHeight &&
    pin(wrapper, link)
  )
    return;
  const behavior = matchMedia('(prefers-reduced-motion: reduce)').matches ? 'auto' : 'smooth';
  figure.scrollIntoView({ block: 'nearest', behavior });
}

/** Makes a figure's wrapper sticky above the link. Returns false if the page's layout prevents that. */
function pin(wrapper: Element, link: Element): boolean {
  const gap = (): number => link.getBoundingClientRect().top - wrapper.getBoundingClientRect().bottom;
  const onScroll = (): void => {
    if (gap() < -GAP_PX || link.getBoundingClientRect().top > innerHeight) unpin();
  };
  unpin = () => {
    wrapper.classList.remove(PINNED_CLASS);
    removeEventListener('scroll', onScroll, true);
  };
  wrapper.classList.add(PINNED_CLASS);
  scrollBy({ top: Math.min(0, gap() - GAP_PX), behavior: 'instant' });
  addEventListener('scroll', onScroll, { capture: true, passive: true });
  const sticks = wrapper.getBoundingClientRect().top > -1 && gap() >= 0;
  if (!sticks) unpin();
  return sticks;
}
