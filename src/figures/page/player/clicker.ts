// Sends a presentation clicker's keys to the visible figure with `present`, as long as it has a step in that
// direction. Otherwise the slide deck gets them.
// Boundary: in reveal.js, the figure follows the deck's fragments instead: see revealDeck.ts.
import { figureHandles } from './figureHandle.ts';
import { followsFragments } from './revealDeck.ts';

const directionByKey: Readonly<Record<string, 'next' | 'back'>> = {
  PageDown: 'next',
  ArrowRight: 'next',
  ' ': 'next',
  PageUp: 'back',
  ArrowLeft: 'back',
};

/**
 * Whether a figure is on the current slide. This needs a hit test, since decks keep other slides in the
 * viewport, transparent or covered.
 */
function isOnCurrentSlide(figure: Element): boolean {
  const { x, y, width, height } = figure.getBoundingClientRect();
  const isInFront = figure.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  return isInFront && !figure.closest('[hidden], [aria-hidden="true"]');
}

function onKey(event: KeyboardEvent): void {
  const { key, target, ctrlKey, metaKey, altKey, shiftKey, repeat } = event;
  const direction = directionByKey[key];
  const keyConsumers = `input, select, textarea, [contenteditable]${key === ' ' ? ', button, summary' : ''}`;
  if (
    !direction ||
    ctrlKey ||
    metaKey ||
    altKey ||
    shiftKey ||
    (target instanceof Element && target.closest(keyConsumers))
  )
    return;
  const figures = [...document.querySelectorAll('hashslot-player[present]')]
    .filter((each) => !followsFragments(each) && isOnCurrentSlide(each))
    .flatMap((each) => figureHandles.get(each) ?? []);
  for (const figure of figures.filter((each) => each.state()?.beats?.[direction])) {
    event.preventDefault();
    event.stopImmediatePropagation();
    if (!repeat) figure.cue('beat', direction).catch(() => undefined); // the element shows the reason
  }
}

export const listenToClicker = (): void => addEventListener('keydown', onKey, { capture: true });
