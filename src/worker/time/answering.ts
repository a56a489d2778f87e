// Which terminals wait for an answer. Time passes for them, also while the page is paused, so the answer comes at once and its
// messages are still seen. Pure; wall time is handed in. Boundary: the engine makes the answer.
import { isClientName } from '../../engine/names';
import type { Note } from '../../engine/record';

/** Terminals, and clients that are typed to, by name; and the wall ms since each was given a line. */
export type Answering = Map<string, number>;

/** An answer over a 200 µs wire comes within a quarter of a second. */
const ANSWER_PACE = 1 / 500;
const STEADY_MS = 400;
const DOUBLING_MS = 150;
const MOST_PACE = 1 / 4;
/** An answer that takes longer than this comes at the usual pace. */
const PATIENCE_MS = 3000;
/** The longest time (virtual µs) that a typed line lets pass while the run is paused. */
export const ANSWER_WITHIN_US = 100_000;
/** Long enough for a write to reach the replicas over a sound link, and for one that does not to count as late. */
export const LINGER_US = 25_000;

/** True when a terminal is back at its prompt. */
export function hearTerminal(answering: Answering, note: Note): boolean {
  const { type, process } = note;
  if (type === 'typed') answering.set(process, 0);
  if (endsCommand(note)) answering.delete(process);
  if (type === 'prompted' || type === 'answered' || type === 'hungUp') answering.delete(process);
  return type === 'prompted';
}

export const isFinalReply = ({ type }: Note): boolean => type === 'reply' || type === 'gaveUp';

/** A client has the last word on a person's command. */
export const endsCommand = (note: Note): boolean => isFinalReply(note) && isClientName(note.process);

/** The pace while a terminal waits for an answer, else the usual one. It grows up to `most`. */
export function answerPace(answering: Answering, usual: number, most = MOST_PACE): number {
  if (answering.size === 0) return usual;
  const age = Math.min(...answering.values());
  return Math.min(most, ANSWER_PACE * 2 ** (Math.max(0, age - STEADY_MS) / DOUBLING_MS));
}

/** Wall time passes. */
export function ageAnswering(answering: Answering, elapsedMs: number): void {
  for (const [name, age] of answering) {
    if (age + elapsedMs > PATIENCE_MS) answering.delete(name);
    else answering.set(name, age + elapsedMs);
  }
}
