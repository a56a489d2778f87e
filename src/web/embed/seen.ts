// Whether a reader sees the figure. Time stands still while it is out of sight, and a transcript waits until enough of it shows.
import { controls, useStore } from '../store';

/** Half of the frame, or this many px of a tall one. */
const ENOUGH_PX = 280;

const seen = { any: true, enough: false, keptAwake: 0 };
/** The run that is to play. */
let waiting: object | null = null;

function follow(): void {
  controls.sleep(!seen.any && seen.keptAwake === 0);
  if (!seen.enough || waiting === null) return;
  if (waiting === useStore.getState().opened) controls.play();
  waiting = null;
}

export function watchSight(): void {
  const threshold = Array.from({ length: 21 }, (_, step) => step / 20);
  const observer = new IntersectionObserver(
    (entries) => {
      const entry = entries.at(-1);
      if (!entry) return;
      seen.any = entry.isIntersecting;
      seen.enough = entry.intersectionRatio >= 0.5 || entry.intersectionRect.height >= ENOUGH_PX;
      follow();
    },
    { threshold },
  );
  observer.observe(document.documentElement);
}

export function playWhenSeen(): void {
  waiting = useStore.getState().opened;
  follow();
}

/** The page has decided whether time runs. */
export function stopWaiting(): void {
  waiting = null;
}

export const isWaitingToPlay = (): boolean => waiting !== null && waiting === useStore.getState().opened;

/** Time runs during this work, also out of sight. */
export async function awake<T>(work: Promise<T>): Promise<T> {
  seen.keptAwake += 1;
  follow();
  try {
    return await work;
  } finally {
    seen.keptAwake -= 1;
    follow();
  }
}
