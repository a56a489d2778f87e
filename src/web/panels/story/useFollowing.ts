// Auto-scrolls the Story panel, so that the latest chapter and the suggested actions stay visible. It stops
// when the reader scrolls up or expands a chapter, and resumes at the bottom. All distances are in CSS
// pixels.
import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';

/** The gap to leave between the end of the story and the bottom edge. */
const AIR = 12;
const LATEST = '.chapter:is([data-chapter], [data-fate])[data-last="true"]';
const WHY_SLOT = `${LATEST} .key-why > button`;

/** Returns the element that scrolls the story, if any does. On small screens all panels scroll together. */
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

/** Returns the bounds of the sticky elements that match `selector`. They cover the story as it scrolls. */
const covers = (story: HTMLElement, selector: string): DOMRect[] =>
  [...(story.closest('.panels')?.querySelectorAll(selector) ?? [])]
    .filter((element) => getComputedStyle(element).position === 'sticky')
    .map((element) => element.getBoundingClientRect());

/** Returns how far the button that explains the key's slot is below the visible area. */
const whyHiddenOf = (story: HTMLElement, scroller: Element): number =>
  (story.querySelector(WHY_SLOT)?.getBoundingClientRect().bottom ?? -Infinity) -
  (floorOf(story, scroller) - AIR);

/**
 * Returns how far to scroll down to show the end of the story. If the last chapter does not fit, it prefers
 * the first two action buttons (or else the slot button), and then the chapter's title.
 */
function neededOf(story: HTMLElement, scroller: Element): number {
  const latest = story.querySelector(LATEST)?.getBoundingClientRect();
  if (!latest) return 0;
  const [acts, first, second] = ['.next-acts', '.next-acts > button', '.next-acts > button + button'].map(
    (selector) => story.querySelector(selector)?.getBoundingClientRect(),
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

/**
 * Returns the positions at which the last chapter's sticky title is directly above the slot button, and above
 * the action buttons. The title is sticky only in the collapsed drawer; otherwise the list is empty.
 */
function stopsOfTitle(story: HTMLElement): number[] {
  const title = story.querySelector('.chapter:last-child > .chapter-title');
  if (!title || getComputedStyle(title).position !== 'sticky') return [];
  const why = story.querySelector('.chapter:last-child > .key-why')?.getBoundingClientRect().top ?? [];
  const end = title.parentElement?.lastElementChild?.getBoundingClientRect().bottom ?? [];
  return [why, end].flat().map((edge) => edge - title.getBoundingClientRect().height);
}

/**
 * Rounds the scroll distance `hidden` up, so that the visible area begins at a chapter's title, or else at a
 * button or the line above it.
 */
function toWholeChapter(story: HTMLElement, ceiling: number, hidden: number): number {
  const stops = stopsOfTitle(story);
  const besideWhy = story.querySelector(WHY_SLOT) && stops.length === 0 ? `, ${LATEST} > p, ${WHY_SLOT}` : '';
  const tops = (selector: string) =>
    [...story.querySelectorAll(selector)].map((element) => element.getBoundingClientRect().top);
  const first = (places: readonly number[], least: number) => places.find((top) => top - ceiling > least);
  const top =
    first(tops(`.chapter${besideWhy}`), hidden - 1) ?? // boxes have fractions of a pixel
    first(stops, hidden - AIR - 1) ?? // a title is worth more than the air
    first(tops('.next-acts > button'), hidden - 1);
  return top === undefined ? hidden : top - ceiling;
}

/**
 * Returns how far the story is scrolled past the first action button and the title above it. Without a
 * button, it measures from the latest chapter.
 */
function overshootOf(story: HTMLElement, scroller: Element): number {
  const latest = story.querySelector(LATEST);
  const button = story.querySelector('.next-acts > button');
  if (!latest) return 0;
  if (button && stopsOfTitle(story).length > 0)
    return Math.max(0, -toWholeChapter(story, ceilingOf(story, scroller), neededOf(story, scroller)));
  const above = Math.max(0, ceilingOf(story, scroller) - (button ?? latest).getBoundingClientRect().top);
  return button ? above : Math.min(above, Math.max(0, -whyHiddenOf(story, scroller) - AIR));
}

/**
 * Returns the (negative) scroll distance that brings earlier chapters back when the drawer is expanded.
 * Otherwise the drawer would fill with what follows the story.
 */
function backOf(story: HTMLElement, scroller: Element): number {
  const hidden = story.getBoundingClientRect().bottom - floorOf(story, scroller);
  return Math.min(0, toWholeChapter(story, ceilingOf(story, scroller), hidden));
}

/** Returns the total height of the expanded answers to "Why?". */
const answersIn = (story: HTMLElement): number =>
  [...story.querySelectorAll('.why-place')].reduce((sum, { clientHeight }) => sum + clientHeight, 0);

export function useFollowing(): RefObject<HTMLDivElement | null> {
  const story = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const { current } = story;
    if (!current) return;
    let isFollowing = true;
    let lastScrollTop = 0;
    let height = 0;
    let autoScrollTop = -1; // where the page has scrolled to
    let lastClientHeight = Infinity; // the height of what scrolls
    let lastWhy: Element | null = null;
    let lastAnswersHeight = 0;
    const onScroll = ({ target }: Event) => {
      if (!(target instanceof Element && target.contains(current))) return;
      // Our own scrolling updates `lastScrollTop`, and a story that shrinks scrolls up by itself. Any other
      // upward scroll is the reader's.
      const isScrolledUp = target.scrollTop < lastScrollTop && target.scrollHeight >= height;
      [lastScrollTop, height] = [target.scrollTop, target.scrollHeight];
      if (isScrolledUp) isFollowing = false;
      else if (hiddenOf(current, target) <= AIR) isFollowing = true;
    };
    const onClick = ({ target }: Event) => {
      if (target instanceof Element && target.closest('.chapter, .all-steps')) isFollowing = false; // an opened chapter stays in its place
      // A reader who clicks a suggested action wants to see its result.
      const taken = target instanceof Element ? target.closest('.next-acts > button') : null;
      const scroller = scrollerOf(current);
      if (!taken || !scroller || taken.getBoundingClientRect().top > floorOf(current, scroller)) return;
      autoScrollTop = lastScrollTop = scroller.scrollTop;
      isFollowing = true;
    };
    const observer = new ResizeObserver(() => {
      const scroller = scrollerOf(current);
      const hidden = scroller ? hiddenOf(current, scroller) : 0;
      // The slot button moves to a new chapter when the user sends a command, which looks like an upward
      // scroll.
      const why = current.querySelector(WHY_SLOT);
      if (hidden <= 0 || (why && why !== lastWhy)) isFollowing = true;
      if (answersIn(current) > lastAnswersHeight) isFollowing = false; // the reader is at that answer
      [lastWhy, lastAnswersHeight] = [why, answersIn(current)];
      const isDrawerExpanded =
        scroller?.matches('.panels') === true && scroller.clientHeight > lastClientHeight;
      lastClientHeight = scroller?.clientHeight ?? Infinity;
      if (!scroller || !isFollowing) return;
      // The button that we scrolled to may disappear, which would leave a small panel blank.
      const isAutoScrolled = scroller.scrollTop <= autoScrollTop;
      const back = isDrawerExpanded ? backOf(current, scroller) : -overshootOf(current, scroller);
      const by = hidden > 0 ? hidden : isAutoScrolled ? back : 0;
      if (by === 0) return;
      scroller.scrollBy({ top: by });
      autoScrollTop = lastScrollTop = scroller.scrollTop;
    });
    // Elements that appear below the panel make it shorter, so they are observed too.
    const panels = current.closest('.panels');
    for (const box of [current, current.closest('.panel'), panels, panels?.querySelector('.guide')])
      if (box) observer.observe(box);
    current.addEventListener('click', onClick);
    document.addEventListener('scroll', onScroll, { capture: true, passive: true });
    return () => {
      observer.disconnect();
      current.removeEventListener('click', onClick);
      document.removeEventListener('scroll', onScroll, { capture: true });
    };
  }, []);
  return story;
}
