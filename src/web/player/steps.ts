// Paragraphs that step through a figure: the one at the reader's eye is the present step. Boundary: looks at boxes only.
import { figureOf } from './directed';

/** The reader's eye is so far down the part of the window that the figure leaves free. */
const EYE = 0.6;

/** Each link, with how it shows its step. */
const steps = new Map<Element, () => void>();
/** The present step of each figure. */
const present = new WeakMap<Element, Element>();
let request = 0;

const paragraphOf = (link: Element): Element => link.closest('.hashslot-steps > *') ?? link;

function stepAtEye(figure: Element, links: readonly Element[]): Element | undefined {
  const box = figure.getBoundingClientRect();
  if (box.bottom <= 0 || box.top >= innerHeight) return undefined;
  const places = links.map((link) => ({ link, place: link.getBoundingClientRect() }));
  const isBeside = places.every(({ place }) => place.right <= box.left || place.left >= box.right);
  const free = isBeside ? 0 : Math.min(box.bottom, innerHeight);
  const eye = free + (innerHeight - free) * EYE;
  places.sort((a, b) => a.place.top - b.place.top);
  return (places.findLast(({ place }) => place.top <= eye) ?? places[0])?.link;
}

function follow(): void {
  request = 0;
  const byFigure = new Map<Element, Element[]>();
  for (const link of steps.keys()) {
    const figure = figureOf(link)?.element;
    if (figure) byFigure.set(figure, [...(byFigure.get(figure) ?? []), link]);
  }
  for (const [figure, links] of byFigure) {
    const link = stepAtEye(figure, links);
    if (!link || link === present.get(figure)) continue;
    present.set(figure, link);
    markStep(link);
    steps.get(link)?.();
  }
}

export function markStep(link: Element): void {
  for (const other of steps.keys())
    if (figureOf(other) === figureOf(link)) paragraphOf(other).removeAttribute('aria-current');
  paragraphOf(link).setAttribute('aria-current', 'step');
}

const followSoon = (): void => void (request ||= requestAnimationFrame(follow));

/** Until the signal ends it. */
export function addStep(link: Element, show: () => void, signal: AbortSignal): void {
  steps.set(link, show);
  signal.addEventListener('abort', () => steps.delete(link));
  addEventListener('scroll', followSoon, { capture: true, passive: true });
  addEventListener('resize', followSoon);
  followSoon();
}
