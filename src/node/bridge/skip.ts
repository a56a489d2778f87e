// Lets simulated time pass as fast as the machine computes. Clients are served in between, and the run is the same as if the time
// had really passed. Boundary: clock.ts moves the clock; here is only how far.
import type { Note } from '../../engine/record';
import { catchUp, skipTurn } from './clock';
import type { WallClock } from './clock';
import type { Notes } from './notes';
import { nextTurn } from './realTime';

/** Skips `us` microseconds, or less if `isDone` says so after an event. Throws when the run ends before. */
export async function skip(clock: WallClock, us: number, isDone = (): boolean => false): Promise<void> {
  await poll(); // what clients have sent by now comes before the time that is skipped
  catchUp(clock);
  const until = clock.simulation.now + us;
  do {
    if (clock.stopped && !isDone()) throw new Error('the simulation has ended');
    if (!isDone()) skipTurn(clock, until, isDone);
    await poll(); // a restarted server listens again
  } while (!isDone() && clock.simulation.now < until);
}

/** Between two turns, Node has looked at all sockets. */
async function poll(): Promise<void> {
  await nextTurn();
  await nextTurn();
}

export interface Awaited {
  /** The number of the first note that counts. It may lie in the past. */
  readonly from: number;
  readonly withinUs: number;
  readonly matches: (note: Note) => boolean;
}

/** Skips to the first note that matches. Null when none comes in time. */
export async function skipToNote(clock: WallClock, notes: Notes, awaited: Awaited): Promise<Note | null> {
  const { from, withinUs, matches } = awaited;
  const seen: { found: Note | null; failure: { readonly error: unknown } | null } = {
    found: null,
    failure: null,
  };
  const isDone = (): boolean => seen.found !== null || seen.failure !== null;
  const hear = (note: Note): void => {
    try {
      if (!isDone() && matches(note)) seen.found = note;
    } catch (error) {
      seen.failure = { error }; // the run is in the middle of an event, and must not end
    }
  };
  for (let note = notes.from(from); note !== null && !isDone(); note = notes.from(note.n + 1)) hear(note);
  const stop = notes.follow(hear);
  await skip(clock, withinUs, isDone).finally(stop);
  if (seen.failure) throw seen.failure.error;
  return seen.found;
}
