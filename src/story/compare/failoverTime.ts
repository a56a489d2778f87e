// Measures, from the notes, how long it took from a master's fault until another node took over. Pure.
import { isProcessOrLinkLoss } from '../../engine/actions/notes';
import type { Note, NoteType } from '../state/run';

const mayStartFailover = (note: Note): boolean =>
  isProcessOrLinkLoss(note) || note.type === 'manualFailoverStarted' || note.type === 'failoverStarted';
/**
 * The types of note that trigger a failover: a master was found to have failed, or a failover was requested.
 */
const FAILOVER_DECISIONS: ReadonlySet<NoteType> = new Set([
  'fail',
  '+try-failover',
  'manualFailoverStarted',
  'failoverStarted',
]);
/** The notes of a promotion, in a cluster and outside one. */
const FAILOVER_ENDS: ReadonlySet<NoteType> = new Set(['promoted', 'becameMaster']);

/**
 * Returns the time in µs from fault to promotion, for the first failover that ends at or after `from`. Null
 * while there is none. The fault may be earlier than `from`.
 */
export function failoverTime(notes: readonly Note[], from: number): number | null {
  const end = notes.find(({ type, at }) => at >= from && FAILOVER_ENDS.has(type));
  if (!end) return null;
  const before = notes.slice(0, notes.indexOf(end));
  const decision = before.findLast(({ type }) => FAILOVER_DECISIONS.has(type));
  const master = decision && 'about' in decision ? decision.about : null;
  const affectsMaster = (note: Note): boolean =>
    master === null || (note.type === 'cut' ? [...note.from, ...note.to] : [note.process]).includes(master);
  const previousFailoverIndex = before.findLastIndex(({ type }) => FAILOVER_ENDS.has(type));
  // The start is the master's last fault. If the master is unknown, any fault since the previous failover counts.
  const start =
    before.findLast(
      (note, index) =>
        mayStartFailover(note) && affectsMaster(note) && (master !== null || index > previousFailoverIndex),
    ) ?? decision;
  return start ? end.at - start.at : null;
}
