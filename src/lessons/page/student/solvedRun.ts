// Captures the page's run as a link for handing in. A run that reaches its goal is stored, so that leaving
// the task does not lose it, and a reload shows it again.
import { isRefusal } from '../../../runs/share/refusal.ts';
import { RULES } from '../../../runs/share/rules.ts';
import { print, rootOf } from '../../../runs/timeline/branches.ts';
import { isMistake } from '../../../runs/transcript/index.ts';
import { controls, lazyImport, front } from '../../../web/store/index.ts';
import type { LessonPlace, Opening } from '../../../web/store/index.ts';
import { waitForLessonTools } from '../lazyLessonTools.tsx';
import { findLesson, lessonTextOf, locatedStepsOf } from '../navigation/lessons.ts';
import type { LocatedStep } from '../navigation/lessons.ts';
import { firstStepPlace, goToStep, currentLessonPlace } from '../navigation/navigation.ts';
import { containsActionsOf, stepTimeRange } from '../navigation/timeRanges.ts';
import { onTaskSolved } from '../navigation/stepState.ts';
import { recordSolvedRun, studentWorkStore, workInStep } from './studentWork.ts';

/** A snapshot of the page's run, for handing in. */
export interface RunSnapshot {
  /** The run as a link. Null if it is too large for one. */
  readonly link: string | null;
  readonly seed: number;
  /** Whether the run has gone through the task's set-up, and its goal holds now. */
  readonly holds: boolean;
}

/**
 * Captures the page's run, and whether it meets the step's goal. Both queries are sent at once, so that they
 * are answered for the same instant.
 */
export async function captureTaskRun(
  place: LessonPlace,
  located: LocatedStep | undefined,
): Promise<RunSnapshot | null> {
  if (located?.step.level) {
    const { captureDesign } = await lazyImport(() => import('../level/playerDesign.ts'));
    return captureDesign(place, located);
  }
  const facts = (located?.step.challenge?.goal ?? []).map(({ fact }) => fact);
  const [record, result] = await Promise.all([
    controls.fetchRunRecord(),
    controls.query(front, { kind: 'facts', facts }),
  ]);
  if (!record) return null;
  const { config, seed, timeline, end: at } = record.triple;
  const view = { playing: false, speed: 1, director: true, selection: null, panels: [] };
  const pastActions = timeline.filter((action) => action.at <= at);
  const run = { rules: RULES, config, seed, timeline: pastActions, at, hash: record.hash, view };
  const { handedInLinkOf } = await waitForLessonTools();
  const link = await handedInLinkOf(run, await lessonTextOf(place));
  const range = located && (await stepTimeRange(located, { seed }));
  const isInTask =
    range !== undefined &&
    !isMistake(range) &&
    at >= range.end.from &&
    containsActionsOf(range.end, pastActions);
  return { link, seed, holds: isInTask && (result?.facts.every(({ holds }) => holds) ?? false) };
}

async function storeSolvedRun(place: LessonPlace): Promise<void> {
  const lesson = await findLesson(place.id, place.seed);
  if (!lesson || isRefusal(lesson)) return;
  const located = locatedStepsOf(lesson)[place.step - 1];
  const run = (located?.step.challenge ?? located?.step.level) && (await captureTaskRun(place, located));
  if (run?.link && run.holds)
    recordSolvedRun(place, { link: run.link, seed: run.seed, version: lesson.version });
}

/**
 * Returns a task's `opening` with the student's stored solution, at the instant at which the goal held. Null if
 * there is none, or if it might go another way now: under other rules, another seed or a changed lesson.
 */
export async function reopenSolvedTask(opening: Opening, place: LessonPlace): Promise<Opening | null> {
  const work = studentWorkStore.getState();
  const { solved } = workInStep(work, place);
  if (!solved || solved.seed !== opening.seed || (place.seed !== null && place.seed !== work.number))
    return null;
  const lesson = await findLesson(place.id, place.seed);
  if (!lesson || isRefusal(lesson) || lesson.version !== solved.version) return null;
  const step = locatedStepsOf(lesson)[place.step - 1]?.step;
  if (step?.challenge?.puzzle ?? step?.level) return null; // it has its saved moves, or its saved design
  const run = await (await waitForLessonTools()).readLink(solved.link);
  if (isRefusal(run) || run.rules !== RULES || !containsActionsOf(opening, run.timeline)) return null;
  const tree = rootOf(run.timeline);
  const branches = { all: print(tree), current: tree.current, given: opening.timeline.length };
  return { ...opening, branches, resumeAt: run.at };
}

/**
 * Starts storing each run that solves a task. When a new student begins, in any tab, the page's run is still
 * the previous student's: the lesson restarts, and that run is not stored.
 */
export function startStoringSolvedRuns(): void {
  let isLeaving = false;
  studentWorkStore.subscribe(({ by, number, erased }, before) => {
    const place = currentLessonPlace();
    if (by === before.by || erased.length === 0 || !place) return;
    isLeaving = true;
    void goToStep(firstStepPlace(place.id, number)).finally(() => (isLeaving = false));
  });
  onTaskSolved((place) => isLeaving || void storeSolvedRun(place));
}
