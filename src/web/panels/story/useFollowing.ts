// Keeps the latest chapter and the next suggestions in sight, unless the reader has scrolled back.
import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';

/** Px between the end of the story and the edge below it. */
const AIR = 12;
const LATEST = '.chapter:is([data-chapter], [data-fate])[data-last="true"]';
const WHY_SLOT = `${LATEST} .key-why > button`;

/** The scrolling element around the story: a small panel scrolls as a whole. */
const scrollerOf = (story: HTMLElement): Element | undefined =>
  ['.panel', '.panels']
    .map((selector) => story.closest(selector))
    .find((around) => around !== null && around.scrollHeight > around.clientHeight) ?? undefined;

function ceilingOf(story: HTMLElement, scroller: Element): number {
  const { top } = scroller.getBoundingClientRect();
  return Math.max(top, ...covers(story, '.tabs, .programs').map(({ bottom }) => bottom));
}

function floorOf(story: HTMLElement, scroller: Element): number {
  const { bottom } = scroller.getBoundingClientRect();
  const guide = covers(story, '.guide')[0]?.height ?? 0; // its top moves up at the story's end
  return Math.min(bottom, ...covers(story, '.counters').map(({ top }) => top)) - guide;
}

/** The boxes of those parts that stay in place while the story moves beneath them. */
const covers = (story: HTMLElement, parts: string): DOMRect[] =>
  [...(story.closest('.panels')?.querySelectorAll(parts) ?? [])]
    .filter((part) => getComputedStyle(part).position === 'sticky')
    .map((part) => part.getBoundingClientRect());

/** How many px of the question about the key's slot are below the edge. */
const whyHiddenOf = (story: HTMLElement, scroller: Element): number =>
  (story.querySelector(WHY_SLOT)?.getBoundingClientRect().bottom ?? -Infinity) -
  (floorOf(story, scroller) - AIR);

/**
 * How many px at the end of the story are hidden below the edge. If there is no room for all of the last chapter, its title and
 * above all the first two buttons stay in sight, or else the question about the key's slot.
 */
function neededOf(story: HTMLElement, scroller: Element): number {
  const latest = story.querySelector(LATEST)?.getBoundingClientRect();
  if (!latest) return 0;
  const [acts, first, second] = ['.next-acts', '.next-acts > button', '.next-acts > button + button'].map(
    (part) => story.querySelector(part)?.getBoundingClientRect(),
  );
  const floor = floorOf(story, scroller) - AIR;
  const ceiling = ceilingOf(story, scroller);
  const toTitle = latest.top - ceiling;
  const toButtons = first
    ? Math.min((second ?? first).bottom - floor, first.top - ceiling)
    : whyHiddenOf(story, scroller);
  const obstacle = story.querySelector('[data-never]')?.getBoundingClientRect();
  return Math.min((acts ?? obstacle ?? latest).bottom - floor, Math.max(toTitle, toButtons));
}

function hiddenOf(story: HTMLElement, scroller: Element): number {
  const needed = neededOf(story, scroller);
  return needed <= 0 ? needed : toWholeChapter(story, ceilingOf(story, scroller), needed);
}

/** In the low drawer the last title stays in place. The heights at which it stands directly above the question about the slot, and above the buttons. */
function stopsOfTitle(story: HTMLElement): number[] {
  const title = story.querySelector('.chapter:last-child > .chapter-title');
  if (!title || getComputedStyle(title).position !== 'sticky') return [];
  const why = story.querySelector('.chapter:last-child > .key-why')?.getBoundingClientRect().top ?? [];
  const end = title.parentElement?.lastElementChild?.getBoundingClientRect().bottom ?? [];
  return [why, end].flat().map((edge) => edge - title.getBoundingClientRect().height);
}

/** A little more, so that the first thing in sight is the title of a chapter, or else a button or the line above it. */
function toWholeChapter(story: HTMLElement, ceiling: number, hidden: number): number {
  const stops = stopsOfTitle(story);
  const besideWhy = story.querySelector(WHY_SLOT) && stops.length === 0 ? `, ${LATEST} > p, ${WHY_SLOT}` : '';
  const tops = (parts: string) =>
    [...story.querySelectorAll(parts)].map((part) => part.getBoundingClientRect().top);
  const first = (places: readonly number[], least: number) => places.find((top) => top - ceiling > least);
  const top =
    first(tops(`.chapter${besideWhy}`), hidden - 1) ?? // boxes have fractions of a pixel
    first(stops, hidden - AIR - 1) ?? // a title is worth more than the air
    first(tops('.next-acts > button'), hidden - 1);
  return top === undefined ? hidden : top - ceiling;
}

/** How many px of the first button are above the edge, with the title that fits above it; without a button, of the latest chapter. */
function overshootOf(story: HTMLElement, scroller: Element): number {
  const latest = story.querySelector(LATEST);
  const button = story.querySelector('.next-acts > button');
  if (!latest) return 0;
  if (button && stopsOfTitle(story).length > 0)
    return Math.max(0, -toWholeChapter(story, ceilingOf(story, scroller), neededOf(story, scroller)));
  const above = Math.max(0, ceilingOf(story, scroller) - (button ?? latest).getBoundingClientRect().top);
  return button ? above : Math.min(above, Math.max(0, -whyHiddenOf(story, scroller) - AIR));
}

/** A drawer that is pulled up would fill with what comes after the story. This is the way back to its earlier chapters, px. */
function backOf(story: HTMLElement, scroller: Element): number {
  const hidden = story.getBoundingClientRect().bottom - floorOf(story, scroller);
  return Math.min(0, toWholeChapter(story, ceilingOf(story, scroller), hidden));
}

/** The height of all open answers to "Why?", px. */
const answersIn = (story: HTMLElement): number =>
  [...story.querySelectorAll('.why-place')].reduce((sum, { clientHeight }) => sum + clientHeight, 0);

export function useFollowing(): RefObject<HTMLDivElement | null> {
  const story = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const { current } = story;
    if (!current) return;
    let follows = true;
    let place = 0;
    let height = 0;
    let ownPlace = -1; // where the page has scrolled to
    let room = Infinity; // the height of what scrolls
    let lastWhy: Element | null = null;
    let answers = 0;
    const look = ({ target }: Event) => {
      if (!(target instanceof Element && target.contains(current))) return;
      // The page notes its own steps in `place`, and a story that gets shorter moves back by itself. Any other step
      // back is the reader's.
      const isBack = target.scrollTop < place && target.scrollHeight >= height;
      [place, height] = [target.scrollTop, target.scrollHeight];
      if (isBack) follows = false;
      else if (hiddenOf(current, target) <= AIR) follows = true;
    };
    const read = ({ target }: Event) => {
      if (target instanceof Element && target.closest('.chapter, .all-steps')) follows = false; // an opened chapter stays in its place
      // Who has scrolled to a suggestion and taken it wants to see what comes of it.
      const taken = target instanceof Element ? target.closest('.next-acts > button') : null;
      const scroller = scrollerOf(current);
      if (!taken || !scroller || taken.getBoundingClientRect().top > floorOf(current, scroller)) return;
      ownPlace = place = scroller.scrollTop;
      follows = true;
    };
    const grown = new ResizeObserver(() => {
      const scroller = scrollerOf(current);
      const hidden = scroller ? hiddenOf(current, scroller) : 0;
      // The question moves on when the person sends a command, and that shifts the story like a step back.
      const why = current.querySelector(WHY_SLOT);
      if (hidden <= 0 || (why && why !== lastWhy)) follows = true;
      if (answersIn(current) > answers) follows = false; // the reader is at that answer
      [lastWhy, answers] = [why, answersIn(current)];
      const isPulledUp = scroller?.matches('.panels') === true && scroller.clientHeight > room;
      room = scroller?.clientHeight ?? Infinity;
      if (!scroller || !follows) return;
      // The button that the page has scrolled to may go away, and would leave a small panel blank.
      const isOwn = scroller.scrollTop <= ownPlace;
      const back = isPulledUp ? backOf(current, scroller) : -overshootOf(current, scroller);
      const by = hidden > 0 ? hidden : isOwn ? back : 0;
      if (by === 0) return;
      scroller.scrollBy({ top: by });
      ownPlace = place = scroller.scrollTop;
    });
    // What appears below the panel makes it shorter.
    const panels = current.closest('.panels');
    for (const box of [current, current.closest('.panel'), panels, panels?.querySelector('.guide')])
      if (box) grown.observe(box);
    current.addEventListener('click', read);
    document.addEventListener('scroll', look, { capture: true, passive: true });
    return () => {
      grown.disconnect();
      current.removeEventListener('click', read);
      document.removeEventListener('scroll', look, { capture: true });
    };
  }, []);
  return story;
}
