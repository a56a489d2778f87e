// Runs a part of a lesson, and takes a snapshot at the end of each step.
// Boundary: independent of the language. stepPicture.ts draws a snapshot.
import type { Instant } from '../../engine/index.ts';
import { carryOut } from '../../figures/picture/work.ts';
import { watch } from '../../figures/picture/watch.ts';
import type { Moment as Seen } from '../../figures/picture/watch.ts';
import type { Part } from '../lesson.ts';
import { beginnings } from '../play/beginnings.ts';
import { scriptOf } from '../play/script.ts';
import { lengthsFrom, movesOf } from '../play/solution.ts';
import type { Move } from '../play/solution.ts';
import { stepViewOf } from '../stepView.ts';
import { toBytes } from '../../runs/transcript/bytes.ts';
import { describeMistake, isMistake, runTranscript } from '../../runs/transcript/index.ts';
import type { FinishedTranscript, Mistake, Triple } from '../../runs/transcript/index.ts';
import { dataWantedBy } from './stepPicture.ts';
import type { ShownMoment } from './stepPicture.ts';

export interface StepSnapshot extends ShownMoment {
  /** The run up to the end of the step: its config, seed and timeline. */
  readonly triple: Triple;
  /** The instant at which the step began. */
  readonly from: Instant;
  /** The key that the step follows. */
  readonly follows: string | null;
  /** The moves that solve the step's challenge. */
  readonly moves: readonly Move[];
}

/** Returns a snapshot of a part's world before its first step, in that step's view. */
export function takeOpeningSnapshot(part: Part): StepSnapshot {
  const steps = part.steps.slice(0, 1).map((step) => ({ ...step, does: null, challenge: null }));
  const [snapshot] = takeStepSnapshots({ ...part, steps });
  if (!snapshot) throw new Error('a part has no step');
  return snapshot;
}

/** Runs a part of a lesson, and returns a snapshot of the end of each step. */
export function takeStepSnapshots(part: Part): readonly StepSnapshot[] {
  // The solution of the last step comes after all steps, so one run serves both.
  const whole = runSolved(part, part.steps.length);
  const solvedRunOf = (count: number) => (count === part.steps.length ? whole : runSolved(part, count));
  const { triple, instants, acted } = whole;
  const steps = beginnings(part).map((lines) => ({
    end: instants[lines - 1] ?? triple.end,
    timeline: triple.timeline.slice(0, acted[lines - 1]),
  }));
  const first = part.steps.findIndex(({ follows }) => follows !== undefined);
  const key = part.steps[first]?.follows ?? null;
  const watcher = watch(triple, key === null ? null : toBytes(key));
  function* takeSnapshots() {
    const moments: StepSnapshot[] = [];
    for (const [i, step] of steps.slice(1).entries()) {
      const observation = yield* watcher.momentAt(step.end, step.timeline);
      const view = stepViewOf(part.steps[i], triple.config);
      const seen = i < first ? { ...observation, keyView: null } : observation;
      moments.push({
        ...seen,
        data: yield* watcher.dataWith(dataWantedBy(view, seen)),
        view,
        hasMesh: part.steps[i]?.hasMesh === true,
        hidesStory: part.steps.some(({ hidesStory }) => hidesStory),
        follows: i < first ? null : key,
        triple: { ...triple, ...step },
        from: steps[i]?.end ?? step.end,
        moves: part.steps[i]?.challenge ? solutionMovesAt(part, i, solvedRunOf(i + 1), observation) : [],
      });
    }
    return moments;
  }
  return carryOut(takeSnapshots());
}

/** Runs the first steps of a part, and then the solution of the last of them, if it has one. */
const runSolved = (part: Part, steps: number): FinishedTranscript =>
  validate(runTranscript(validate(scriptOf(part, { steps, solved: true }))));

function solutionMovesAt(
  part: Part,
  index: number,
  { instants }: FinishedTranscript,
  { nodes }: Seen,
): readonly Move[] {
  const step = part.steps[index];
  if (!step) return [];
  return movesOf(part, step, lengthsFrom(instants, beginnings(part)[index + 1] ?? 0), nodes);
}

function validate<T extends object>(result: T | Mistake): T {
  if (isMistake(result)) throw new Error(describeMistake(result));
  return result;
}
