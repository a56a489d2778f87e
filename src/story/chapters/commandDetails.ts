// Adds details to the chapter of a user's command: that another client sent it, which node answered, or that
// the answer came late. Pure.
// A chapter has the time of its command, so without this a late answer would seem to precede earlier events.
import { isClientName, shownName } from '../../engine/names';
import type { NoteOf } from '../../i18n/catalogue';
import type { Course, LateAnswer } from '../../i18n/texts/story/course';
import { commandText } from '../../i18n/formatting/wire';
import { guessFirstKey } from '../commands/firstKey';
import { closedConnectionOf } from '../history/history';
import type { Note } from '../state/run';
import type { Chapter } from './chapter';

/**
 * The delay from which an answer counts as late. It equals a client's pause before a retry, and the
 * resolution of the times that the story shows.
 */
const LATE_ANSWER_US = 100_000;

interface PendingUserCommand {
  readonly command: NoteOf<'command'>;
  retriedAfter: string | null;
  overtakenBy: string | null;
}

const isSameKey = (a: NoteOf<'command'>, b: NoteOf<'command'>): boolean =>
  a.context?.isKeyless !== true &&
  b.context?.isKeyless !== true &&
  guessFirstKey(a.argv) === guessFirstKey(b.argv);

/**
 * Describes the answer to a command if it was late, or if a later command on the same key was answered first.
 * Otherwise null. `retriedAfter` is set only for a successful reply, since an error may be the first refusal
 * itself.
 */
function lateAnswer(
  { command, retriedAfter, overtakenBy }: PendingUserCommand,
  end: NoteOf<'reply'>,
): LateAnswer | null {
  const took = end.at - command.at;
  if (took < LATE_ANSWER_US && overtakenBy === null) return null;
  return { at: end.at, took, retriedAfter: end.reply.type === 'error' ? null : retriedAfter, overtakenBy };
}

/** Returns the late answers, keyed by the note number of their command. */
function lateAnswers(notes: readonly Note[]): ReadonlyMap<number, LateAnswer> {
  const pending = new Map<number, PendingUserCommand>();
  const late = new Map<number, LateAnswer>();
  for (const note of notes) {
    if (note.type === 'command')
      pending.set(note.n, { command: note, retriedAfter: null, overtakenBy: null });
    if (note.type !== 'clientError' && note.type !== 'reply' && note.type !== 'gaveUp') continue;
    const entry = pending.get(note.causes.find((cause) => pending.has(cause)) ?? -1);
    if (!entry) continue;
    if (note.type === 'clientError') entry.retriedAfter ??= note.error.split(' ', 1)[0] ?? null;
    else pending.delete(entry.command.n);
    if (note.type !== 'reply') continue;
    const answer = lateAnswer(entry, note);
    if (answer) late.set(entry.command.n, answer);
    if (note.reply.type === 'error') continue;
    for (const other of pending.values())
      if (other.command.n < entry.command.n && isSameKey(other.command, entry.command))
        other.overtakenBy = commandText(entry.command.argv);
  }
  return late;
}

/**
 * Returns the name of the node that answered the chapter's command, if a client sent the command and it has
 * no key. The client picks the node for such a command. For other commands, the key's slot decides.
 */
function keylessAnswerer({ notes }: Chapter): string | undefined {
  const [command] = notes;
  if (command?.type !== 'command' || !isClientName(command.process)) return undefined;
  const from = notes.findLast((note) => note.type === 'reply')?.from;
  // A client answers MULTI itself, since it does not know the transaction's node yet.
  return command.context?.isKeyless && from !== 'itself' ? from : undefined;
}

/**
 * Adds details to the chapter of each user's command: its client, if the previous command came from another;
 * the node that answered, if the command has no key; the delay, if the answer was late; and a closed connection.
 */
export function withCommandDetails(chapters: readonly Chapter[], notes: readonly Note[]): readonly Chapter[] {
  const answers = lateAnswers(notes);
  let client: string | null = null;
  return chapters.map((chapter) => {
    const { summary } = chapter;
    if (summary.type !== 'asked') return chapter;
    const isOtherClient = isClientName(summary.who) && client !== null && client !== summary.who;
    if (isClientName(summary.who)) client = summary.who;
    const [command] = chapter.notes;
    const late = answers.get(command?.n ?? -1);
    const closed = command && closedConnectionOf(command, notes) && ({ gaveUp: 'closed' } as const);
    const answeredBy = keylessAnswerer(chapter);
    const course: Course = {
      ...(isOtherClient && { otherClient: shownName(summary.who) }),
      ...(answeredBy && { answeredBy }),
      ...(late && { late }),
    };
    return { ...chapter, summary: { ...summary, ...course, ...closed } };
  });
}
