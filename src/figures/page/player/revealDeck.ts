// Makes the figures in a reveal.js deck follow that deck. Each step of a figure with `present` is an invisible
// fragment, so the deck's keys, controls, links and speaker view all reach it. A printed deck shows outcomes.
// Boundary: uses only the deck's classes, since a deck that is a module has no global `Reveal`.
// embed/deckSteps.ts plays the steps.
import { isFlagOn } from './bareFigure.ts';
import { figureHandles } from './figureHandle.ts';
import { MAX_DECK_STEPS } from './messages.ts';

const FIGURE_IN_DECK = '.reveal .slides section hashslot-player';
/**
 * Matches a reveal.js deck in print or in its scroll view. There each fragment would take a page, even one
 * that stands for no step.
 */
const PAGED_DECK = '.reveal-print, .reveal-scroll';
/** The class of the hidden element that holds the fragments. */
const HOLDER_CLASS = 'hashslot-fragments';

/** The step that each figure was last asked to show, or 'outcome'. */
const requests = new WeakMap<Element, number | 'outcome'>();
const failedFigures = new WeakSet<Element>();
/** How many steps each figure has been asked for before it had loaded. */
const earlyRequests = new WeakMap<Element, number>();
/** With this many, the deck stops waiting for the figure. Opening a slide in its middle counts as one. */
const MAX_EARLY_REQUESTS = 2;
let isWatching = false;

/** Whether the deck's fragments direct this figure. A figure from a site of release 1.0 cannot follow them. */
export const followsFragments = (figure: Element): boolean =>
  figure.matches(FIGURE_IN_DECK) &&
  !figure.closest(PAGED_DECK) &&
  figureHandles.get(figure)?.state()?.stepCount !== undefined;

/**
 * Returns how many reveal.js fragments a figure needs: one for each step. Until the figure knows its steps,
 * it gets `MAX_DECK_STEPS`, so that the deck can open in the middle of the slide.
 */
function fragmentCountOf(figure: Element): number {
  const state = figureHandles.get(figure)?.state();
  if (failedFigures.has(figure) || !figureHandles.has(figure)) return 0;
  if (!state && (earlyRequests.get(figure) ?? 0) >= MAX_EARLY_REQUESTS) return 0;
  return !state || state.stepCount === null ? MAX_DECK_STEPS : (state.stepCount ?? 0);
}

/** Returns the slide or fragment that a figure belongs to. Figures with the same owner step together. */
const ownerOf = (figure: Element): Element | null => figure.closest('.fragment, section');

/** Finds or creates the hidden element beside a figure that holds the figure's fragments. */
function holderBeside(figure: Element): Element {
  // An element after the figure would make `isParsed` true too early, so it goes there only if the order needs it.
  const isFragment = figure.matches('.fragment');
  const neighbour = isFragment ? figure.nextElementSibling : figure.previousElementSibling;
  if (neighbour?.className === HOLDER_CLASS) return neighbour;
  const holder = Object.assign(document.createElement('span'), { className: HOLDER_CLASS, hidden: true });
  figure.insertAdjacentElement(isFragment ? 'afterend' : 'beforebegin', holder);
  return holder;
}

function setFragmentCount(holder: Element, count: number): void {
  while (holder.childElementCount > count) holder.lastElementChild?.remove();
  while (holder.childElementCount < count)
    holder.append(Object.assign(document.createElement('span'), { className: 'fragment' }));
}

function request(figure: Element, step: number | 'outcome'): void {
  if (step === (requests.get(figure) ?? 0)) return;
  requests.set(figure, step);
  if (!figureHandles.get(figure)?.state()) earlyRequests.set(figure, (earlyRequests.get(figure) ?? 0) + 1);
  figure.setAttribute('loading', 'eager'); // an unloaded figure would forget its steps, and print nothing
  figureHandles
    .get(figure)
    ?.cue('deck', `${step}`)
    .catch(() => undefined); // the element shows the reason
}

function removeFragmentsFromPagedDecks(): void {
  const holders = document.querySelectorAll(`:is(${PAGED_DECK}) .${HOLDER_CLASS}`);
  for (const holder of holders) holder.remove();
  if (holders.length > 0) dispatchEvent(new Event('resize')); // the scroll view then counts its pages again
}

/** Gives each figure its fragments, and sends it to the step that the visible fragments stand for. */
function syncFigures(): void {
  const figures = [...document.querySelectorAll(FIGURE_IN_DECK)];
  removeFragmentsFromPagedDecks();
  for (const figure of figures) if (figure.closest('.reveal-print')) request(figure, 'outcome');
  const presented = figures.filter((figure) => isFlagOn(figure, 'present') && !figure.closest(PAGED_DECK));
  for (const figure of presented) {
    const group = presented.filter((other) => ownerOf(other) === ownerOf(figure));
    const holder = holderBeside(group[0] ?? figure);
    if (figure.closest('section')?.matches('.reveal:not(.overview) .present'))
      request(figure, holder.querySelectorAll('.visible').length);
    setFragmentCount(holder, Math.max(...group.map(fragmentCountOf)));
  }
}

function onFigureEvent({ type, target }: Event): void {
  if (!(target instanceof Element) || !target.matches(FIGURE_IN_DECK)) return;
  if (type === 'error') failedFigures.add(target);
  if (type === 'ready') {
    failedFigures.delete(target);
    earlyRequests.delete(target);
    requests.delete(target); // a new run is at its start
  }
  syncFigures();
}

/** Connects a figure to the reveal.js deck around it, if there is one. */
export function joinDeck(figure: Element): void {
  if (!figure.matches(FIGURE_IN_DECK)) return;
  if (!isWatching) {
    isWatching = true;
    // The deck has no event for the fragments that it shows and hides when it changes the slide.
    const classChanges = { subtree: true, attributeFilter: ['class'] };
    new MutationObserver(syncFigures).observe(document.documentElement, classChanges);
    for (const type of ['ready', 'statechange', 'error'])
      document.addEventListener(type, onFigureEvent, { capture: true });
  }
  syncFigures();
}
