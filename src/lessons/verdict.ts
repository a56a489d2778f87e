// Judges what a class has handed in: replays each run, and compares it with the lesson and with the runs before it. The page and the
// command line call the same function. Boundary: verdicts are data; src/i18n has the words.
import { readLink } from '../runs/share/codec';
import { isSameWorld } from '../runs/share/address';
import type { ShareRefusal } from '../runs/share/refusal';
import { isRefusal } from '../runs/share/refusal';
import { RULES, isSameRun } from '../runs/share/rules';
import type { SharedRun } from '../runs/share/run';
import type { TimedAction } from '../engine/record';
import { isMistake } from '../runs/transcript';
import type { Triple } from '../runs/transcript';
import type { Task } from './handedIn';
import type { Lesson, Part } from './lesson';
import type { Pasted } from './pasted';
import type { Engine } from './replay';
import { scriptOf } from './script';

export type Verdict =
  /** The link cannot be read: it was cut short, or changed. */
  | { readonly kind: 'refused'; readonly refusal: ShareRefusal }
  /** A shared run that was not handed in from a lesson. */
  | { readonly kind: 'noLesson' }
  /** None of the lessons that count here. */
  | { readonly kind: 'unknownLesson'; readonly lesson: string; readonly part: number }
  /** Longer than an hour of virtual time. */
  | { readonly kind: 'tooLong'; readonly at: number }
  /** The engine cannot replay it. */
  | { readonly kind: 'broken' }
  | Judged;

export interface Judged {
  readonly kind: 'judged';
  readonly lesson: string;
  readonly part: number;
  readonly seed: number;
  /** Whether the goal is reached at the end of the run. Null: the part has no task. */
  readonly reached: boolean | null;
  readonly predictions: readonly ('right' | 'wrong' | 'none')[];
  /** How many actions the student has carried out. */
  readonly actions: number;
  readonly remarks: readonly Remark[];
}

export type Remark =
  /** The run does not begin as the part does: another world, or its own actions are missing. */
  | { readonly kind: 'otherWorld' | 'otherBeginning' }
  /** The run comes to another hash than it says, under the same rules or under those of another release. */
  | { readonly kind: 'otherHash' | 'otherRules' }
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
  readonly lessonNamed: (name: string) => Lesson | null;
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
  const usual = usualTask(pasted);
  const engine = memoized(course.engine);
  const earlier: Earlier[] = [];
  for (const [i, { line, beside, task, link }] of pasted.entries()) {
    const row = i + 1;
    const run = await readLink(link);
    const verdict = isRefusal(run)
      ? ({ kind: 'refused', refusal: run } as const)
      : await judgeRun(
          { row, run, task, earlier, isUsual: task !== null && nameOf(task) === usual },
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

const nameOf = ({ lesson, part }: Task): string => `${lesson}.${part}`;

/** What most links name; of several, the first. */
function usualTask(pasted: readonly Pasted[]): string | null {
  const names = pasted.flatMap(({ task }) => (task ? [nameOf(task)] : []));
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
  const { lesson: name, part: number } = task;
  const lesson = course.lessonNamed(name);
  const part = lesson?.parts[number - 1];
  if (!lesson || !part) return { kind: 'unknownLesson', lesson: name, part: number };
  if (run.at > LONGEST_US) return { kind: 'tooLong', at: run.at };
  try {
    const played = await play(part, run, course.engine);
    const { own, remarks } = played;
    const others = duplicateRemarks(run, own, earlier, part);
    earlier.push({ row, run, own });
    const { numbers } = course;
    const isOnList = !numbers || (run.seed >= numbers.first && run.seed <= numbers.last);
    return {
      kind: 'judged',
      lesson: name,
      part: number,
      seed: run.seed,
      reached: played.reached,
      predictions: predictionsIn(lesson, task),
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

interface Played {
  readonly reached: boolean | null;
  readonly own: readonly TimedAction[];
  readonly remarks: readonly Remark[];
}

async function play(part: Part, run: SharedRun, engine: Engine): Promise<Played> {
  const { end, task } = await beginningOf(part, run, engine);
  const done = run.timeline.filter(({ at }) => at <= run.at);
  const isWorld = isSameWorld(onlyConfig(run), onlyConfig(end));
  const common = end.timeline.findIndex((action, i) => !isSameAction(action, done[i]));
  const begins = common < 0;
  const { hash, holds } = await engine.replay(run, task?.goal.map(({ fact }) => fact) ?? []);
  const isSame = run.hash !== null && isSameRun(hash, run.hash);
  return {
    reached: task && isWorld && begins && holds.every(Boolean),
    own: done.slice(begins ? end.timeline.length : common),
    remarks: [
      ...(isWorld ? [] : [{ kind: 'otherWorld' } as const]),
      ...(begins ? [] : [{ kind: 'otherBeginning' } as const]),
      ...(isSame ? [] : [{ kind: run.rules === RULES ? 'otherHash' : 'otherRules' } as const]),
    ],
  };
}

const onlyConfig = ({ config }: Pick<Triple, 'config'>) => ({
  config,
  seed: 0,
  preset: null,
  timeline: [],
  from: 0,
});

const isSameAction = (a: TimedAction, b: TimedAction | undefined): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

/** The state in which the task begins. Of several tasks in a part, it is the last one whose beginning the run has. */
async function beginningOf(part: Part, run: SharedRun, engine: Engine) {
  const tasks = part.steps.flatMap(({ challenge }, i) =>
    challenge ? [{ task: challenge, steps: i + 1 }] : [],
  );
  const all = tasks.length > 0 ? tasks.toReversed() : [{ task: null, steps: 0 }];
  const ends = [];
  for (const { task, steps } of all) {
    const script = scriptOf(part, { steps, seed: run.seed });
    if (isMistake(script)) throw new Error(script.message);
    const done = await engine.carryOut(script);
    if ('mistake' in done) throw new Error(done.mistake.message);
    const end = done.triple;
    if (end.timeline.every((action, i) => isSameAction(action, run.timeline[i]))) return { end, task };
    ends.push({ end, task });
  }
  return ends.at(-1) as (typeof ends)[number]; // the shortest beginning
}

function predictionsIn({ parts }: Lesson, { said }: Task): Judged['predictions'] {
  const questions = parts.flatMap(({ steps }) => steps.flatMap(({ question }) => question ?? []));
  return questions.map(({ answers }, i) => {
    const answer = answers[said[i] ?? -1];
    return answer ? (answer.isRight ? 'right' : 'wrong') : 'none';
  });
}

/**
 * Time stands still until a student does something, so first actions come at the same instant. Later ones do so only in a copy.
 */
function duplicateRemarks(
  run: SharedRun,
  own: readonly TimedAction[],
  earlier: readonly Earlier[],
  { world }: Part,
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
  const isNumber = !world.lines.some((line) => new RegExp(`\\bseed=${run.seed}\\b`).test(line));
  const same = isNumber ? earlier.find((other) => other.run.seed === run.seed) : undefined;
  return same ? [{ kind: 'sameSeed', row: same.row }] : [];
}
