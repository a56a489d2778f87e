// Scrollytelling: as the reader scrolls, the paragraph at the reading line becomes the current step of its
// figure.
// Boundary: uses only bounding rectangles.
import { figureOf } from './directed';

/** The position of the reading line, as a fraction of the viewport's height that the figure leaves free. */
const EYE = 0.6;

/** All step links, each with the function that shows its step. */
const steps = new Map<Element, () => void>();
/** The link of each figure's current step. */
const present = new WeakMap<Element, Element>();
let request = 0;

const paragraphOf = (link: Element): Element => link.closest('.hashslot-steps > *') ?? link;

function stepAtEye(figure: Element, links: readonly Element[]): Element | undefined {
  const figureBounds = figure.getBoundingClientRect();
  if (figureBounds.bottom <= 0 || figureBounds.top >= innerHeight) return undefined;
  const positions = links.map((link) => ({ link, place: link.getBoundingClientRect() }));
  const isBeside = positions.every(
    ({ place: bounds }) => bounds.right <= figureBounds.left || bounds.left >= figureBounds.right,
  );
  const freeTop = isBeside ? 0 : Math.min(figureBounds.bottom, innerHeight);
  const readingLine = freeTop + (innerHeight - freeTop) * EYE;
  positions.sort((a, b) => a.place.top - b.place.top);
  return (positions.findLast(({ place: bounds }) => bounds.top <= readingLine) ?? positions[0])?.link;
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
    /** Moves `aria-current` to this link's paragraph from the other steps of its figure. */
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

/**
 * Registers a step link until `signal` aborts. `show` is called whenever scrolling makes it the current step.
 */
export function addStep(link: Element, show: () => void, signal: AbortSignal): void {
  steps.set(link, show);
  signal.addEventListener('abort', () => steps.delete(link));
  addEventListener('scroll', followSoon, { capture: true, passive: true });
  addEventListener('resize', followSoon);
  followSoon();
}
