// Whether a handed-in run reaches the goal of its task. A run that comes to its hash is the student's own, and gets its mark.
// Any other is only similar to it, so missing the goal there proves nothing. Source: docs/lessons.md.
import type { Fact, Instant } from '../../engine/index.ts';
import type { Action, TimedAction } from '../../engine/record.ts';
import { UNSERVED_BY_MASTERS } from '../../engine/survey/facts.ts';
import { isSameWorld } from '../../runs/urls/address.ts';
import { RULES, SERVICE_BY_CLIENTS_SINCE, isSameRun } from '../../runs/share/rules.ts';
import type { SharedRun } from '../../runs/share/run.ts';
import { isMistake, parseTranscript } from '../../runs/transcript/index.ts';
import type { Triple } from '../../runs/transcript/index.ts';
import { FIRST_SHELL_RULES, migrateLine } from '../../runs/transcript/oldLines.ts';
import { parseFact } from '../format/facts.ts';
import type { Engine } from '../play/replay.ts';
import type { RubricPart } from '../rubric.ts';
import type { GoalResult } from './marks.ts';

/**
 * Replays a handed-in run, and says whether it reaches its goal. `step` is the name of the task's step, if
 * the link has it.
 */
export async function play(
  part: RubricPart,
  step: string | null,
  run: SharedRun,
  engine: Engine,
): Promise<GoalResult> {
  const done = run.timeline.filter(({ at }) => at <= run.at);
  const tasks = await tasksIn(part, step, run, engine);
  const allFacts = tasks.flatMap(({ facts }) => facts);
  const replayed = await engine.replay(run, allFacts);
  const isSame = run.hash !== null && isSameRun(replayed.hash, run.hash);
  // A lesson waits for events, so under other rules its own actions come at other instants.
  const { start, facts } = tasks.reduce((before, task) =>
    firstOther(task.start, done, isSame) < 0 ? task : before,
  );
  const other = firstOther(start, done, isSame);
  const own = done.slice(other < 0 ? start.timeline.length : other);
  const isWorld = isSameWorld(onlyConfig(run), onlyConfig(start));
  const holds =
    other < 0 && firstOther(start, done, true) >= 0
      ? (await engine.replay(rebased(run, start, own), facts)).holds
      : facts.map((fact) => replayed.holds[allFacts.indexOf(fact)]);
  const missing = facts.filter((_, i) => !holds[i]);
  const isRedefined = (fact: Fact): boolean =>
    run.rules < SERVICE_BY_CLIENTS_SINCE && fact.kind === 'count' && redefined.has(fact.count);
  const hangsOnMeaning = facts.some(isRedefined) && missing.every(isRedefined);

  function goal(): GoalResult['goal'] {
    if (facts.length === 0) return 'none';
    if (!isWorld) return 'missed';
    if (other >= 0) return isSame || run.rules === RULES ? 'missed' : 'unknown';
    if (missing.length === 0) return 'reached';
    return own.length > 0 && (!isSame || hangsOnMeaning) ? 'unknown' : 'missed';
  }
  const kinds = [
    !isWorld && 'otherWorld',
    other >= 0 && 'otherBeginning',
    !isSame && (run.rules === RULES ? 'otherHash' : 'otherRules'),
    hangsOnMeaning && 'otherMeaning',
  ] as const;
  return { goal: goal(), own, remarks: kinds.flatMap((kind) => (kind ? [{ kind }] : [])) };
}

/**
 * The quantities in goals that can no longer be computed as they were before `SERVICE_BY_CLIENTS_SINCE`.
 * `unserved` still can.
 */
const redefined: ReadonlySet<string> = new Set(['outage', 'at-risk']);

const asMeantBy = ({ rules }: SharedRun, fact: Fact): Fact =>
  rules < SERVICE_BY_CLIENTS_SINCE && fact.kind === 'count' && fact.count === 'unserved'
    ? { ...fact, count: UNSERVED_BY_MASTERS }
    : fact;

interface GoalStart {
  /** The run in which the task begins, under today's rules. */
  readonly start: Triple;
  readonly facts: readonly Fact[];
}

/** The tasks that the link may mean. A part without any counts as one without facts. */
async function tasksIn(
  { world, steps }: RubricPart,
  step: string | null,
  run: SharedRun,
  engine: Engine,
): Promise<readonly GoalStart[]> {
  const ends = steps.flatMap(({ name, goal }, i) =>
    goal && (step === null || step === name) ? [i + 1] : [],
  );
  const tasks: GoalStart[] = [];
  for (const end of ends.length > 0 ? ends : [0]) {
    const script = parseTranscript(
      [...world, ...steps.slice(0, end).flatMap(({ does }) => does ?? [])].join('\n'),
    );
    if (isMistake(script)) throw new Error(script.message);
    const done = await engine.carryOut({ ...script, world: { config: script.world.config, seed: run.seed } });
    if ('mistake' in done) throw new Error(done.mistake.message);
    const facts = (steps[end - 1]?.goal ?? []).map((text) => asMeantBy(run, parseFact(text)));
    tasks.push({ start: done.triple, facts });
  }
  return tasks;
}

/** An action as a text that is the same whether or not its line was migrated when the run was read. */
const comparable = (action: Action | undefined): string =>
  JSON.stringify(
    action?.type === 'type' ? { ...action, line: migrateLine(FIRST_SHELL_RULES, action.line) } : action,
  );

/** The index of the first action of the lesson that the run does not have, or -1. */
const firstOther = ({ timeline }: Triple, done: readonly TimedAction[], timesCount: boolean): number =>
  timeline.findIndex(
    ({ at, action }, i) =>
      comparable(action) !== comparable(done[i]?.action) || (timesCount && at !== done[i]?.at),
  );

/**
 * Moves the student's actions in time, so that they follow today's beginning of the task with the same delay
 * as before.
 */
function rebased(run: SharedRun, { timeline }: Triple, own: readonly TimedAction[]): SharedRun {
  const shift = (timeline.at(-1)?.at ?? 0) - (run.timeline[timeline.length - 1]?.at ?? 0);
  const moved = own.map(({ at, action }) => ({ at: (at + shift) as Instant, action }));
  return { ...run, timeline: [...timeline, ...moved], at: run.at + shift };
}

const onlyConfig = ({ config }: Pick<Triple, 'config'>) => ({
  config,
  seed: 0,
  preset: null,
  timeline: [],
  from: 0,
});
