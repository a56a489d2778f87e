// Computes the instants at which a lesson's steps begin and end. The transcript of each part is run once in a
// separate worker, and the result is cached. The build has already done that for the tour.
import type { Config } from '../../../engine/config.ts';
import { beginnings } from '../../play/beginnings.ts';
import type { ScriptExtent } from '../../play/script.ts';
import type { Part } from '../../lesson.ts';
import { preparedTour } from '../../preparedTour.ts';
import type { PartRun } from '../../preparedTour.ts';
import { isMistake } from '../../../runs/transcript/index.ts';
import type { Mistake, Script } from '../../../runs/transcript/index.ts';
import { lazyImport, reportLoadFailure } from '../../../web/store/index.ts';
import type { LessonPlace, Opening } from '../../../web/store/index.ts';
import { withTranscriptDefaults, findPresetWithSameServers } from '../../../web/panels/share/matchPreset.ts';
import type { TranscriptResult } from '../../../worker/protocol.ts';
import { lessonTools, waitForLessonTools } from '../lazyLessonTools.tsx';
import type { LocatedStep } from './lessons.ts';

const transcriptCache = new Map<string, Promise<TranscriptResult>>();

/**
 * The interned configurations. Parts with the same world share one object, so that going from one to the
 * other is only a jump in time.
 */
const internedConfigs = new Map<string, Config>();

function internConfig(written: Config): Config {
  const config = withTranscriptDefaults(written);
  const key = JSON.stringify(config);
  const cached = internedConfigs.get(key) ?? config;
  internedConfigs.set(key, cached);
  return cached;
}

const withInternedConfig = <Run extends Pick<PartRun, 'triple'>>(run: Run): Run => ({
  ...run,
  triple: { ...run.triple, config: internConfig(run.triple.config) },
});

/** Returns the run of a whole part of the tour, if the build has prepared it. */
function preparedRunOf(part: Part): PartRun | undefined {
  const lesson = Object.values(preparedTour?.lessons ?? {}).find(({ parts }) => parts.includes(part));
  const run = lesson && preparedTour?.runs[lesson.parts.indexOf(part)];
  return run && withInternedConfig(run);
}

/**
 * Runs a transcript, or returns its cached result. The key is the seed and the lines, because a lesson and
 * its translation are the same run.
 */
function runTranscriptCached(script: Script): Promise<TranscriptResult> {
  const key = [script.world.seed, ...script.lines.map(({ text }) => text)].join('\n');
  const cached = transcriptCache.get(key);
  if (cached) return cached;
  const result = lazyImport(async () => {
    const outcome = await lessonTools().runTranscriptInBackground(script);
    return 'mistake' in outcome ? outcome : withInternedConfig(outcome);
  }, reportLoadFailure);
  transcriptCache.set(key, result);
  return result;
}

async function runPart(part: Part, upto: ScriptExtent): Promise<PartRun | Mistake> {
  const { scriptOf, lineOf, restsOf } = await waitForLessonTools();
  const script = scriptOf(part, upto);
  if (isMistake(script)) return script;
  const outcome = await runTranscriptCached(script);
  if (!('mistake' in outcome)) return { ...outcome, rests: restsOf(part, script, outcome) };
  return { ...outcome.mistake, line: lineOf(part, upto, outcome.mistake.line) };
}

/** A run at one instant, without any later actions. */
export type LessonMoment = Pick<Opening, 'config' | 'seed' | 'timeline' | 'from' | 'preset'>;

/** Returns the run as it is after the first `lines` lines of its transcript. */
function momentAfter({ triple, instants, acted }: PartRun, lines: number): LessonMoment {
  const last = Math.min(lines, instants.length) - 1;
  const { config, seed, timeline } = triple;
  return {
    config,
    seed,
    timeline: timeline.slice(0, acted[last] ?? 0),
    from: instants[last] ?? 0,
    preset: findPresetWithSameServers(config),
  };
}

/**
 * Whether `actions` begins with all actions of the given `LessonMoment`. It may not, if the user has rewound
 * the run and acted differently.
 */
export const containsActionsOf = ({ timeline }: LessonMoment, actions: LessonMoment['timeline']): boolean =>
  timeline.every(
    (each, i) =>
      each.at === actions[i]?.at && JSON.stringify(each.action) === JSON.stringify(actions[i].action),
  );

export interface LessonTimeRange {
  readonly begin: LessonMoment;
  readonly end: LessonMoment;
  /** The notes that the lesson waited for in this range, and that never came. */
  readonly missed: PartRun['missed'];
}

export interface StepTimeRange extends LessonTimeRange {
  /**
   * The instants (µs) at which the run is shown paused before and after the step's event. They are those of
   * `begin` and `end`, or a little later if a success such as a promotion has only just happened, so that the
   * other nodes have heard of it.
   */
  readonly rests: { readonly begin: number; readonly end: number };
}

const seedOf = ({ seed }: Pick<LessonPlace, 'seed'>): Pick<ScriptExtent, 'seed'> =>
  seed === null ? {} : { seed };

/** Returns the time range of a step's own event, which its main button plays. */
export async function stepTimeRange(
  { part, index }: Pick<LocatedStep, 'part' | 'index'>,
  place: Pick<LessonPlace, 'seed'>,
): Promise<StepTimeRange | Mistake> {
  const prepared = place.seed === null ? preparedRunOf(part) : undefined;
  const played = prepared ?? (await runPart(part, { steps: part.steps.length, ...seedOf(place) }));
  if (isMistake(played)) return played;
  const [from = 0, to = from] = beginnings(part).slice(index);
  const missed = played.missed.filter(({ line }) => line > from && line <= to);
  const end = momentAfter(played, to);
  // A task begins at the exact end of its set-up, since handed-in runs are compared with that.
  const [before = 0, after = before] = played.rests.slice(index);
  const rests = { begin: before, end: part.steps[index]?.challenge ? end.from : after };
  return { begin: momentAfter(played, from), end, missed, rests };
}

/** Returns the time range of the last of these puzzle moves, played after the others. */
export async function lastMoveTimeRange(
  { part, index }: LocatedStep,
  moves: readonly number[],
): Promise<LessonTimeRange | Mistake> {
  const played = await runPart(part, { steps: index + 1, moves });
  if (isMistake(played)) return played;
  const before = lessonTools().lengthOf(part, { steps: index + 1, moves: moves.slice(0, -1) });
  return { begin: momentAfter(played, before), end: momentAfter(played, Infinity), missed: [] };
}

interface SolutionRange extends LessonTimeRange {
  /** The virtual time that each line of the solution takes, in µs. */
  readonly lengths: readonly number[];
  /** The names of all processes after the solution. */
  readonly processes: readonly string[];
}

/** Returns the time range of a task's solution, with the duration of each of its lines. */
export async function solutionTimeRange(
  { part, index }: LocatedStep,
  place: Pick<LessonPlace, 'seed'>,
): Promise<SolutionRange | Mistake> {
  const played = await runPart(part, { steps: index + 1, solved: true, ...seedOf(place) });
  if (isMistake(played)) return played;
  const first = beginnings(part)[index + 1] ?? 0;
  const begin = momentAfter(played, first);
  const end = momentAfter(played, Infinity);
  const { missed, processes, instants } = played;
  return { begin, end, missed, processes, lengths: lessonTools().lengthsFrom(instants, first) };
}
