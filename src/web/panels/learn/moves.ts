// What a student does in a lesson: goes to a step, has the scene answer, tries something else, comes back. Each of them is a jump to
// an instant of the same run. Boundary: playing.ts knows the instants.
import { languageFor } from '../../../i18n';
import { versionsOf } from '../../../lessons/versions';
import { storedStep } from '../../../lessons/places';
import { isLessonLink, parseQuery } from '../../../runs/share/query';
import { isRefusal } from '../../../runs/share/refusal';
import { isMistake } from '../../../runs/transcript';
import type { Mistake } from '../../../runs/transcript';
import { controls, front, frames, useStore } from '../../store';
import type { LessonPlace, Opening } from '../../store';
import { createStore } from 'zustand';
import { startOf as firstRunOf } from '../../ui/address';
import { standAt } from '../time/moves';
import { beginDetour } from './detour';
import { findLesson, hidesStory, stepsOf } from './lessons';
import type { LocatedStep } from './lessons';
import { lastMoveOf, solutionOf, rangeOf } from './playing';
import type { Moment, TimeRange } from './playing';
import { markDone } from './progress';
import { updateStepState, stepStateAt } from './stepState';

/** A replay shows the calm before the event. The first play goes back only far enough for the director to hear the first action. */
const LEAD_US = { again: 300_000, first: 1 };

/** A line of a lesson that cannot be carried out. */
export const playbackError = createStore<Mistake | null>(() => null);

export const placeNow = (): LessonPlace | null => useStore.getState().opened?.world.lesson ?? null;

/** The first step of a lesson. The seed is that of the student. */
export const firstOf = (id: string, seed: number | null): LessonPlace => ({
  id,
  step: 1,
  seed,
  isFree: false,
});

const withStored = (place: LessonPlace): LessonPlace => ({
  ...place,
  stored: storedStep(versionsOf(place.id), place.step),
});

export async function stepAt({ id, step, seed }: LessonPlace): Promise<LocatedStep | null> {
  const language = languageFor(useStore.getState().settings.lang, navigator.languages);
  const lesson = await findLesson(id, language, seed);
  return lesson && !isRefusal(lesson) ? (stepsOf(lesson)[step - 1] ?? null) : null;
}

/** A task begins when its own lines have been carried out. */
const startOf = ({ step }: LocatedStep, { begin, end }: TimeRange): Moment => (step.challenge ? end : begin);

/** The run at the beginning of a step; null when there is no such step. */
export async function beginningOf(place: LessonPlace): Promise<Opening | null> {
  const located = await stepAt(place);
  const range = located && (await rangeOf(located, place));
  playbackError.setState(range && isMistake(range) ? range : null, true);
  return !range || isMistake(range) ? null : { ...startOf(located, range), lesson: withStored(place) };
}

/** The latest place that was asked for: an earlier one may arrive later. */
const wanted: { place: LessonPlace | null } = { place: null };

/** Whether the student went there, and the page did not begin with it. */
export const isWanted = ({ id }: LessonPlace): boolean => wanted.place?.id === id;

export async function goTo(place: LessonPlace): Promise<void> {
  wanted.place = place;
  const opening = await beginningOf(place);
  if (wanted.place !== place || !opening) return;
  stopWaiting();
  const hasMoves = stepStateAt(place).moves.length > 0;
  updateStepState(place, {
    phase: 'asked',
    isDiagnosing: false,
    isReplay: false,
    undone: [],
    tab: stepStateAt(place).tab === 'solution' ? 'solution' : 'task',
    ...(hasMoves && { moves: [], isReached: false }),
  });
  controls.select(null);
  controls.replaceTimeline(opening);
}

/** Has the scene answer: plays to the instant where the step ends. */
export async function run(place: LessonPlace): Promise<void> {
  const located = await stepAt(place);
  const range = located && (await rangeOf(located, place));
  if (!range || isMistake(range)) return;
  const isAgain = stepStateAt(place).phase === 'answered';
  watch(withStored(place), range, () => void answer(place, located), { isAgain, isBrief: located.isTour });
  updateStepState(place, { phase: 'playing' });
}

/** The run has the last word on which answer is right. */
async function answer(place: LessonPlace, { step }: LocatedStep): Promise<void> {
  const right = step.question?.answers.find(({ isRight }) => isRight)?.facts ?? [];
  const seen =
    right.length > 0
      ? await controls.look(front, { kind: 'facts', facts: right.map(({ fact }) => fact) })
      : null;
  updateStepState(place, { phase: 'answered', isOther: seen?.facts.some(({ holds }) => !holds) === true });
  done(place);
}

/** Plays a range, and calls back at its end. */
export function watch(
  place: LessonPlace,
  { begin, end }: TimeRange,
  over: () => void,
  { isAgain = false, isBrief = false } = {},
): void {
  controls.replaceTimeline(
    { ...end, from: Math.max(0, begin.from - LEAD_US[isAgain ? 'again' : 'first']), lesson: place },
    end.from,
    isBrief,
  );
  whenOver(end, place, over);
}

export const isOnPage = ({ id, step }: LessonPlace): boolean =>
  placeNow()?.id === id && placeNow()?.step === step;

/** The wait for an answer of the scene, and the moment at which that is complete. */
const waiting: { stop?: () => void; end?: Moment } = {};

export function stopWaiting(): void {
  waiting.stop?.();
  delete waiting.stop;
  delete waiting.end;
}

/** Calls back when the run stands at the end, unless the student goes elsewhere before. */
function whenOver(end: Moment, place: LessonPlace, over: () => void): void {
  let hasBegun = false;
  let isKnown = false; // the frame before the jump
  stopWaiting();
  const unsubscribe = frames.subscribe(({ at, playing, reset }) => {
    if (!isKnown) return;
    hasBegun ||= reset || at < end.from;
    if (hasBegun && playing && at > end.from) standAt(end.from); // a person went on, or the engine began anew
    const isOver = hasBegun && !playing && at >= end.from;
    if (!isOver && isOnPage(place)) return;
    queueMicrotask(unsubscribe);
    delete waiting.end;
    if (isOver) over();
  });
  Object.assign(waiting, { stop: unsubscribe, end });
  isKnown = true;
}

/** To the end of what the scene is answering. */
export function toEnd(place: LessonPlace): void {
  if (waiting.end) controls.replaceTimeline({ ...waiting.end, lesson: place });
}

export const done = ({ id, step }: LessonPlace): void => {
  if (!isLessonLink(id)) markDone(id, step);
};

/** A question of knowledge needs no event. */
export function check(place: LessonPlace): void {
  updateStepState(place, { phase: 'answered' });
  done(place);
}

/** The solution is one for the state in which the task begins, so the task begins again. */
export async function showSolution(place: LessonPlace): Promise<void> {
  updateStepState(place, { isShown: true, tab: 'solution' });
  await goTo(place);
}

export async function playSolution(place: LessonPlace): Promise<void> {
  const located = await stepAt(place);
  const range = located && (await solutionOf(located, place));
  if (!range || isMistake(range)) return;
  updateStepState(place, { phase: 'playing' });
  watch(place, range, () => {
    updateStepState(place, { phase: 'answered', isReached: true });
    done(place);
  });
}

/** Leaves the step at this very instant. What it had in store does not happen. */
function tryFreely(place: LessonPlace): void {
  const { opened } = useStore.getState();
  const at = frames.current()?.at;
  const lesson = { ...place, isFree: true };
  stopWaiting();
  if (opened && at !== undefined && stepStateAt(place).phase === 'playing') {
    const timeline = opened.world.timeline.filter((action) => action.at <= at);
    controls.replaceTimeline({ ...opened.world, timeline, from: at, lesson });
  } else controls.nameLesson(lesson);
  controls.play(); // else nothing would follow from what the student does
}

/** Opens the same run in the playground. A task goes on there, and a case stays unexplained. */
export function toPlayground(located: LocatedStep, place: LessonPlace): void {
  const { challenge } = located.step;
  const goesOn =
    (challenge ? !challenge.puzzle : hidesStory(located)) && stepStateAt(place).phase === 'asked';
  wanted.place = place;
  beginDetour(() => void backToLesson(placeNow() ?? place));
  if (goesOn && !useStore.getState().presenting) controls.show(hidesStory(located) ? 'terminal' : 'story');
  else tryFreely(place);
}

export async function backToLesson(place: LessonPlace): Promise<void> {
  controls.showView(null);
  controls.seeAs(null);
  controls.select(null);
  return place.isFree ? resume(place) : controls.goHome();
}

/** To the state in which a step was left. What was playing then begins again. */
export async function resume(place: LessonPlace): Promise<void> {
  const here = withStored({ ...place, isFree: false });
  const located = await stepAt(here);
  const state = stepStateAt(here);
  const isPlaying = state.phase === 'playing';
  const moves = isPlaying ? state.moves.slice(0, state.isReplay ? 0 : -1) : state.moves;
  if (!located || (moves.length === 0 && state.phase !== 'answered')) return goTo(here);
  const range = await (moves.length > 0
    ? lastMoveOf(located, moves)
    : (located.step.challenge ? solutionOf : rangeOf)(located, here));
  if (isMistake(range)) return;
  if (isPlaying) updateStepState(here, { phase: 'asked', moves, isReached: false });
  controls.replaceTimeline({ ...range.end, lesson: here });
}

/** Leaves the lessons for the first screen's own world, whatever version the lesson's world has. */
export async function leave(query = ''): Promise<void> {
  const { opening } = await firstRunOf(parseQuery(query), 'one');
  controls.openAt({ playing: true, speed: 1, director: true }, opening);
}
