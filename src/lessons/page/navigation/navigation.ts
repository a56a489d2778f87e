// Navigation in a lesson: going to a step, playing its event or solution, leaving for the playground, and
// coming back. Each of these is a jump to an instant of the same run.
// Boundary: timeRanges.ts computes the instants.
import { storedStep } from '../../places.ts';
import { versionNamesOf } from '../versionNames.ts';
import { isLessonLink, parseQuery } from '../../../runs/urls/query.ts';
import { isRefusal } from '../../../runs/share/refusal.ts';
import { isMistake } from '../../../runs/transcript/index.ts';
import type { Mistake } from '../../../runs/transcript/index.ts';
import { controls, front, frames, useStore } from '../../../web/store/index.ts';
import type { LessonPlace, Opening } from '../../../web/store/index.ts';
import { clearStage } from '../../../web/store/page/clearStage.ts';
import { createStore } from 'zustand';
import { firstRunFromUrl } from '../../../web/ui/run/pageUrl.ts';
import { pauseAt } from '../../../web/panels/time/seeking.ts';
import { pushOverlayHistory } from './overlayHistory.ts';
import { findLesson, hidesStory, locatedStepsOf } from './lessons.ts';
import type { LocatedStep } from './lessons.ts';
import { lastMoveTimeRange, solutionTimeRange, stepTimeRange } from './timeRanges.ts';
import type { LessonMoment, LessonTimeRange, StepTimeRange } from './timeRanges.ts';
import { saveStepsDone } from '../student/progress.ts';
import { isInPresentation, updateStepState, stepStateAt } from './stepState.ts';
import type { Rival } from './stepState.ts';

/**
 * How long before a step's first action playback starts. A replay (`again`) also shows the quiet run before
 * the action. The `first` play starts just early enough for the director to see the action.
 */
const LEAD_US = { again: 300_000, first: 1 };

/** The error of a lesson line that the engine cannot run, or null. */
export const lessonPlaybackError = createStore<Mistake | null>(() => null);

export const currentLessonPlace = (): LessonPlace | null => useStore.getState().opened?.world.lesson ?? null;

/** Returns the `LessonPlace` of a lesson's first step. `seed` is the student number. */
export const firstStepPlace = (id: string, seed: number | null): LessonPlace => ({
  id,
  step: 1,
  seed,
  isFree: false,
});

/** Adds the step's stable identifier, which URLs use and which survives changes to the lesson. */
const withStoredStep = (place: LessonPlace): LessonPlace => ({
  ...place,
  stored: storedStep(versionNamesOf(place.id), place.step),
});

export async function loadStep({ id, step, seed }: LessonPlace): Promise<LocatedStep | null> {
  const lesson = await findLesson(id, seed);
  return lesson && !isRefusal(lesson) ? (locatedStepsOf(lesson)[step - 1] ?? null) : null;
}

/**
 * Returns the moment at which a step starts for the student. A task starts after its own set-up lines have
 * run.
 */
const startMomentOf = ({ step }: LocatedStep, { begin, end, rests }: StepTimeRange): LessonMoment =>
  step.challenge ? end : { ...begin, from: rests.begin };

/**
 * Returns the run to open at the start of a step. Null if there is no such step, or if it cannot be played,
 * which sets `lessonPlaybackError`.
 */
export async function openingForStep(place: LessonPlace): Promise<Opening | null> {
  const located = await loadStep(place);
  const range = located && (await stepTimeRange(located, place));
  lessonPlaybackError.setState(range && isMistake(range) ? range : null, true);
  return !range || isMistake(range)
    ? null
    : { ...startMomentOf(located, range), lesson: withStoredStep(place) };
}

/** The lesson step that was requested last. An earlier request may finish later, and is then dropped. */
const latestRequest: { place: LessonPlace | null } = { place: null };

/** Whether the student navigated to this lesson, as opposed to the page loading with it. */
export const wasNavigatedTo = ({ id }: LessonPlace): boolean => latestRequest.place?.id === id;

/** Opens a step at its start, or restarts it. Chosen answers and revealed hints are kept, and a friend's design is not. */
export async function goToStep(place: LessonPlace, rival: Rival | null = null): Promise<void> {
  latestRequest.place = place;
  const opening = await openingForStep({ ...place, rivalLink: rival?.link });
  if (latestRequest.place !== place || !opening) return;
  stopWaitingForRange();
  const hasMoves = stepStateAt(place).moves.length > 0;
  updateStepState(place, {
    phase: 'asked',
    isDiagnosing: false,
    isReplay: false,
    rival,
    undone: [],
    tab: stepStateAt(place).tab === 'solution' ? 'solution' : 'task',
    ...(hasMoves && { moves: [], isReached: false }),
  });
  if (currentLessonPlace()?.id === place.id) controls.select(null);
  else clearStage();
  controls.replaceTimeline(opening);
}

/** Plays the step's event up to the instant at which the step ends, and then reveals the answer. */
export async function playStepEvent(place: LessonPlace): Promise<void> {
  const wasPresented = isInPresentation();
  const located = await loadStep(place);
  const range = located && (await stepTimeRange(located, place));
  if (!range || isMistake(range) || (wasPresented && !isInPresentation())) return;
  const isAgain = stepStateAt(place).phase === 'answered';
  playRange(withStoredStep(place), range, () => void finishPlayedStep(place, located, range), {
    isAgain,
    isBrief: located.isTour,
  });
  updateStepState(place, { phase: 'playing' });
}

/**
 * Marks a played step as answered. The right answer is checked against the run, because some seeds give
 * another outcome. Only after that check does the run move on to `rests.end`, the instant at which the
 * picture stays.
 */
async function finishPlayedStep(
  place: LessonPlace,
  { step }: LocatedStep,
  { end, rests }: StepTimeRange,
): Promise<void> {
  const rightFacts = step.question?.answers.find(({ isRight }) => isRight)?.facts ?? [];
  const result =
    rightFacts.length > 0
      ? await controls.query(front, { kind: 'facts', facts: rightFacts.map(({ fact }) => fact) })
      : null;
  if (stepStateAt(place).phase === 'asked') return; // the step has begun again meanwhile
  if (rests.end > end.from && isCurrentStep(place)) pauseAt(rests.end);
  updateStepState(place, {
    phase: 'answered',
    hasOtherOutcome: result?.facts.some(({ holds }) => !holds) === true,
  });
  markStepDone(place);
}

/** Plays a time range of the lesson's run, and calls `onEnd` when it has paused at the end. */
export function playRange(
  place: LessonPlace,
  { begin, end }: LessonTimeRange,
  onEnd: () => void,
  { isAgain = false, isBrief = false } = {},
): void {
  controls.replaceTimeline(
    { ...end, from: Math.max(0, begin.from - LEAD_US[isAgain ? 'again' : 'first']), lesson: place },
    end.from,
    isBrief,
  );
  onRangeEnd(end, place, onEnd);
}

export const isCurrentStep = ({ id, step }: LessonPlace): boolean =>
  currentLessonPlace()?.id === id && currentLessonPlace()?.step === step;

/**
 * The time range that is playing. `stop` cancels the wait for its end, and `end` is the moment at which it
 * ends.
 */
const activeRange: { stop?: () => void; end?: LessonMoment } = {};

export function stopWaitingForRange(): void {
  activeRange.stop?.();
  delete activeRange.stop;
  delete activeRange.end;
}

/** Calls `onEnd` when the run has paused at `end`, unless the student goes to another step first. */
function onRangeEnd(end: LessonMoment, place: LessonPlace, onEnd: () => void): void {
  let hasBegun = false;
  let isSubscribed = false; // ignores the frame from before the jump
  stopWaitingForRange();
  const unsubscribe = frames.subscribe(({ at, playing, reset }) => {
    if (!isSubscribed) return;
    hasBegun ||= reset || at < end.from;
    if (hasBegun && playing && at > end.from) pauseAt(end.from); // the user pressed Play, or the engine restarted
    const isOver = hasBegun && !playing && at >= end.from;
    if (!isOver && isCurrentStep(place)) return;
    queueMicrotask(unsubscribe);
    delete activeRange.end;
    if (isOver) onEnd();
  });
  Object.assign(activeRange, { stop: unsubscribe, end });
  isSubscribed = true;
}

/** Jumps to the end of the range that is playing, if any. */
export function jumpToRangeEnd(place: LessonPlace): void {
  if (activeRange.end) controls.replaceTimeline({ ...activeRange.end, lesson: place });
}

/** Records a step as done in the student's progress. Custom lessons and presentations have none. */
export const markStepDone = ({ id, step }: LessonPlace): void => {
  if (!isLessonLink(id) && !isInPresentation()) saveStepsDone(id, step);
};

/** Reveals the answer of a question that has no event to play. */
export function revealAnswer(place: LessonPlace): void {
  updateStepState(place, { phase: 'answered' });
  markStepDone(place);
}

/** Shows a task's solution, and restarts the task, because the solution fits only its initial state. */
export async function showSolution(place: LessonPlace): Promise<void> {
  updateStepState(place, { isSolutionShown: true, tab: 'solution' });
  await goToStep(place);
}

/** Plays a task's solution. The task is not done until the student has solved it. */
export async function playSolution(place: LessonPlace): Promise<void> {
  const located = await loadStep(place);
  const range = located && (await solutionTimeRange(located, place));
  if (!range || isMistake(range)) return;
  updateStepState(place, { phase: 'playing' });
  playRange(place, range, () => updateStepState(place, { phase: 'answered', isReached: true }));
}

/** Switches to free play at the current instant. The rest of the step's event does not happen. */
function startFreePlay(place: LessonPlace): void {
  const { opened } = useStore.getState();
  const at = frames.current()?.at;
  const lesson = { ...place, isFree: true };
  stopWaitingForRange();
  if (opened && at !== undefined && stepStateAt(place).phase === 'playing') {
    const timeline = opened.world.timeline.filter((action) => action.at <= at);
    controls.replaceTimeline({ ...opened.world, timeline, from: at, lesson });
  } else controls.setLessonPlace(lesson);
  controls.play(); // else nothing would follow from what the student does
}

/**
 * Opens the step's run in the playground. An unfinished task continues there. So does the search for a
 * fault's cause, with the story still hidden. Any other step, and any step in Present mode, becomes free
 * play.
 */
export function openInPlayground(located: LocatedStep, place: LessonPlace): void {
  const { challenge } = located.step;
  const staysOpen =
    (challenge ? !challenge.puzzle : hidesStory(located)) && stepStateAt(place).phase === 'asked';
  latestRequest.place = place;
  pushOverlayHistory(() => void backToLesson(currentLessonPlace() ?? place));
  if (staysOpen && !useStore.getState().presenting)
    controls.showPanel(hidesStory(located) ? 'terminal' : 'story');
  else startFreePlay(place);
}

export async function backToLesson(place: LessonPlace): Promise<void> {
  controls.showView(null);
  controls.showBeliefsOf(null);
  controls.select(null);
  return place.isFree ? resumeStep(place) : controls.showDefaultPanel();
}

const hasRests = (range: LessonTimeRange): range is StepTimeRange => 'rests' in range;

/**
 * Returns to a step in the state in which it was left. An event or move that was playing starts again from
 * before it.
 */
export async function resumeStep(place: LessonPlace): Promise<void> {
  const target = withStoredStep({ ...place, isFree: false });
  const located = await loadStep(target);
  const state = stepStateAt(target);
  const isPlaying = state.phase === 'playing';
  const moves = isPlaying ? state.moves.slice(0, state.isReplay ? 0 : -1) : state.moves;
  if (!located || (moves.length === 0 && state.phase !== 'answered')) return goToStep(target);
  const range = await (moves.length > 0
    ? lastMoveTimeRange(located, moves)
    : (located.step.challenge ? solutionTimeRange : stepTimeRange)(located, target));
  if (isMistake(range)) return;
  if (isPlaying) updateStepState(target, { phase: 'asked', moves, isReached: false });
  const from = hasRests(range) ? range.rests.end : range.end.from;
  controls.replaceTimeline({ ...range.end, from, lesson: target });
}

/**
 * Leaves the lessons, and opens the world that `query` names, by default the start page's world. The lesson's
 * Redis version is not carried over.
 */
export async function leaveLessons(query = ''): Promise<void> {
  const { opening } = await firstRunFromUrl(parseQuery(query), 'two');
  clearStage();
  controls.openWithPlayback({ playing: true, speed: 1, director: true }, opening);
}
