// Auto-scrolls the Story panel, so that the latest chapter stays visible. It stops when the reader scrolls up
// or expands a chapter, and resumes at the bottom. All distances are in CSS pixels.
import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';

/** The gap to leave between the end of the story and the bottom edge. */
const BOTTOM_GAP_PX = 12;
/** The gap above the first visible chapter, for the halo of its dot. */
const TOP_GAP_PX = 6;
const LATEST_CHAPTER = '.chapter:is([data-chapter], [data-fate])[data-last="true"]';
const SLOT_BUTTON = `${LATEST_CHAPTER} .key-why > button`;

/**
 * Returns the viewport y at which the panel's visible area begins. That is below the list of connected
 * programs, if this list sticks to the panel's top.
 */
function visibleTop(panel: Element): number {
  const programs = panel.querySelector('.programs');
  const isSticky = programs !== null && getComputedStyle(programs).position === 'sticky';
  return Math.max(panel.getBoundingClientRect().top, isSticky ? programs.getBoundingClientRect().bottom : 0);
}

/**
 * Returns how far to scroll down to show the end of the story, in a phone's drawer up to the main button. The
 * visible area then begins at a chapter's title, and never below the title of the latest chapter.
 */
function distanceToEnd(story: HTMLElement, panel: Element): number {
  const latest = story.querySelector(LATEST_CHAPTER);
  if (!latest) return 0;
  const end = story.querySelector('.guide > .primary') ?? story.querySelector('.story-end') ?? latest;
  const hidden = end.getBoundingClientRect().bottom - panel.getBoundingClientRect().bottom;
  if (hidden <= 0) return hidden;
  const ceiling = visibleTop(panel) + TOP_GAP_PX;
  const distanceTo = (chapter: Element) => chapter.getBoundingClientRect().top - ceiling;
  const stops = [...story.querySelectorAll('.chapter')].map(distanceTo);
  return Math.min(stops.find((stop) => stop > hidden - 1) ?? Infinity, distanceTo(latest));
}

/**
 * Scrolls the panel down by `distance`. A story that is too short to scroll that far is padded at its end,
 * since the top visible line would otherwise be cut in half.
 */
function scrollDown(story: HTMLElement, panel: Element, distance: number): void {
  const missing = distance - (panel.scrollHeight - panel.clientHeight - panel.scrollTop);
  if (missing > 0) story.style.minHeight = `${story.offsetHeight + missing}px`;
  panel.scrollBy({ top: distance });
}

/** Returns the total height of the expanded answers to "Why?". */
const openAnswersHeight = (story: HTMLElement): number =>
  [...story.querySelectorAll('.why-place')].reduce((sum, { clientHeight }) => sum + clientHeight, 0);

export function useAutoScroll(): RefObject<HTMLDivElement | null> {
  const story = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const { current } = story;
    const panel = current?.closest('.panel');
    if (!current || !panel) return;
    let isFollowing = true;
    let lastScrollTop = 0;
    let lastWhy: Element | null = null;
    let lastAnswersHeight = 0;
    const onScroll = () => {
      if (panel.scrollTop === lastScrollTop) return;
      // Our own scrolling updates `lastScrollTop`, and a story that shrinks stays at its end. Any other
      // upward scroll is the reader's.
      const isAtEnd = panel.scrollHeight - panel.clientHeight - panel.scrollTop < 1;
      if (panel.scrollTop < lastScrollTop && !isAtEnd) isFollowing = false;
      else if (distanceToEnd(current, panel) <= BOTTOM_GAP_PX) isFollowing = true;
      lastScrollTop = panel.scrollTop;
    };
    const onClick = ({ target }: Event) => {
      if (!(target instanceof Element)) return;
      onScroll(); // a scroll just before this click has had no event yet, and the click must be handled after it
      if (target.closest('.chapter, .all-steps')) isFollowing = false; // an opened chapter stays in its place
      // A reader who presses a suggestion in sight wants to see its result.
      const isInSight = target.getBoundingClientRect().top < panel.getBoundingClientRect().bottom;
      if (isInSight && target.closest('.guide')) isFollowing = true;
    };
    const follow = () => {
      const why = current.querySelector(SLOT_BUTTON); // it moves when the user sends a command
      if (distanceToEnd(current, panel) <= 0 || (why && why !== lastWhy)) isFollowing = true;
      if (openAnswersHeight(current) > lastAnswersHeight) isFollowing = false; // the reader is at that answer
      lastWhy = why;
      lastAnswersHeight = openAnswersHeight(current);
      if (!isFollowing) return;
      current.style.minHeight = '';
      panel.scrollTo(0, 0);
      scrollDown(current, panel, distanceToEnd(current, panel));
      lastScrollTop = panel.scrollTop;
    };
    let frame = 0;
    const followInNextFrame = () => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(follow);
    };
    const resizes = new ResizeObserver(followInNextFrame);
    const changes = new MutationObserver(followInNextFrame); // a padded story does not resize
    for (const box of [current, panel]) resizes.observe(box);
    changes.observe(current, { childList: true, subtree: true });
    current.addEventListener('click', onClick);
    panel.addEventListener('scroll', onScroll, { passive: true });
    return () => {
      cancelAnimationFrame(frame);
      resizes.disconnect();
      changes.disconnect();
      current.removeEventListener('click', onClick);
      panel.removeEventListener('scroll', onScroll);
    };
  }, []);
  return story;
}
