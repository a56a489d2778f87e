// A run that `hashslot serve` computes. Here it is only replayed: it grows, and time never passes the servers' own.
// Boundary: the page reads the stream and sends actions to the servers; no action is carried out here first.
import { failureIn } from '../engine';
import type { Note, TimedAction } from '../engine/record';

export interface Served {
  /** The player has this very array. */
  readonly actions: TimedAction[];
  /** Without those of real programs, which are too many to be sent with frames. */
  acted: readonly TimedAction[];
  /** Every action before this instant is known. */
  until: number;
  /** The run will not grow any more. */
  isOver: boolean;
}

/** The picture stays so far behind at most, so that it moves evenly between two lines of the stream, µs. */
export const SLACK_US = 150_000;
/** From so far behind, it jumps. */
export const JUMP_US = 5_000_000;

const isByPerson = ({ action: { type } }: TimedAction): boolean => type !== 'socket' && type !== 'bus';

export const createServed = (actions: readonly TimedAction[], until: number): Served => ({
  actions: [...actions],
  acted: actions.filter(isByPerson),
  until,
  isOver: false,
});

/** True if a person has acted. */
export function grow(served: Served, actions: readonly TimedAction[], until: number): boolean {
  for (const timed of actions) served.actions.push(timed);
  served.until = Math.max(served.until, until);
  const acted = actions.filter(isByPerson);
  if (acted.length > 0) served.acted = [...served.acted, ...acted];
  return acted.length > 0;
}

/** A busy program would push the story out of the log within minutes. */
export const isWorthKeeping = (note: Note): boolean =>
  note.type === 'socketReply' ? failureIn(note.reply) !== null : note.type !== 'socketSaid';
