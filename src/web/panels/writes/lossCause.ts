// Explains why a lost or replaced write never reached the master's successor.
// Source: the notes that the page has.
// Boundary: no texts, and no claim that those notes do not support.
import type { Note } from '../../../engine/record';
import { isPromotion } from '../../../story/state/facts';
import type { LedgerPage } from '../../store';

type Row = Pick<LedgerPage['rows'][number], 'at' | 'by' | 'lost' | 'lostAt' | 'isReplaced'>;

/** How a master was related to its successor when it acknowledged a write. */
export interface WriteLossCause {
  /** `cutOff`: a cut separated the two. `replaced`: the successor had already been promoted. */
  readonly was: 'cutOff' | 'replaced';
  readonly successor: string;
}

/** Returns the new master if the note says that a server became a replica, and otherwise null. */
const newMasterInNote = (note: Note): string | null =>
  note.type === 'demoted' || note.type === 'becameReplica' ? note.master : null;

/** Whether messages from `a` to `b` are cut after the notes in `before`. */
function isCut(a: string, b: string, before: readonly Note[]): boolean {
  const last = before.findLast((note) => {
    if (note.type !== 'cut' && note.type !== 'healed') return false;
    const covers = (from: string, to: string): boolean => note.from.includes(from) && note.to.includes(to);
    return note.from.length === 0 || covers(a, b) || (covers(b, a) && !(note.type === 'cut' && note.oneWay));
  });
  return last?.type === 'cut';
}

function wasPromoted(server: string, before: readonly Note[]): boolean {
  const last = before.findLast(
    (note) => note.process === server && (isPromotion(note) || newMasterInNote(note)),
  );
  return last !== undefined && isPromotion(last);
}

/**
 * Returns why a lost or replaced write did not reach the master's successor, or null if the notes do not show
 * it.
 */
export function findWriteLossCause(row: Row, notes: readonly Note[]): WriteLossCause | null {
  const isLeftBehind = row.lost === 'copiedOver' || row.lost === 'unreplicated' || row.lost === 'minority';
  if (!isLeftBehind && !row.isReplaced) return null;
  const before = notes.filter(({ at }) => at < row.at);
  const later = notes.filter(({ at }) => at >= row.at);
  const [newMaster] = later.flatMap((note) =>
    note.process === row.by && note.at <= (row.lostAt ?? Infinity) && !note.context?.isDrained
      ? (newMasterInNote(note) ?? [])
      : [],
  );
  if (newMaster !== undefined && wasPromoted(newMaster, before))
    return { was: 'replaced', successor: newMaster };
  const successors =
    newMaster === undefined ? later.filter(isPromotion).map(({ process }) => process) : [newMaster];
  const successor = successors.find((server) => isCut(row.by, server, before));
  return successor === undefined ? null : { was: 'cutOff', successor };
}
