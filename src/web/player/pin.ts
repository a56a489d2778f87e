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
  const box = figure.closest('div.hashslot:not(.hashslot-steps > *)');
  const place = figure.getBoundingClientRect();
  const words = link.getBoundingClientRect();
  const isFar = words.bottom - place.top > innerHeight;
  if (box && isFar && place.height + GAP + words.height < innerHeight && pin(box, link)) return;
  const behavior = matchMedia('(prefers-reduced-motion: reduce)').matches ? 'auto' : 'smooth';
  figure.scrollIntoView({ block: 'nearest', behavior });
}

/** Makes a figure's wrapper sticky above the link. Returns false if the page's layout prevents that. */
function pin(box: Element, link: Element): boolean {
  const gap = (): number => link.getBoundingClientRect().top - box.getBoundingClientRect().bottom;
  const follow = (): void => {
    if (gap() < -GAP || link.getBoundingClientRect().top > innerHeight) release();
  };
  release = () => {
    box.classList.remove(PINNED);
    removeEventListener('scroll', follow, true);
  };
  box.classList.add(PINNED);
  scrollBy({ top: Math.min(0, gap() - GAP), behavior: 'instant' });
  addEventListener('scroll', follow, { capture: true, passive: true });
  const sticks = box.getBoundingClientRect().top > -1 && gap() >= 0;
  if (!sticks) release();
  return sticks;
}
