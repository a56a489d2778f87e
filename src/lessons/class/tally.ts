// How a class answered each question: how many were right, and the most chosen wrong answer. Source: docs/class.md.
import { isSameStudent } from './classmates.ts';
import type { Author } from './classmates.ts';
import { fingerprintOf } from './fingerprint.ts';
import { OWN } from './handedIn.ts';
import type { Lesson } from '../lesson.ts';
import { plainText } from '../format/markdown.ts';
import { rubricOf, stepsIn } from '../rubric.ts';
import type { RubricStep } from '../rubric.ts';
import type { JudgedWork } from './marks.ts';
import type { Course, Row } from './verdict.ts';

export interface QuestionTally {
  readonly question: string;
  readonly right: number;
  readonly unanswered: number;
  /** The wrong answers that were chosen most often. There are several in a tie. */
  readonly mostWrong: readonly string[];
  /** How many students chose each answer in `mostWrong`. */
  readonly mostWrongCount: number;
}

export interface LessonTally {
  readonly lesson: string;
  readonly version: number;
  readonly title: string;
  readonly students: number;
  readonly questions: readonly QuestionTally[];
}

interface Sheet extends Author {
  answers: JudgedWork['answers'];
}

const ownLessonOf = ({ lesson, fingerprint }: JudgedWork, own: Course['own']): Lesson | undefined =>
  own?.find((each) => lesson === OWN && fingerprintOf(each) === fingerprint);

/** The title of the lesson by which a link was judged. */
export function lessonTitle(
  verdict: JudgedWork,
  own: Course['own'],
  builtIn: ReadonlyMap<string, Lesson>,
): string {
  const lesson = ownLessonOf(verdict, own) ?? builtIn.get(verdict.lesson);
  return lesson ? plainText(lesson.title) : verdict.lesson;
}

/**
 * Counts the answers, with one result for each lesson and version that has questions. `builtIn` has the texts
 * of today's lessons.
 */
export function tally(
  rows: readonly Row[],
  course: Pick<Course, 'versionsOf' | 'own'>,
  builtIn: ReadonlyMap<string, Lesson>,
): readonly LessonTally[] {
  const groups = new Map<string, { readonly verdict: JudgedWork; readonly sheets: Sheet[] }>();
  for (const { verdict, beside, number, by } of rows) {
    if (verdict.kind !== 'judged' || verdict.answers.length === 0) continue;
    const key = `${verdict.lesson} ${verdict.version} ${verdict.fingerprint}`;
    const group = groups.get(key) ?? { verdict, sheets: [] };
    groups.set(key, group);
    add({ beside, number, by, answers: verdict.answers }, group.sheets);
  }
  return [...groups.values()].map(({ verdict, sheets }) => {
    const { lesson: name, version } = verdict;
    const own = ownLessonOf(verdict, course.own);
    const lesson = own ?? builtIn.get(name);
    const rubric = own ? rubricOf(own) : course.versionsOf(name).find((each) => each.version === version);
    const questions = stepsIn(rubric)
      .flatMap((step, i) => (step.answers ? [wordsOf(step, i, version, lesson)] : []))
      .map((words, i) =>
        count(
          words,
          sheets.map(({ answers }) => answers[i] ?? null),
        ),
      );
    const title = lessonTitle(verdict, course.own, builtIn);
    return { lesson: name, version, title, students: sheets.length, questions };
  });
}

/** Whether two links have the same number and no names, as do those that a device has kept. */
const isSameByNumberAlone = (a: Author, b: Author): boolean =>
  a.number !== null && a.number === b.number && a.beside === '' && b.beside === '';

/**
 * Adds a student's answers to the list. A student with several links counts once, with the first answer to
 * each question.
 */
function add(sheet: Sheet, sheets: Sheet[]): void {
  const known = sheets.find((other) => isSameStudent(other, sheet) || isSameByNumberAlone(other, sheet));
  if (known) known.answers = known.answers.map((answer, i) => answer ?? sheet.answers[i] ?? null);
  else sheets.push(sheet);
}

interface QuestionWording {
  readonly question: string;
  readonly answers: readonly { readonly text: string; readonly isRight: boolean }[];
}

/**
 * Returns the texts of a question and its answers. Those of earlier versions are not kept, so what still
 * exists gets today's text, and the rest its name.
 */
function wordsOf(
  { name, answers = [] }: RubricStep,
  index: number,
  version: number,
  lesson?: Lesson,
): QuestionWording {
  const steps = lesson?.parts.flatMap((part) => part.steps) ?? [];
  const isToday = lesson?.version === version;
  const [right] = answers.find(([, isRight]) => isRight) ?? [];
  const today = isToday
    ? steps[index]?.question
    : steps.find(({ question }) => right && question?.answers.some((one) => one.name === right))?.question;
  return {
    question: today ? plainText(today.text, lesson) : `#${name ?? index + 1}`,
    answers: answers.map(([answer, isRight], i) => {
      const found = today?.answers.find((one, j) => (isToday ? i === j : one.name === answer));
      return { text: found ? plainText(found.text, lesson) : `#${answer ?? i + 1}`, isRight };
    }),
  };
}

function count({ question, answers }: QuestionWording, chosen: readonly (number | null)[]): QuestionTally {
  const counted = answers.map((answer, i) => ({
    ...answer,
    times: chosen.filter((one) => one === i).length,
  }));
  const wrong = counted.filter(({ isRight, times }) => !isRight && times > 0);
  const most = Math.max(0, ...wrong.map(({ times }) => times));
  return {
    question,
    right: counted.reduce((sum, { isRight, times }) => sum + (isRight ? times : 0), 0),
    unanswered: chosen.filter((one) => one === null).length,
    mostWrong: wrong.filter(({ times }) => times === most).map(({ text }) => text),
    mostWrongCount: most,
  };
}
