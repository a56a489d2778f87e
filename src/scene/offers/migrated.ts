// The result of an atomic slot migration that was begun by a command to a server, and not by the operator. Pure.
import { migrationOrder } from '../../engine/versions';
import type { NoteOf } from '../../i18n/catalogue';
import { OPERATOR } from '../../i18n/wire';
import type { Note } from '../run';
import { serverNamed } from './offer';
import type { OfferContext } from './offer';
import { typedLine } from './typed';

type Start = NoteOf<'slotMigrationStarted'>;

interface Move {
  readonly from: string;
  readonly to: string;
  readonly ranges: readonly (readonly [first: number, last: number])[];
  readonly keys: number;
  readonly endedAt: number;
}

export interface Migrated {
  /** The number of the note with which it began. */
  readonly n: number;
  readonly endedAt: number;
  readonly slots: number;
  /** Those of the snapshots, as the operator's box counts them. */
  readonly keys: number;
  readonly moves: readonly Move[];
}

const isStart = (note: Note): note is Start => note.type === 'slotMigrationStarted';

function rangeOf(word: string): Move['ranges'][number] {
  const [first = 0, last = first] = word.split('-').map(Number);
  return [first, last];
}

/** Null until the target has the slots. After a failure it may try again, also with another source. */
function moveOf({ n, slots, to }: Start, notes: readonly Note[]): Move | null {
  let keys = 0;
  for (const note of notes) {
    if (note.type !== 'slotSnapshotBegun' && note.type !== 'slotsTakenOver') continue;
    if (note.n < n || note.slots !== slots || note.to !== to) continue;
    if (note.type === 'slotSnapshotBegun') keys = note.keys;
    else return { from: note.from, to, ranges: slots.split(',').map(rangeOf), keys, endedAt: note.at };
  }
  return null;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);

/** Null until all migrations of the latest command have succeeded. On Valkey, one command can begin several. */
export function migratedIn(notes: readonly Note[]): Migrated | null {
  const last = notes.findLast(isStart);
  const command = last?.causes[0];
  if (!last || notes.some(({ n, process }) => n === command && process === OPERATOR)) return null;
  const starts = notes
    .filter(isStart)
    .filter(({ at, process }) => at === last.at && process === last.process);
  const moves = starts.flatMap((start) => moveOf(start, notes) ?? []);
  if (moves.length < starts.length) return null;
  return {
    n: last.n,
    endedAt: Math.max(...moves.map(({ endedAt }) => endedAt)),
    slots: sum(moves.flatMap(({ ranges }) => ranges.map(([first, end]) => end - first + 1))),
    keys: sum(moves.map(({ keys }) => keys)),
    moves,
  };
}

/** A line for a shell for each migration. */
export const migrationLines = ({ moves }: Migrated, context: OfferContext): readonly string[] =>
  moves.flatMap(({ from, to, ranges }) => {
    const [source, target] = [serverNamed(context, from), serverNamed(context, to)];
    return source && target
      ? typedLine({ type: 'command', ...migrationOrder(source, target, ranges) }, context)
      : [];
  });
