// Reads from the notes the result of an atomic slot migration that was started by a command to a server, not
// by the operator. Pure.
import { migrationOrder } from '../../engine/versions/index.ts';
import type { NoteOf } from '../../i18n/catalogue.ts';
import { OPERATOR } from '../../i18n/formatting/wire.ts';
import { parseSlotRanges, countSlots } from '../../runs/slotRanges.ts';
import type { Note } from '../../story/state/run.ts';
import { serverNamed } from '../actions/offer.ts';
import type { OfferContext } from '../actions/offer.ts';
import { actionShellLine } from '../actions/shellLines.ts';
import { sum } from '../../runs/lists.ts';

type MigrationStartNote = NoteOf<'slotMigrationStarted'>;
type MigrationStepNote = NoteOf<'slotSnapshotBegun' | 'slotsTakenOver' | 'slotMigrationFailed'>;

interface FinishedMigration {
  readonly from: string;
  readonly to: string;
  readonly ranges: readonly (readonly [first: number, last: number])[];
  readonly keys: number;
  readonly endedAt: number;
  readonly isDone: boolean;
}

/**
 * The combined result of the atomic slot migrations that one command started. It is `done` only if all
 * succeeded.
 */
export interface AtomicMigrationResult {
  /** The number of the note with which the migration began. */
  readonly n: number;
  readonly endedAt: number;
  readonly state: 'done' | 'failed';
  /** The number of slots that have a new owner. */
  readonly slots: number;
  /**
   * The number of keys in the snapshots of the migrations that succeeded, counted as for a move by the
   * operator.
   */
  readonly keys: number;
  readonly moves: readonly FinishedMigration[];
}

const isMigrationStart = (note: Note): note is MigrationStartNote => note.type === 'slotMigrationStarted';

const isMigrationStep = (note: Note): note is MigrationStepNote =>
  note.type === 'slotSnapshotBegun' || note.type === 'slotsTakenOver' || note.type === 'slotMigrationFailed';

/**
 * Returns how one migration ended, or null until the target has the slots or has given up. After a failure,
 * the target may try again, even with another source.
 */
function finishedMigrationOf(start: MigrationStartNote, notes: readonly Note[]): FinishedMigration | null {
  const { n, slots, to } = start;
  const steps = notes
    .filter(isMigrationStep)
    .filter((note) => note.n > n && note.slots === slots && note.to === to);
  const handover = steps.find(({ type }) => type === 'slotsTakenOver');
  const failures = steps.filter((note) => note.type === 'slotMigrationFailed');
  const lastFailure = failures.findLast(({ process }) => process === start.process) ?? failures.at(-1);
  const end =
    handover ?? (lastFailure?.retries === false && steps.at(-1)?.type === lastFailure.type && lastFailure);
  if (!end) return null;
  const snapshots = steps.filter((note) => note.type === 'slotSnapshotBegun');
  const keys = snapshots.findLast((note) => note.n < end.n)?.keys ?? 0;
  const ranges = parseSlotRanges(slots);
  return { from: end.from, to, ranges, keys, endedAt: end.at, isDone: end === handover };
}

/**
 * Returns the combined result of the latest migration command, or null until all its migrations have ended.
 * On Valkey, one command can start several.
 */
export function latestMigrationResult(notes: readonly Note[]): AtomicMigrationResult | null {
  const last = notes.findLast(isMigrationStart);
  const command = last?.causes[0];
  if (!last || notes.some(({ n, process }) => n === command && process === OPERATOR)) return null;
  const starts = notes
    .filter(isMigrationStart)
    .filter(({ at, process }) => at === last.at && process === last.process);
  const moves = starts.flatMap((start) => finishedMigrationOf(start, notes) ?? []);
  if (moves.length < starts.length) return null;
  const done = moves.filter(({ isDone }) => isDone);
  return {
    n: last.n,
    state: done.length === moves.length ? 'done' : 'failed',
    endedAt: Math.max(...moves.map(({ endedAt }) => endedAt)),
    slots: countSlots(done.flatMap(({ ranges }) => ranges)),
    keys: sum(done.map(({ keys }) => keys)),
    moves,
  };
}

/** Returns the shell command that starts each migration. */
export const migrationLines = (
  { moves }: { readonly moves: readonly Pick<FinishedMigration, 'from' | 'to' | 'ranges'>[] },
  context: OfferContext,
): readonly string[] =>
  moves.flatMap(({ from, to, ranges }) => {
    const source = serverNamed(context, from);
    const target = serverNamed(context, to);
    return source && target
      ? actionShellLine({ type: 'command', ...migrationOrder(source, target, ranges) }, context)
      : [];
  });
