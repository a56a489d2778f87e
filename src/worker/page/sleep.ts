// A clock that can sleep: its animation frames wait until it wakes. For a page that nobody sees although the browser shows it, such
// as a frame that is scrolled out of view. Boundary: what is due at once still comes, so a run that is opened shows its first picture.
import type { PumpClock } from './pump';

interface Sleeper {
  readonly clock: PumpClock;
  sleep(on: boolean): void;
}

export function createSleeper(clock: PumpClock): Sleeper {
  let isAsleep = false;
  let waiting: (() => void) | null = null;
  return {
    clock: {
      ...clock,
      requestFrame(callback) {
        if (isAsleep) waiting = callback;
        else clock.requestFrame(callback);
      },
    },
    sleep(on) {
      isAsleep = on;
      if (on || !waiting) return;
      clock.requestFrame(waiting);
      waiting = null;
    },
  };
}
