// Scrollytelling: as the reader scrolls, the paragraph at the reading line becomes the current step of its
// figure.
// Boundary: uses only bounding rectangles.
import { findLinkedFigure } from './figureHandle.ts';

/**
 * The position of the imaginary line at which a paragraph becomes the current step, as a fraction of the
 * viewport height that the figure leaves free.
 */
const READING_LINE = 0.6;

/** All step links, each with the function that shows its step. */
const stepLinks = new Map<Element, () => void>();
/** The link of each figure's current step. */
const currentSteps = new WeakMap<Element, Element>();
let animationFrameId = 0;

const paragraphOf = (link: Element): Element => link.closest('.hashslot-steps > *') ?? link;

function findStepAtReadingLine(figure: Element, links: readonly Element[]): Element | undefined {
  const figureBounds = figure.getBoundingClientRect();
  if (figureBounds.bottom <= 0 || figureBounds.top >= innerHeight) return undefined;
  const positions = links.map((link) => ({ link, place: link.getBoundingClientRect() }));
  const isBeside = positions.every(
    ({ place: bounds }) => bounds.right <= figureBounds.left || bounds.left >= figureBounds.right,
  );
  const freeTop = isBeside ? 0 : Math.min(figureBounds.bottom, innerHeight);
  const readingLine = freeTop + (innerHeight - freeTop) * READING_LINE;
  positions.sort((a, b) => a.place.top - b.place.top);
  return (positions.findLast(({ place: bounds }) => bounds.top <= readingLine) ?? positions[0])?.link;
}

function updateSteps(): void {
  animationFrameId = 0;
  const byFigure = new Map<Element, Element[]>();
  for (const link of stepLinks.keys()) {
    const figure = findLinkedFigure(link)?.element;
    if (figure) byFigure.set(figure, [...(byFigure.get(figure) ?? []), link]);
  }
  for (const [figure, links] of byFigure) {
    const link = findStepAtReadingLine(figure, links);
    if (!link || link === currentSteps.get(figure)) continue;
    currentSteps.set(figure, link);
    markCurrentStep(link);
    stepLinks.get(link)?.();
  }
}

/** Moves `aria-current` to this link's paragraph from the other steps of its figure. */
export function markCurrentStep(link: Element): void {
  for (const other of stepLinks.keys())
    if (findLinkedFigure(other) === findLinkedFigure(link))
      paragraphOf(other).removeAttribute('aria-current');
  paragraphOf(link).setAttribute('aria-current', 'step');
}

const scheduleUpdate = (): void => void (animationFrameId ||= requestAnimationFrame(updateSteps));

/**
 * Registers a step link until `signal` aborts. `show` is called whenever scrolling makes it the current step.
 */
export function addStep(link: Element, show: () => void, signal: AbortSignal): void {
  stepLinks.set(link, show);
  signal.addEventListener('abort', () => stepLinks.delete(link));
  addEventListener('scroll', scheduleUpdate, { capture: true, passive: true });
  addEventListener('resize', scheduleUpdate);
  scheduleUpdate();
}
