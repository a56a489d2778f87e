// Which notes the page shows. weights.ts says how many of a kind.
// Boundary: decides what the page is sent; the catalogue says how a note reads.
import { failureIn } from '../../engine';
import type { Note, NoteType } from '../../engine/record';
import { weightOf } from '../director/weights';
import { isClientName, isWorkloadName } from '../../engine/names';

/** Notes that change the world. After one of them, everything is news again. */
const changes: ReadonlySet<NoteType> = new Set([
  'killed',
  'unplugged',
  'exited',
  'frozen',
  'thawed',
  'restarted',
  'cut',
  'healed',
  'promoted',
  'becameMaster',
]);

/** The key under which `before` has the number of the latest command. */
const COMMAND = 'latest command';

/** A person's command and a node's refusal may end after a change, so they stay known. */
function forgetTopics(before: Map<string, number>): void {
  for (const key of before.keys())
    if (!/^(?:converting|asked \d+|(?:refusing|unanswered) .+)$/.test(key)) before.delete(key);
}

/** O17. Its steps are told in place of these. */
const routine: ReadonlySet<NoteType> = new Set([
  'exited',
  'loaded',
  'slotsFound',
  'slotsAssigned',
  'slotsUpdated',
  'configEpochSet',
  'epochBumped',
  'epochCollision',
  'meetStarted',
  'met',
  'replicates',
  'becameReplica',
  'clusterUp',
  'fullResync',
  'replicaLinkUp',
  'replicaLinkDown',
  'slotOpened',
  'slotClosed',
  'keyMigrated',
  'slotMigrationStarted',
  'slotSnapshotBegun',
  'slotMigrationPaused',
  'slotsTakenOver',
  'slotsTrimmed',
  'slotTableUpdated',
]);

function isPartOfConversion(note: Note, before: Map<string, number>): boolean {
  const { type, process, causes } = note;
  if (type === 'conversionStep') before.set('converting', 1);
  else if (process === 'op' && (type === 'operatorDone' || type === 'killed')) before.delete('converting');
  if (!before.has('converting')) return false;
  if (type === 'redirected') return !causes.some((cause) => before.has(`asked ${cause}`));
  return (
    routine.has(type) ||
    (isWorkloadName(process) && type !== 'workloadChanged') ||
    ('by' in note && note.by === 'operator')
  );
}

/** `before` counts the notes shown since the world last changed; it is updated here. */
export function isShown(note: Note, before: Map<string, number>): boolean {
  if (isPartOfConversion(note, before)) return false;
  if (changes.has(note.type)) forgetTopics(before);
  if (isLateVote(note, before)) return false;
  if (note.type === 'command' || note.type === 'typed') before.set(`asked ${note.n}`, 1).set(COMMAND, note.n);
  // Of a typed line, the story tells the first answer.
  if (note.type === 'typed') before.set(`unanswered ${note.process}`, 1);
  if (note.type === 'answered') return before.delete(`unanswered ${note.process}`);
  if (note.type === 'fullResync') before.delete(`replicaLinkUp ${note.process}`);
  const isFailure = note.type === 'socketReply' && failureIn(note.reply) !== null;
  const most = weightOf(isFailure ? 'clientError' : note.type).maxShown ?? Infinity;
  if (most === 0 || most === Infinity) return most > 0;
  if (note.causes.length > 0 && isClientName(note.process)) return true; // a person's own command
  if (
    (note.type === 'redirected' || note.type === 'gaveUp') &&
    note.causes.some((cause) => before.has(`asked ${cause}`))
  )
    return true;
  const news = topicOf(note, before.get(COMMAND) ?? 0);
  const times = before.get(news) ?? 0;
  before.set(news, times + 1);
  if (note.type === 'clusterDown' && times < most) before.set(`refusing ${note.process}`, 1);
  // The story tells when a refusal that it has told is over.
  return (note.type === 'clusterUp' && before.delete(`refusing ${note.process}`)) || times < most;
}

/** L4. The servers of before have left the lab, and their story with them. */
export const beginsDeployment = (note: Note): boolean => note.type === 'added' && note.deployment === 'new';

export const ofPresentDeployment = (notes: readonly Note[]): readonly Note[] =>
  notes.slice(Math.max(0, notes.findLastIndex(beginsDeployment)));

/** Votes still arrive after a majority has decided. The next election of the same node counts again. */
function isLateVote({ type, process }: Note, before: Map<string, number>): boolean {
  const decided = `decided ${process}`;
  if (type === 'promoted') before.set(decided, 1);
  if (type === 'electionStarted') before.delete(decided);
  return type === 'voteCounted' && before.has(decided);
}

/** Notes of one topic say the same thing to a reader. What a chapter names or tells apart must be part of the topic. */
function topicOf(note: Note, command: number): string {
  switch (note.type) {
    case 'pfail':
      return `${note.type} ${note.about} ${note.context?.isMaster}`;
    case 'clusterDown':
      return `${note.type} ${note.why}`;
    case 'writeLost':
      // With the second, because a later loss begins a new chapter.
      return `${note.type} ${Math.floor(note.at / 1_000_000)} ${note.why} ${note.why === 'copiedOver' || note.why === 'minority' ? `${note.process} ${note.by}` : ''}`;
    case 'slotsUpdated':
      return `${note.type} ${note.context?.master ?? ''}${note.context?.isOutranked ? ` ${note.process} ${note.owner} ${command}` : ''}`;
    case 'slotOpened':
    case 'slotClosed':
    case 'met':
    case 'replicates':
      return `${note.type} ${command}`;
    case 'slotsAssigned': {
      const from = note.context?.previousOwner;
      return `${note.type} ${command} ${from === undefined ? '' : `${from} ${note.owner}`}`;
    }
    case 'replicaLinkUp':
    case 'keysDeleted':
      return `${note.type} ${note.process}`;
    case 'foundMaster':
      return `${note.type} ${note.master}`;
    case 'failureReported':
      return `${note.type} ${note.about} ${note.reports}`;
    case 'redirected':
    case 'redirectFollowed':
      return `${note.type} ${note.to}`;
    case 'socketReply':
      return `${note.type} ${failureIn(note.reply)?.split(' ', 1)[0]}`; // the rest may have a key in it
    case 'clientError':
      return `${note.type} ${note.error}`;
    default:
      return [note.type, 'about' in note ? note.about : '', 'to' in note ? String(note.to) : ''].join(' ');
  }
}
