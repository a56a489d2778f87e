// The feedback under the stage's command field: the reply to the typed command, or why there is none. Pure.
// It is computed from the notes, so it follows a rewind.
import { isAction } from '../../engine/actions/notes';
import type { Catalogue } from '../../i18n';
import { replyText } from '../../i18n/formatting/wire';
import type { Note } from '../state/run';
import { findCommandEnd, lastRedirectTarget } from './commands';
import type { FieldInput } from './fieldInput';

/** The feedback that is shown under the stage's command field. */
export interface FieldReply {
  readonly text: string;
  readonly isError: boolean;
  /** Whether `text` is a value that the command returned, and so may be truncated. */
  readonly isValue?: boolean;
}

/**
 * Returns the feedback for a sent command: its reply, or that it is waiting or got none. Null unless it is
 * the latest action.
 */
export function commandFeedback(
  argv: readonly string[],
  notes: readonly Note[],
  { key: { field } }: Catalogue,
  isPaused: boolean,
): FieldReply | null {
  const command = notes.findLast(isAction);
  if (command?.type !== 'command' || command.argv.join(' ') !== argv.join(' ')) return null;
  const end = findCommandEnd(command, notes);
  if (end?.type === 'reply') {
    const isError = end.reply.type === 'error';
    return { text: `${end.from}: ${replyText(end.reply)}`, isError, isValue: !isError };
  }
  if (!end) return { text: isPaused ? field.waitingPaused : field.waiting, isError: false };
  if (end.type === 'gaveUp' && end.why === 'cancelled') return { text: field.cancelled, isError: false };
  const to = lastRedirectTarget(command, notes);
  return { text: to === null ? field.noReply : field.noResult(to), isError: true };
}

/**
 * Returns the feedback for a parsed line: why the field cannot send it, or else how its command has ended.
 */
export function fieldFeedback(
  typed: FieldInput,
  notes: readonly Note[],
  words: Catalogue,
  isPaused: boolean,
): FieldReply | null {
  const { field } = words.key;
  if (typed.type === 'quotes' || typed.type === 'curlyQuotes')
    return { text: field[typed.type], isError: true };
  if (typed.type === 'needsTerminal') return { text: field.needsTerminal(typed.command), isError: true };
  return typed.type === 'command' ? commandFeedback(typed.argv, notes, words, isPaused) : null;
}
