// How long it took from the fault of a master until another node took over, read from the story. Pure.
import { isLoss } from '../../engine/actions/notes';
import type { Note, NoteType } from '../state/run';

const isStart = (note: Note): boolean =>
  isLoss(note) || note.type === 'manualFailoverStarted' || note.type === 'failoverStarted';
/** A master was found to have failed, or a failover was ordered. */
const decisions: ReadonlySet<NoteType> = new Set([
  'fail',
  '+try-failover',
  'manualFailoverStarted',
  'failoverStarted',
]);
const ends: ReadonlySet<NoteType> = new Set(['promoted', 'becameMaster']);

/** The time of the first failover after an instant, µs; null while there is none. Its fault may lie before that instant. */
export function failoverTime(notes: readonly Note[], from: number): number | null {
  const end = notes.find(({ type, at }) => at >= from && ends.has(type));
  if (!end) return null;
  const before = notes.slice(0, notes.indexOf(end));
  const decision = before.findLast(({ type }) => decisions.has(type));
  const master = decision && 'about' in decision ? decision.about : null;
  const hits = (note: Note): boolean =>
    master === null || (note.type === 'cut' ? [...note.from, ...note.to] : [note.process]).includes(master);
  const lastEnd = before.findLastIndex(({ type }) => ends.has(type));
  const start =
    before.findLast((note, index) => isStart(note) && hits(note) && (master !== null || index > lastEnd)) ??
    decision;
  return start ? end.at - start.at : null;
}
