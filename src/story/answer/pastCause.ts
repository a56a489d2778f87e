// Finds the earlier event of this run that explains a reply, such as a lost write or a script that was loaded
// on another server. It reads only what had happened by the time of the reply. Pure.
import type { PastReason } from '../../i18n/texts/story/commands.ts';
import type { KeyView } from '../../worker/key/keyView.ts';
import { isCommandLike } from '../commands/commands.ts';
import type { CommandNote } from '../commands/commands.ts';
import { historyOf, resultsOf } from '../history/history.ts';
import type { Note } from '../state/run.ts';
import type { Reply, UserCommand } from './userCommand.ts';

export interface PastCause {
  readonly reason: PastReason;
  /** The server that took the earlier script or write. */
  readonly other: string;
}

const commandsBefore = ({ n }: Note, notes: readonly Note[]): CommandNote[] =>
  historyOf(notes).actions.filter((note): note is CommandNote => note.type === 'command' && note.n < n);

const repliesTo = (command: Note, notes: readonly Note[]) =>
  resultsOf(command, notes).filter((note) => note.type === 'reply');

const isLoadOf = (sha: string, { reply }: { readonly reply: Reply }): boolean =>
  reply.type === 'bulk' && reply.value === sha.toLowerCase();

/** Returns the script for which a SCRIPT LOAD before the note has returned this SHA. */
export const scriptLoadedAs = (sha: string, note: Note, notes: readonly Note[]): string | undefined =>
  commandsBefore(note, notes).findLast(
    (command) =>
      isCommandLike(command, /^script load /i) &&
      repliesTo(command, notes).some((each) => isLoadOf(sha, each)),
  )?.argv[2];

function missingScript({ note, argv, node }: UserCommand, notes: readonly Note[]): PastCause | null {
  const earlier = commandsBefore(note, notes);
  const loads = earlier
    .slice(earlier.findLastIndex((command) => isCommandLike(command, /^script flush/i)) + 1)
    .filter((command) => isCommandLike(command, /^script load /i))
    .flatMap((command) => repliesTo(command, notes))
    .filter((each) => each.n < note.n && isLoadOf(argv[1] ?? '', each));
  const load = loads.findLast(({ from }) => from === node) ?? loads.at(-1);
  if (!load) return null;
  if (load.from !== node) return { reason: 'scriptElsewhere', other: load.from };
  const hasRestarted = notes.some(
    ({ type, process, n }) => type === 'restarted' && process === node && n > load.n && n < note.n,
  );
  return hasRestarted ? { reason: 'scriptForgotten', other: node } : null;
}

/** Whether a reply is what a read of a missing key returns. */
function showsNoKey(reply: Reply): boolean {
  if (reply.type === 'integer') return reply.value === 0 || reply.value === -2;
  if (reply.type === 'array') return !reply.items?.length;
  return reply.type === 'bulk' ? reply.value === null : reply.type === 'simple' && reply.text === 'none';
}

/** Finds what had become of the user's last write to the key, unless this command wrote to it, too. */
function fateOfWrite(
  { note, reply, replyNote }: UserCommand,
  { fates, receipts }: KeyView,
): PastCause | null {
  if (!reply || !replyNote) return null;
  if (fates.some(({ type, n }) => type === 'stale' && n === replyNote.n))
    return { reason: 'stale', other: '' };
  const fate = fates.findLast(({ type, at }) => type !== 'stale' && at <= note.at);
  if (!fate || receipts.some(({ causes }) => causes.some((n) => n > fate.n && n <= note.n))) return null;
  if (fate.type === 'lost') return { reason: 'lost', other: fate.node };
  if (!showsNoKey(reply)) return null;
  if (fate.type === 'evicted') return { reason: 'evicted', other: fate.node };
  return fate.type === 'expired' ? { reason: 'expired', other: '' } : null;
}

export function pastCauseOf(
  command: UserCommand,
  notes: readonly Note[],
  view: KeyView | null,
): PastCause | null {
  const { reply, keys } = command;
  const error = reply?.type === 'error' ? reply.text : '';
  if (error.startsWith('NOSCRIPT ')) return missingScript(command, notes);
  if (!view || keys.length !== 1 || keys[0] !== view.key) return null;
  return error || (reply?.type === 'simple' && reply.text === 'QUEUED') ? null : fateOfWrite(command, view);
}
