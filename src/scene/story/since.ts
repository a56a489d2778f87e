// What has changed since: writes that were lost since the last fault, and what has only just happened. Pure.
import { isFault } from '../../engine/actions/notes';
import type { Note, Totals } from '../run';

/** There is a note of the first lost write only, and the totals count the whole run. */
interface Losses {
  /** Number of the last fault, 0 before the first. */
  readonly fault: number;
  readonly total: number;
  /** The total when that fault happened; null if the page does not know it. */
  readonly base: number | null;
}

/** Repairs. Losses that show at such a moment belong to the fault before it. */
const mending: ReadonlySet<Note['type']> = new Set(['restarted', 'thawed', 'healed', 'added'] as const);
const takes = (note: Note): boolean => isFault(note) && !mending.has(note.type);

export const noLosses: Losses = { fault: 0, total: 0, base: 0 };

/** Returns `before` itself if nothing has changed. */
export function lossesNow(before: Losses, notes: readonly Note[], total: number): Losses {
  const fault = notes.findLast(takes)?.n ?? 0;
  if (before.fault === fault && before.total === total) return before;
  const isEarlier = fault < before.fault || total < before.total; // another run, or time went back
  const wasSpared = !notes.some(({ type, n }) => type === 'writeLost' && n < fault);
  if (wasSpared) return { fault, total, base: 0 };
  if (isEarlier) return { fault, total, base: null };
  return { fault, total, base: before.fault === fault ? before.base : before.total };
}

export const lostOf = ({ total, base }: Losses): number | null => {
  if (total === 0) return 0;
  return base === null ? null : total - base;
};

/** Acknowledged writes that may still be lost. */
export const atRiskIn = ({ writesAtRisk }: Totals): number => writesAtRisk;

/** How long a redirect or a stale read is shown, µs of virtual time. */
const MOMENT = 1_000_000;

export const justFrom = (notes: readonly Note[], at: number): number =>
  notes[notes.findLastIndex((note) => at - note.at >= MOMENT) + 1]?.n ?? Infinity;
