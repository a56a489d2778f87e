// Judges what a class has handed in: replays each run, and compares it with the lesson and with the runs before it. The page and the
// command line call the same function. Boundary: verdicts are data; src/i18n has the words.
import { countEach } from '../../runs/lists.ts';
import { readLink } from '../../runs/share/readLink.ts';
import { isRefusal } from '../../runs/share/refusal.ts';
import type { SharedRun } from '../../runs/share/run.ts';
import { likenessOf } from './classmates.ts';
import type { Author, SubmittedRun } from './classmates.ts';
import { fingerprintOf } from './fingerprint.ts';
import { play } from './goal.ts';
import { OWN } from './handedIn.ts';
import type { Task } from './handedIn.ts';
import type { Lesson } from '../lesson.ts';
import { markLevel } from './level.ts';
import type { GoalResult, Remark, WorkVerdict } from './marks.ts';
import type { PastedLink } from './pasted.ts';
import type { Engine } from '../play/replay.ts';
import { isGivenOut } from './roster.ts';
import type { Roster } from './roster.ts';
import { hasFixedSeed, partFor, rubricOf, stepsIn } from '../rubric.ts';
import type { Rubric, RubricPart } from '../rubric.ts';

export interface Row extends Pick<PastedLink, 'line' | 'beside' | 'near' | 'link'>, Author {
  /** The row number, from 1. */
  readonly row: number;
  readonly verdict: WorkVerdict;
}

export interface Course extends Roster {
  readonly engine: Engine;
  readonly versionsOf: (lesson: string) => readonly Rubric[];
  /** The teacher's own lessons. */
  readonly own?: readonly Lesson[];
}

export const MAX_WORK_US = 3_600_000_000;

/** Replays and judges each pasted link, and yields its row as soon as it is done. */
export async function* judge(pasted: readonly PastedLink[], course: Course): AsyncGenerator<Row> {
  const isUsual = usualIn(pasted, course);
  const engine = memoized(course.engine);
  const earlier: SubmittedRun[] = [];
  for (const [i, { line, beside, near, task, link }] of pasted.entries()) {
    const run = await readLink(link);
    const number = task && numberOf(task, isRefusal(run) ? null : run, course);
    const author = {
      row: i + 1,
      line,
      beside,
      ...(near && { near }),
      number,
      ...(task?.by && { by: task.by }),
    };
    const verdict = isRefusal(run)
      ? ({ kind: 'refused', refusal: run } as const)
      : await judgeRun({ author, run, task, earlier, isUsual }, { ...course, engine });
    yield checkNumber({ ...author, link, verdict }, course);
  }
}

/** Adds a remark if the row's number was not given out. This needs no replay. */
export function checkNumber(row: Row, roster: Roster): Row {
  const { verdict } = row;
  if (verdict.kind !== 'judged' || isGivenOut(row.number, roster)) return row;
  const kind = row.number === null && (row.by || isGivenOut(verdict.seed, roster)) ? 'noNumber' : 'notOnList';
  return { ...row, verdict: { ...verdict, remarks: [...verdict.remarks, { kind }] } };
}

/**
 * Returns the student's number in a link, or null. In an older link it is the seed, unless that is the
 * lesson's own, which every student without a number has.
 */
function numberOf(task: Task, run: SharedRun | null, course: Course): number | null {
  if (task.by !== undefined || !run) return task.number ?? null;
  const { part } = locate(task, course);
  return part && !part.world.some((line) => new RegExp(`\\bseed=${run.seed}\\b`).test(line))
    ? run.seed
    : null;
}

/**
 * Wraps an engine so that it caches the results of transcripts and boxes. Many runs of a class begin in the same way.
 */
function memoized(engine: Engine): Engine {
  const known = new Map<string, ReturnType<Engine['carryOut']>>();
  const counted = new Map<string, ReturnType<Engine['countOrders']>>();
  return {
    ...engine,
    countOrders(trial) {
      const key = JSON.stringify(trial);
      const result = counted.get(key) ?? engine.countOrders(trial);
      counted.set(key, result);
      return result;
    },
    carryOut(script) {
      const key = [script.world.seed, ...script.lines.map(({ text }) => text)].join('\n');
      const done = known.get(key) ?? engine.carryOut(script);
      known.set(key, done);
      return done;
    },
  };
}

/** The version and the part that a link names; or why there is none. */
function locate(
  task: Task,
  course: Course,
): LocatedRubric | { readonly part?: never; readonly verdict: WorkVerdict } {
  const { lesson, version, part: named } = task;
  const own = lesson === OWN ? (course.own ?? []) : [];
  const versions =
    own.length > 0
      ? own.map((each) => ({ rubric: rubricOf(each), fingerprint: fingerprintOf(each) }))
      : course.versionsOf(lesson).map((rubric) => ({ rubric, fingerprint: undefined }));
  const sameVersion = versions.filter(({ rubric }) => rubric.version === version);
  if (versions.length > 0 && sameVersion.length === 0)
    return { verdict: { kind: 'unknownVersion', lesson, version } };
  const fitting = sameVersion.filter(({ fingerprint }) => (task.fingerprint ?? fingerprint) === fingerprint);
  if (versions.length > 0 && new Set(fitting.map(({ fingerprint }) => fingerprint)).size !== 1)
    return { verdict: { kind: 'otherLesson' } };
  const [found] = fitting;
  const part = found?.rubric.parts.find(
    ({ steps }, i) => named === i + 1 || steps.some(({ name }) => name === named),
  );
  return found && part ? { ...found, part } : { verdict: { kind: 'unknownLesson', lesson, part: named } };
}

interface LocatedRubric {
  readonly rubric: Rubric;
  readonly fingerprint: string | undefined;
  readonly part: RubricPart;
}

/** Returns the name that occurs most often; the first one in a tie. */
function mostFrequent(names: readonly string[]): string | undefined {
  return [...countEach(names)].toSorted(([, a], [, b]) => b - a)[0]?.[0];
}

/**
 * Returns a test of whether a link names the lesson that most links name, and their task if it has one. A
 * task is the same in all versions.
 */
function usualIn(pasted: readonly PastedLink[], course: Course): (task: Task) => boolean {
  const lessonOf = (task: Task): string => {
    const located = locate(task, course);
    return `${task.lesson} ${located.part ? located.fingerprint : task.fingerprint}`;
  };
  const nameOf = (task: Task) =>
    `${locate(task, course).part?.steps.findLast(({ goal }) => goal)?.name ?? task.part}`;
  const tasks = pasted.flatMap(({ task }) => task ?? []);
  const lesson = mostFrequent(tasks.map(lessonOf));
  const name = mostFrequent(tasks.filter((task) => !task.leftAt && lessonOf(task) === lesson).map(nameOf));
  return (task) => lessonOf(task) === lesson && (task.leftAt !== undefined || nameOf(task) === name);
}

interface Submission {
  readonly author: Author & { readonly row: number };
  readonly run: SharedRun;
  readonly task: Task | null;
  readonly earlier: SubmittedRun[];
  readonly isUsual: (task: Task) => boolean;
}

async function judgeRun(
  { author, run, task, earlier, isUsual }: Submission,
  course: Course,
): Promise<WorkVerdict> {
  if (!task) return { kind: 'noLesson' };
  const located = locate(task, course);
  if (!located.part) return located.verdict;
  const { rubric, fingerprint, part } = located;
  if (task.leftAt === undefined && run.at > MAX_WORK_US) return { kind: 'tooLong', at: run.at };
  const played = await playTask(task, located, run, course.engine).catch(() => null);
  if (!played) return { kind: 'broken' };
  const { goal, own, remarks } = played;
  const isForeign = remarks.some(({ kind }) => kind === 'otherWorld' || kind === 'otherBeginning');
  if (task.lesson === OWN && task.fingerprint === undefined && isForeign) return { kind: 'otherLesson' };
  // Under a fixed seed, the same moves make the same run, so they prove nothing.
  const work = {
    ...author,
    lesson: task.lesson,
    seed: run.seed,
    at: run.at,
    own: hasFixedSeed(part) ? [] : own,
  };
  const likeness = likenessOf(work, earlier);
  earlier.push(work);
  const chosen = chosenIn(rubric, task);
  return {
    kind: 'judged',
    lesson: task.lesson,
    version: task.version,
    ...(fingerprint && { fingerprint }),
    part: rubric.parts.indexOf(part) + 1,
    seed: run.seed,
    reached: { reached: true, missed: false, unknown: null, none: null }[goal],
    goal,
    predictions: chosen.map((answer) => (answer ? (answer.isRight ? 'right' : 'wrong') : 'none')),
    answers: chosen.map((answer) => answer?.position ?? null),
    solutionSeen: task.hasSeen ?? false,
    actions: own.length,
    remarks: [
      ...(isUsual(task) ? [] : [{ kind: 'otherTask' } as const]),
      ...remarks,
      ...notesOf(
        task,
        numberOfRun(task, part, run),
        stepsIn(rubric).length,
        goal === 'none' && !chosen.includes(null),
      ),
      ...(task.leftAt === undefined ? levelsLeftAfter(rubric, part) : []),
      ...likeness,
    ],
  };
}

/** Returns a remark if this part has a level, and a later part has another. */
function levelsLeftAfter(rubric: Rubric, part: RubricPart): readonly Remark[] {
  const steps = stepsIn(rubric);
  const step = steps.findIndex((each) => each.faults && part.steps.includes(each)) + 1;
  const hasMore = step > 0 && steps.slice(step).some(({ faults }) => faults);
  return hasMore ? [{ kind: 'unfinished', step, steps: steps.length }] : [];
}

/**
 * Returns the student number under which a task was done, which is the run's seed. A puzzle has a fixed seed,
 * so there it is the link's number.
 */
const numberOfRun = ({ number }: Task, part: RubricPart, { seed }: SharedRun): number =>
  hasFixedSeed(part) ? (number ?? seed) : seed;

/**
 * Replays a task's run, and judges its goal. Work that was handed in from another step has the lesson's own
 * run, which is not replayed.
 */
async function playTask(
  task: Task,
  { rubric, part }: LocatedRubric,
  run: SharedRun,
  engine: Engine,
): Promise<GoalResult> {
  if (task.leftAt !== undefined)
    return { goal: stepsIn(rubric).some(({ goal }) => goal) ? 'missed' : 'none', own: [], remarks: [] };
  const own = partFor(rubric, part, numberOfRun(task, part, run));
  const step = typeof task.part === 'string' ? task.part : null;
  return (await markLevel(own, run, engine)) ?? play(own, step, run, engine);
}

/**
 * Returns the remarks that follow from a link's own fields, such as unfinished work or a solution that was
 * seen. `doneAs` is the student number of the run.
 */
function notesOf(task: Task, doneAs: number, steps: number, isComplete: boolean): readonly Remark[] {
  const { leftAt, number, formerNumber } = task;
  const notes: readonly (Remark | false)[] = [
    leftAt !== undefined && !isComplete && { kind: 'unfinished', step: leftAt, steps },
    task.hasSeen === true && { kind: 'solutionSeen' },
    leftAt === undefined && number !== undefined && number !== doneAs && { kind: 'otherSeed' },
    formerNumber !== undefined && { kind: 'formerNumber', number: formerNumber },
    task.isAnew === true && { kind: 'anew' },
  ];
  return notes.filter((note) => note !== false);
}

function chosenIn(rubric: Rubric, { said }: Task) {
  const questions = stepsIn(rubric).flatMap(({ answers }) => (answers ? [answers] : []));
  return questions.map((answers, i) => {
    const position = answers.findIndex(
      ([name], at) => said[i] === at || (name !== null && said.includes(name)),
    );
    return position < 0 ? null : { position, isRight: answers[position]?.[1] === true };
  });
}
