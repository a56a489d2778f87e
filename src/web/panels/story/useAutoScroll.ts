// Auto-scrolls the Story panel, so that the latest chapter and the suggested actions stay visible. It stops
// when the reader scrolls up or expands a chapter, and resumes at the bottom. All distances are in CSS
// pixels.
import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';

/** The gap to leave between the end of the story and the bottom edge. */
const BOTTOM_GAP_PX = 12;
const LATEST_CHAPTER = '.chapter:is([data-chapter], [data-fate])[data-last="true"]';
const SLOT_BUTTON = `${LATEST_CHAPTER} .key-why > button`;

/** Returns the element that scrolls the story, if any does. On small screens all panels scroll together. */
const findScroller = (story: HTMLElement): Element | undefined =>
  ['.panel', '.panels']
    .map((selector) => story.closest(selector))
    .find((around) => around !== null && around.scrollHeight > around.clientHeight) ?? undefined;

function visibleTop(story: HTMLElement, scroller: Element): number {
  const { top } = scroller.getBoundingClientRect();
  return Math.max(top, ...stickyBounds(story, '.tabs, .programs').map(({ bottom }) => bottom));
}

function visibleBottom(story: HTMLElement, scroller: Element): number {
  const { bottom } = scroller.getBoundingClientRect();
  const guide = stickyBounds(story, '.guide')[0]?.height ?? 0; // its top moves up at the story's end
  return Math.min(bottom, ...stickyBounds(story, '.counters').map(({ top }) => top)) - guide;
}

/** Returns the bounds of the sticky elements that match `selector`. They cover the story as it scrolls. */
const stickyBounds = (story: HTMLElement, selector: string): DOMRect[] =>
  [...(story.closest('.panels')?.querySelectorAll(selector) ?? [])]
    .filter((element) => getComputedStyle(element).position === 'sticky')
    .map((element) => element.getBoundingClientRect());

/** Returns how far the button that explains the key's slot is below the visible area. */
const slotButtonOverflow = (story: HTMLElement, scroller: Element): number =>
  (story.querySelector(SLOT_BUTTON)?.getBoundingClientRect().bottom ?? -Infinity) -
  (visibleBottom(story, scroller) - BOTTOM_GAP_PX);

/**
 * Returns how far to scroll down to show the end of the story. If the last chapter does not fit, it prefers
 * the first two action buttons (or else the slot button), and then the chapter's title.
 */
function distanceToEnd(story: HTMLElement, scroller: Element): number {
  const latest = story.querySelector(LATEST_CHAPTER)?.getBoundingClientRect();
  if (!latest) return 0;
  const [acts, first, second] = ['.next-acts', '.next-acts > button', '.next-acts > button + button'].map(
    (selector) => story.querySelector(selector)?.getBoundingClientRect(),
  );
  const floor = visibleBottom(story, scroller) - BOTTOM_GAP_PX;
  const ceiling = visibleTop(story, scroller);
  const toTitle = latest.top - ceiling;
  const toButtons = first
    ? Math.min((second ?? first).bottom - floor, first.top - ceiling)
    : slotButtonOverflow(story, scroller);
  const obstacle = story.querySelector('[data-never]')?.getBoundingClientRect();
  return Math.min((acts ?? obstacle ?? latest).bottom - floor, Math.max(toTitle, toButtons));
}

function snappedDistanceToEnd(story: HTMLElement, scroller: Element): number {
  const needed = distanceToEnd(story, scroller);
  return needed <= 0 ? needed : snapToChapter(story, visibleTop(story, scroller), needed);
}

/**
 * Returns the positions at which the last chapter's sticky title is directly above the slot button, and above
 * the action buttons. The title is sticky only in the collapsed drawer; otherwise the list is empty.
 */
function stickyTitleStops(story: HTMLElement): number[] {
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
function snapToChapter(story: HTMLElement, ceiling: number, hidden: number): number {
  const stops = stickyTitleStops(story);
  const besideWhy =
    story.querySelector(SLOT_BUTTON) && stops.length === 0 ? `, ${LATEST_CHAPTER} > p, ${SLOT_BUTTON}` : '';
  const tops = (selector: string) =>
    [...story.querySelectorAll(selector)].map((element) => element.getBoundingClientRect().top);
  const first = (places: readonly number[], least: number) => places.find((top) => top - ceiling > least);
  const top =
    first(tops(`.chapter${besideWhy}`), hidden - 1) ?? // boxes have fractions of a pixel
    first(stops, hidden - BOTTOM_GAP_PX - 1) ?? // a title is worth more than the air
    first(tops('.next-acts > button'), hidden - 1);
  return top === undefined ? hidden : top - ceiling;
}

/**
 * Returns how far the story is scrolled past the first action button and the title above it. Without a
 * button, it measures from the latest chapter.
 */
function overshootDistance(story: HTMLElement, scroller: Element): number {
  const latest = story.querySelector(LATEST_CHAPTER);
  const button = story.querySelector('.next-acts > button');
  if (!latest) return 0;
  if (button && stickyTitleStops(story).length > 0)
    return Math.max(0, -snapToChapter(story, visibleTop(story, scroller), distanceToEnd(story, scroller)));
  const above = Math.max(0, visibleTop(story, scroller) - (button ?? latest).getBoundingClientRect().top);
  return button ? above : Math.min(above, Math.max(0, -slotButtonOverflow(story, scroller) - BOTTOM_GAP_PX));
}

/**
 * Returns the (negative) scroll distance that brings earlier chapters back when the drawer is expanded.
 * Otherwise the drawer would fill with what follows the story.
 */
function distanceBackAfterExpand(story: HTMLElement, scroller: Element): number {
  const hidden = story.getBoundingClientRect().bottom - visibleBottom(story, scroller);
  return Math.min(0, snapToChapter(story, visibleTop(story, scroller), hidden));
}

/** Returns the total height of the expanded answers to "Why?". */
const openAnswersHeight = (story: HTMLElement): number =>
  [...story.querySelectorAll('.why-place')].reduce((sum, { clientHeight }) => sum + clientHeight, 0);

export function useAutoScroll(): RefObject<HTMLDivElement | null> {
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
      else if (snappedDistanceToEnd(current, target) <= BOTTOM_GAP_PX) isFollowing = true;
    };
    const onClick = ({ target }: Event) => {
      if (target instanceof Element && target.closest('.chapter, .all-steps')) isFollowing = false; // an opened chapter stays in its place
      // A reader who clicks a suggested action wants to see its result.
      const taken = target instanceof Element ? target.closest('.next-acts > button') : null;
      const scroller = findScroller(current);
      if (!taken || !scroller || taken.getBoundingClientRect().top > visibleBottom(current, scroller)) return;
      autoScrollTop = lastScrollTop = scroller.scrollTop;
      isFollowing = true;
    };
    const observer = new ResizeObserver(() => {
      const scroller = findScroller(current);
      const hidden = scroller ? snappedDistanceToEnd(current, scroller) : 0;
      // The slot button moves to a new chapter when the user sends a command, which looks like an upward
      // scroll.
      const why = current.querySelector(SLOT_BUTTON);
      if (hidden <= 0 || (why && why !== lastWhy)) isFollowing = true;
      if (openAnswersHeight(current) > lastAnswersHeight) isFollowing = false; // the reader is at that answer
      [lastWhy, lastAnswersHeight] = [why, openAnswersHeight(current)];
      const isDrawerExpanded =
        scroller?.matches('.panels') === true && scroller.clientHeight > lastClientHeight;
      lastClientHeight = scroller?.clientHeight ?? Infinity;
      if (!scroller || !isFollowing) return;
      // The button that we scrolled to may disappear, which would leave a small panel blank.
      const isAutoScrolled = scroller.scrollTop <= autoScrollTop;
      const back = isDrawerExpanded
        ? distanceBackAfterExpand(current, scroller)
        : -overshootDistance(current, scroller);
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
