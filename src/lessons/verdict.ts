// Judges what a class has handed in: replays each run, and compares it with the lesson and with the runs before it. The page and the
// command line call the same function. Boundary: verdicts are data; src/i18n has the words.
import { readLink } from '../runs/share/codec';
import type { ShareRefusal } from '../runs/share/refusal';
import { isRefusal } from '../runs/share/refusal';
import type { SharedRun } from '../runs/share/run';
import type { TimedAction } from '../engine/record';
import { play } from './goal';
import type { GoalRemark, Played } from './goal';
import type { Task } from './handedIn';
import type { Pasted } from './pasted';
import type { Engine } from './replay';
import { stepsIn } from './rubric';
import type { Rubric, RubricPart } from './rubric';

export type Verdict =
  /** The link cannot be read: it was cut short, or changed. */
  | { readonly kind: 'refused'; readonly refusal: ShareRefusal }
  /** A shared run that was not handed in from a lesson. */
  | { readonly kind: 'noLesson' }
  /** None of the lessons that count here. */
  | { readonly kind: 'unknownLesson'; readonly lesson: string; readonly part: Task['part'] }
  /** The lesson is known, but not in the version with which the work was made. */
  | { readonly kind: 'unknownVersion'; readonly lesson: string; readonly version: number }
  /** Longer than an hour of virtual time. */
  | { readonly kind: 'tooLong'; readonly at: number }
  /** The engine cannot replay it. */
  | { readonly kind: 'broken' }
  | Judged;

export interface Judged {
  readonly kind: 'judged';
  readonly lesson: string;
  readonly version: number;
  /** Its position in that version, from 1. */
  readonly part: number;
  readonly seed: number;
  /** Whether the goal is reached at the end of the run. Null: the part has no task, or it cannot be judged. */
  readonly reached: boolean | null;
  readonly goal: Played['goal'];
  readonly predictions: readonly ('right' | 'wrong' | 'none')[];
  /** How many actions the student has carried out. */
  readonly actions: number;
  readonly remarks: readonly Remark[];
}

export type Remark =
  | GoalRemark
  /** The number is not one of those that were given out. */
  | { readonly kind: 'notOnList' }
  /** Most of the class have handed in something else. */
  | { readonly kind: 'otherTask' }
  /** The run of an earlier row, or its actions at the same instants; or only its number. Rows count from 1. */
  | { readonly kind: 'copied' | 'sameSeed'; readonly row: number };

export interface Row extends Pick<Pasted, 'line' | 'beside' | 'link'> {
  /** From 1. */
  readonly row: number;
  readonly verdict: Verdict;
}

export interface Course {
  readonly engine: Engine;
  readonly versionsOf: (lesson: string) => readonly Rubric[];
  /** The numbers that students have as seeds. */
  readonly numbers: { readonly first: number; readonly last: number } | null;
}

/** A run that was judged, for those after it. */
interface Earlier {
  readonly row: number;
  readonly run: SharedRun;
  readonly own: readonly TimedAction[];
}

export const LONGEST_US = 3_600_000_000;

/** One row for each link, as soon as it has been replayed. */
export async function* judge(pasted: readonly Pasted[], course: Course): AsyncGenerator<Row> {
  const usual = usualTask(pasted, course);
  const engine = memoized(course.engine);
  const earlier: Earlier[] = [];
  for (const [i, { line, beside, task, link }] of pasted.entries()) {
    const row = i + 1;
    const run = await readLink(link);
    const verdict = isRefusal(run)
      ? ({ kind: 'refused', refusal: run } as const)
      : await judgeRun(
          { row, run, task, earlier, isUsual: task !== null && nameOf(task, course) === usual },
          { ...course, engine },
        );
    yield { row, line, beside, link, verdict };
  }
}

/** Many runs of a class may begin in the same way. */
function memoized(engine: Engine): Engine {
  const known = new Map<string, ReturnType<Engine['carryOut']>>();
  return {
    ...engine,
    carryOut(script) {
      const key = [script.world.seed, ...script.lines.map(({ text }) => text)].join('\n');
      const done = known.get(key) ?? engine.carryOut(script);
      known.set(key, done);
      return done;
    },
  };
}

/** The version and the part that a link names. */
function locate({ lesson, version, part: named }: Task, course: Course) {
  const rubric = course.versionsOf(lesson).find((each) => each.version === version);
  const part = rubric?.parts.find(
    ({ steps }, i) => named === i + 1 || steps.some(({ name }) => name === named),
  );
  return { rubric, part };
}

/** The same for a task in all versions, whether the link has its name or its position. */
const nameOf = (task: Task, course: Course): string =>
  `${task.lesson}.${locate(task, course).part?.steps.findLast(({ goal }) => goal)?.name ?? task.part}`;

/** What most links name; of several, the first. */
function usualTask(pasted: readonly Pasted[], course: Course): string | null {
  const names = pasted.flatMap(({ task }) => (task ? [nameOf(task, course)] : []));
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts].toSorted(([, a], [, b]) => b - a)[0]?.[0] ?? null;
}

interface Submission {
  readonly row: number;
  readonly run: SharedRun;
  readonly task: Task | null;
  readonly earlier: Earlier[];
  readonly isUsual: boolean;
}

async function judgeRun({ row, run, task, earlier, isUsual }: Submission, course: Course): Promise<Verdict> {
  if (!task) return { kind: 'noLesson' };
  const { lesson: name, version } = task;
  const { rubric, part } = locate(task, course);
  if (!rubric && course.versionsOf(name).length > 0) return { kind: 'unknownVersion', lesson: name, version };
  if (!rubric || !part) return { kind: 'unknownLesson', lesson: name, part: task.part };
  if (run.at > LONGEST_US) return { kind: 'tooLong', at: run.at };
  try {
    const step = typeof task.part === 'string' ? task.part : null;
    const { goal, own, remarks } = await play(part, step, run, course.engine);
    const others = duplicateRemarks(run, own, earlier, part);
    earlier.push({ row, run, own });
    const { numbers } = course;
    const isOnList = !numbers || (run.seed >= numbers.first && run.seed <= numbers.last);
    return {
      kind: 'judged',
      lesson: name,
      version,
      part: rubric.parts.indexOf(part) + 1,
      seed: run.seed,
      reached: { reached: true, missed: false, unknown: null, none: null }[goal],
      goal,
      predictions: predictionsIn(rubric, task),
      actions: own.length,
      remarks: [
        ...(isUsual ? [] : [{ kind: 'otherTask' } as const]),
        ...remarks,
        ...(isOnList ? [] : [{ kind: 'notOnList' } as const]),
        ...others,
      ],
    };
  } catch {
    return { kind: 'broken' };
  }
}

function predictionsIn(rubric: Rubric, { said }: Task): Judged['predictions'] {
  const questions = stepsIn(rubric).flatMap(({ answers }) => (answers ? [answers] : []));
  return questions.map((answers, i) => {
    const answer = answers.find(
      ([name], position) => said[i] === position || (name !== null && said.includes(name)),
    );
    return answer ? (answer[1] ? 'right' : 'wrong') : 'none';
  });
}

/**
 * Time stands still until a student does something, so first actions come at the same instant. Later ones do so only in a copy.
 */
function duplicateRemarks(
  run: SharedRun,
  own: readonly TimedAction[],
  earlier: readonly Earlier[],
  { world }: RubricPart,
): readonly Remark[] {
  const actions = JSON.stringify(own);
  const isSignificant = new Set(own.map(({ at }) => at)).size > 1;
  const copied = earlier.find(
    (other) =>
      own.length > 0 &&
      JSON.stringify(other.own) === actions &&
      (isSignificant || (other.run.seed === run.seed && other.run.at === run.at)),
  );
  if (copied) return [{ kind: 'copied', row: copied.row }];
  const isNumber = !world.some((line) => new RegExp(`\\bseed=${run.seed}\\b`).test(line));
  const same = isNumber ? earlier.find((other) => other.run.seed === run.seed) : undefined;
  return same ? [{ kind: 'sameSeed', row: same.row }] : [];
}
