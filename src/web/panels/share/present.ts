// Takes the paused page to the instant that the servers of a served run have reached, so that a copy has all that happened.
import { controls, front } from '../../store';
import type { ServedRun } from '../../store/session';

const LOOK_EVERY_MS = 50;

/** The goal is where the servers were at the call, so a tab that is slower than they are gets there too. */
export async function reachPresent(served: ServedRun, signal: AbortSignal): Promise<void> {
  const began = performance.now();
  let goal = 0;
  let sought = 0;
  while (!signal.aborted) {
    // What a tab that is behind has read of the servers' time may be old itself.
    goal = Math.max(goal, served.now - Math.round((performance.now() - began) * 1000));
    if (served.isOver) goal = served.until;
    if ((front.frames.current()?.at ?? 0) >= goal) return;
    const next = Math.min(goal, served.until);
    if (next > sought) controls.seek((sought = next));
    await new Promise((done) => setTimeout(done, LOOK_EVERY_MS));
  }
}
