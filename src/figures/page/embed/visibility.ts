// Tracks whether the figure is in the viewport. Time stops while it is outside, and autoplay waits until
// enough of it is visible.
import { controls, useStore } from '../../../web/store/index.ts';

/**
 * The visible height from which a tall iframe starts autoplay. Any iframe starts when half of it is visible.
 */
const MIN_VISIBLE_PX = 280;

const visibility = { isVisible: true, isMostlyVisible: false, keepAwakeCount: 0 };
/** The store's `opened` value for the run that waits for autoplay, or null if none waits. */
let pendingAutoplay: object | null = null;

function applyVisibility(): void {
  controls.setSuspended(!visibility.isVisible && visibility.keepAwakeCount === 0);
  if (!visibility.isMostlyVisible || pendingAutoplay === null) return;
  if (pendingAutoplay === useStore.getState().opened) controls.play();
  pendingAutoplay = null;
}

export function watchVisibility(): void {
  const threshold = Array.from({ length: 21 }, (_, step) => step / 20);
  const observer = new IntersectionObserver(
    (entries) => {
      const entry = entries.at(-1);
      if (!entry) return;
      visibility.isVisible = entry.isIntersecting;
      visibility.isMostlyVisible =
        entry.intersectionRatio >= 0.5 || entry.intersectionRect.height >= MIN_VISIBLE_PX;
      applyVisibility();
    },
    { threshold },
  );
  observer.observe(document.documentElement);
}

/** Plays the opened run as soon as enough of the figure is in the viewport. */
export function playWhenVisible(): void {
  pendingAutoplay = useStore.getState().opened;
  applyVisibility();
}

/** Cancels a pending autoplay, because the host page has taken control of playback. */
export function cancelAutoplay(): void {
  pendingAutoplay = null;
}

export const isAutoplayPending = (): boolean =>
  pendingAutoplay !== null && pendingAutoplay === useStore.getState().opened;

/** Keeps simulated time running until `work` settles, even outside the viewport. */
export async function keepAwakeDuring<T>(work: Promise<T>): Promise<T> {
  visibility.keepAwakeCount += 1;
  applyVisibility();
  try {
    return await work;
  } finally {
    visibility.keepAwakeCount -= 1;
    applyVisibility();
  }
}
