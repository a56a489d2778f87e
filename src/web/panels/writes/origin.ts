// Why the master's successor did not get a lost or replaced write: how the two stood when it was acknowledged.
// Source: the notes that the page has. Boundary: no texts; what those notes do not show is not said.
import type { Note } from '../../../engine/record';
import { isPromotion } from '../../../story/state/facts';
import type { LedgerPage } from '../../store';

type Row = Pick<LedgerPage['rows'][number], 'at' | 'by' | 'lost' | 'lostAt' | 'isReplaced'>;

export interface Origin {
  /** `replaced`: the successor had been promoted already. */
  readonly was: 'cutOff' | 'replaced';
  readonly successor: string;
}

const masterIn = (note: Note): string | null =>
  note.type === 'demoted' || note.type === 'becameReplica' ? note.master : null;

function isCut(a: string, b: string, before: readonly Note[]): boolean {
  const last = before.findLast((note) => {
    if (note.type !== 'cut' && note.type !== 'healed') return false;
    const leads = (from: string, to: string): boolean => note.from.includes(from) && note.to.includes(to);
    return note.from.length === 0 || leads(a, b) || (leads(b, a) && !(note.type === 'cut' && note.oneWay));
  });
  return last?.type === 'cut';
}

function wasPromoted(server: string, before: readonly Note[]): boolean {
  const last = before.findLast((note) => note.process === server && (isPromotion(note) || masterIn(note)));
  return last !== undefined && isPromotion(last);
}

export function originOf(row: Row, notes: readonly Note[]): Origin | null {
  const isLeftBehind = row.lost === 'copiedOver' || row.lost === 'unreplicated' || row.lost === 'minority';
  if (!isLeftBehind && !row.isReplaced) return null;
  const before = notes.filter(({ at }) => at < row.at);
  const later = notes.filter(({ at }) => at >= row.at);
  const [copied] = later.flatMap((note) =>
    note.process === row.by && note.at <= (row.lostAt ?? Infinity) && !note.context?.isDrained
      ? (masterIn(note) ?? [])
      : [],
  );
  if (copied !== undefined && wasPromoted(copied, before)) return { was: 'replaced', successor: copied };
  const successors =
    copied === undefined ? later.filter(isPromotion).map(({ process }) => process) : [copied];
  const successor = successors.find((server) => isCut(row.by, server, before));
  return successor === undefined ? null : { was: 'cutOff', successor };
}
