// What else became of a person's command: another client sent it, which node answered, or its answer came late. Pure.
// A chapter stands at the time of its command, so without this a late answer seems to precede what came before it.
import { isClientName } from '../../engine/names';
import type { NoteOf } from '../../i18n/catalogue';
import type { Course, LateAnswer } from '../../i18n/course';
import { commandText } from '../../i18n/wire';
import { namedKey } from '../key/namedKey';
import type { Note } from '../state/run';
import type { Chapter } from './chapter';

/** A client's pause before a retry, and the step of the story's clock, µs. */
const LATE = 100_000;

interface Pending {
  readonly command: NoteOf<'command'>;
  retriedAfter: string | null;
  overtakenBy: string | null;
}

const isSameKey = (a: NoteOf<'command'>, b: NoteOf<'command'>): boolean =>
  a.context?.isKeyless !== true && b.context?.isKeyless !== true && namedKey(a.argv) === namedKey(b.argv);

/** An error may be the first refusal itself, so only a result shows that there was a retry. */
function lateAnswer(
  { command, retriedAfter, overtakenBy }: Pending,
  end: NoteOf<'reply'>,
): LateAnswer | null {
  const took = end.at - command.at;
  if (took < LATE && overtakenBy === null) return null;
  return { at: end.at, took, retriedAfter: end.reply.type === 'error' ? null : retriedAfter, overtakenBy };
}

/** By the number of the command's note. */
function lateAnswers(notes: readonly Note[]): ReadonlyMap<number, LateAnswer> {
  const pending = new Map<number, Pending>();
  const late = new Map<number, LateAnswer>();
  for (const note of notes) {
    if (note.type === 'command')
      pending.set(note.n, { command: note, retriedAfter: null, overtakenBy: null });
    if (note.type !== 'clientError' && note.type !== 'reply' && note.type !== 'gaveUp') continue;
    const own = pending.get(note.causes.find((cause) => pending.has(cause)) ?? -1);
    if (!own) continue;
    if (note.type === 'clientError') own.retriedAfter ??= note.error.split(' ', 1)[0] ?? null;
    else pending.delete(own.command.n);
    if (note.type !== 'reply') continue;
    const answer = lateAnswer(own, note);
    if (answer) late.set(own.command.n, answer);
    if (note.reply.type === 'error') continue;
    for (const other of pending.values())
      if (other.command.n < own.command.n && isSameKey(other.command, own.command))
        other.overtakenBy = commandText(own.command.argv);
  }
  return late;
}

/** A key says which node answers. Without one, the client has picked it. */
function keylessAnswerer({ notes }: Chapter): string | undefined {
  const [command] = notes;
  if (command?.type !== 'command' || !isClientName(command.process)) return undefined;
  return command.context?.isKeyless ? notes.findLast((note) => note.type === 'reply')?.from : undefined;
}

export function withCourses(chapters: readonly Chapter[], notes: readonly Note[]): readonly Chapter[] {
  const answers = lateAnswers(notes);
  let client: string | null = null;
  return chapters.map((chapter) => {
    const { summary } = chapter;
    if (summary.type !== 'asked') return chapter;
    const isOther = isClientName(summary.who) && client !== null && client !== summary.who;
    if (isClientName(summary.who)) client = summary.who;
    const late = answers.get(chapter.notes[0]?.n ?? -1);
    const answeredBy = keylessAnswerer(chapter);
    const course: Course = {
      ...(isOther && { otherClient: summary.who }),
      ...(answeredBy && { answeredBy }),
      ...(late && { late }),
    };
    return isOther || answeredBy || late ? { ...chapter, summary: { ...summary, ...course } } : chapter;
  });
}
