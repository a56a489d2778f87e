// Tracks whether the figure is in the viewport. Time stops while it is outside, and autoplay waits until
// enough of it is visible.
import { controls, useStore } from '../store';

/** Autoplay starts when half of the iframe is visible, or this much of a tall one. */
const ENOUGH_PX = 280;

const seen = { isVisible: true, isMostlyVisible: false, keepAwakeCount: 0 };
/** The opened run that waits for autoplay. */
let waiting: object | null = null;

function follow(): void {
  controls.sleep(!seen.isVisible && seen.keepAwakeCount === 0);
  if (!seen.isMostlyVisible || waiting === null) return;
  if (waiting === useStore.getState().opened) controls.play();
  waiting = null;
}

export function watchSight(): void {
  const threshold = Array.from({ length: 21 }, (_, step) => step / 20);
  const observer = new IntersectionObserver(
    (entries) => {
      const entry = entries.at(-1);
      if (!entry) return;
      seen.isVisible = entry.isIntersecting;
      seen.isMostlyVisible = entry.intersectionRatio >= 0.5 || entry.intersectionRect.height >= ENOUGH_PX;
      follow();
    },
    { threshold },
  );
  observer.observe(document.documentElement);
}

/** Plays the opened run as soon as enough of the figure is in the viewport. */
export function playWhenSeen(): void {
  waiting = useStore.getState().opened;
  follow();
}

/** Cancels a pending autoplay, because the host page has taken control of playback. */
export function stopWaiting(): void {
  waiting = null;
}

export const isWaitingToPlay = (): boolean => waiting !== null && waiting === useStore.getState().opened;

/** Keeps simulated time running until `work` settles, even outside the viewport. */
export async function awake<T>(work: Promise<T>): Promise<T> {
  seen.keepAwakeCount += 1;
  follow();
  try {
    return await work;
  } finally {
    seen.keepAwakeCount -= 1;
    follow();
  }
}
