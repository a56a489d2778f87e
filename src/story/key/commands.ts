// Finds a person's commands on a key in the notes, and how they ended. Pure.
import { isAction } from '../../engine/actions/notes';
import { isPromotion } from '../state/facts';
import type { Note } from '../state/run';
import { namedKey } from './namedKey';
import { withTerminalCommands } from './terminalCommands';

export type CommandNote = Extract<Note, { readonly type: 'command' }>;

export const isAbout = (note: Note, key: string): note is CommandNote =>
  note.type === 'command' && note.process !== 'op' && namedKey(note.argv) === key;

export const isSet = ({ argv: [name = ''] }: CommandNote): boolean => name.toUpperCase() === 'SET';

/** The last action, or a later change of masters. */
export const latestDeed = (notes: readonly Note[]): Note | undefined =>
  withTerminalCommands(notes).findLast((note) => isAction(note) || isPromotion(note));

/** The person's command on the key, if nothing was done and no master has changed since. */
export function latestCommand(notes: readonly Note[], key: string): CommandNote | null {
  const last = latestDeed(notes);
  return last && isAbout(last, key) ? last : null;
}

/** The reply to a command, or the note that its client gave up. */
export const endOf = ({ n }: CommandNote, notes: readonly Note[]): Note | undefined =>
  withTerminalCommands(notes).findLast(
    ({ type, causes }) => (type === 'reply' || type === 'gaveUp') && causes.includes(n),
  );

/** The node to which a command was last redirected. */
export function redirectOf({ n }: CommandNote, notes: readonly Note[]): string | null {
  const last = notes.findLast(({ type, causes }) => type === 'redirected' && causes.includes(n));
  return last?.type === 'redirected' ? last.to : null;
}
