// The write of a script that has failed afterwards. It stays and is replicated, but nobody has acknowledged it, so the ledger does
// not tell of its loss. Boundary: ownWrites.ts keeps the records.
import type { KeyCopy, Note } from '../../engine';
import type { ScriptEvent } from './milestones';
import { MOST_FATES, copiesOf, hasWrite, isOver } from './record';
import type { KeyRecord, OwnWrite, Run } from './record';

const told = (record: KeyRecord, write: OwnWrite, event: ScriptEvent): KeyRecord => ({
  ...record,
  write,
  fates: [...record.fates, event].slice(-MOST_FATES),
});

const undone = (record: KeyRecord, write: OwnWrite, node: string, { n, at }: Pick<Note, 'n' | 'at'>) =>
  told(record, { ...write, isUndone: true }, { type: 'undone', node, n, at });

const lacks = (copy: KeyCopy, write: OwnWrite): boolean => !hasWrite({ ...copy, claims: true }, write);

const arrivals: ReadonlySet<Note['type']> = new Set(['promoted', 'becameMaster']);
const departures: ReadonlySet<Note['type']> = new Set([
  'becameReplica',
  'demoted',
  'killed',
  'unplugged',
  'exited',
]);

/** The master that is left with the key: a promoted replica of the write's master, or its rival once it steps down or ends. */
function heirOf({ type, process }: Note, write: OwnWrite, copies: readonly KeyCopy[]): KeyCopy | undefined {
  const holder = write.fate?.node ?? write.by;
  const own = copies.find(({ name }) => name === process);
  const rival = copies.find(({ name, claims }) => claims && name !== process);
  if (departures.has(type)) return process === holder && !write.isAway ? rival : undefined;
  const { sentTo, notSentTo } = write.delivery;
  const isReplica = own?.follows === holder || [...sentTo, ...notSentTo].includes(process);
  return isReplica && !rival ? own : undefined;
}

export function afterNote(key: string, record: KeyRecord, note: Note, run: Run): KeyRecord {
  const { write } = record;
  if (!write?.failure || write.isUndone) return record;
  const { n, at, causes, process } = note;
  if (note.type === 'reply' || note.type === 'answered') {
    const { client, error } = write.failure;
    const isOwn = process === client && note.reply.type === 'error' && note.reply.text === error;
    if (!isOwn || write.answered) return record;
    return told(record, { ...write, answered: { n, at, causes } }, { type: 'failed', node: write.by, n, at });
  }
  if (!write.answered || isOver(write, at)) return record;
  if (note.type === 'restarted' && write.isAway && process === (write.fate?.node ?? write.by))
    return { ...record, write: { ...write, restart: { n, at, process } } };
  if (!arrivals.has(note.type) && !departures.has(note.type)) return record;
  const heir = heirOf(note, write, copiesOf(run, key));
  return heir && lacks(heir, write) ? undone(record, write, heir.name, note) : record;
}

/** The record once a master that has started again has read what there is on its disk. */
export function afterStart(key: string, record: KeyRecord, run: Run): KeyRecord {
  if (!record.write?.restart) return record;
  const { restart, ...write } = record.write;
  const copy = copiesOf(run, key).find(({ name }) => name === restart.process);
  if (!copy?.isLoaded) return record;
  return copy.claims && !write.isUndone && lacks(copy, write)
    ? undone(record, write, copy.name, restart)
    : { ...record, write };
}
