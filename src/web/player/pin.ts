// Shows a figure together with the link that directs it. Boundary: looks at boxes only.

const PINNED = 'hashslot-pinned';
/** Between the figure and the link, for the line before it, px. */
const GAP = 40;

let release = (): void => undefined;

/** Where scrolling up to the figure would hide the link, the figure sticks to the top until the reader moves on. */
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

/** False if the page's layout does not let it stick. */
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
