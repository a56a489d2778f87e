// What a student does in a lesson: goes to a step, has the scene answer, tries something else, comes back. Each of them is a jump to
// an instant of the same run. Boundary: playing.ts knows the instants.
import { languageFor } from '../../../i18n';
import { isLessonLink } from '../../../runs/share/query';
import { isRefusal } from '../../../runs/share/refusal';
import { isMistake } from '../../../runs/transcript';
import type { Mistake } from '../../../runs/transcript';
import { controls, front, frames, useStore } from '../../store';
import type { LessonPlace, Opening } from '../../store';
import { createStore } from 'zustand';
import { standAt } from '../time/moves';
import { findLesson, stopsOf } from './lessons';
import type { Stop } from './lessons';
import { solutionOf, stretchOf } from './playing';
import type { Moment, Stretch } from './playing';
import { markDone } from './progress';
import { note, stepStateAt } from './stepState';

/** Long enough to see the calm before something happens. */
const LEAD_US = 300_000;

/** A line of a lesson that cannot be carried out. */
export const trouble = createStore<Mistake | null>(() => null);

export const placeNow = (): LessonPlace | null => useStore.getState().opened?.world.lesson ?? null;

export async function stopAt({ id, step }: LessonPlace): Promise<Stop | null> {
  const lesson = await findLesson(id, languageFor(useStore.getState().settings.lang, navigator.languages));
  return lesson && !isRefusal(lesson) ? (stopsOf(lesson)[step - 1] ?? null) : null;
}

/** A task begins when its own lines have been carried out. */
const startOf = ({ step }: Stop, { begin, end }: Stretch): Moment => (step.challenge ? end : begin);

/** The run at the beginning of a step; null when there is no such step. */
export async function beginningOf(place: LessonPlace): Promise<Opening | null> {
  const stop = await stopAt(place);
  const stretch = stop && (await stretchOf(stop, place));
  trouble.setState(stretch && isMistake(stretch) ? stretch : null, true);
  return !stretch || isMistake(stretch) ? null : { ...startOf(stop, stretch), lesson: place };
}

/** The latest place that was asked for: an earlier one may arrive later. */
const wanted: { place: LessonPlace | null } = { place: null };

/** Whether the student went there, and the page did not begin with it. */
export const isWanted = ({ id }: LessonPlace): boolean => wanted.place?.id === id;

export async function goTo(place: LessonPlace): Promise<void> {
  wanted.place = place;
  const opening = await beginningOf(place);
  if (wanted.place !== place || !opening) return;
  waiting.stop();
  note(place, { phase: 'asked', isShown: false });
  controls.replaceTimeline(opening);
  const next = await stopAt({ ...place, step: place.step + 1 });
  if (next) void stretchOf(next, place); // it will be needed soon
}

/** Has the scene answer: plays to the instant where the step ends. */
export async function run(place: LessonPlace): Promise<void> {
  const stop = await stopAt(place);
  const stretch = stop && (await stretchOf(stop, place));
  if (!stretch || isMistake(stretch)) return;
  play(place, stretch);
  note(place, { phase: 'playing' });
  whenOver(stretch, place, () => void answer(place, stop));
}

/** The run has the last word on which answer is right. */
async function answer(place: LessonPlace, { step }: Stop): Promise<void> {
  const right = step.question?.answers.find(({ isRight }) => isRight)?.fact;
  const seen = right ? await controls.look(front, { kind: 'facts', facts: [right.fact] }) : null;
  note(place, { phase: 'answered', isOther: seen?.facts[0]?.holds === false });
  done(place);
}

function play(place: LessonPlace, { begin, end }: Stretch): void {
  controls.replaceTimeline({ ...end, from: Math.max(0, begin.from - LEAD_US), lesson: place }, end.from);
}

const isSame = (a: LessonPlace, b: LessonPlace | null): boolean => a.id === b?.id && a.step === b.step;

/** Ends the wait for an answer of the scene that the student does not want any more. */
const waiting: { stop: () => void } = { stop: () => undefined };

/** Calls back when the run stands at the end, unless the student goes elsewhere before. */
function whenOver({ end }: Stretch, place: LessonPlace, over: () => void): void {
  let hasBegun = false;
  let isKnown = false; // the frame before the jump
  waiting.stop();
  const stop = frames.subscribe(({ at, playing, reset }) => {
    if (!isKnown) return;
    hasBegun ||= reset || at < end.from;
    if (hasBegun && playing && at > end.from) standAt(end.from); // a person went on, or the engine began anew
    const isOver = hasBegun && !playing && at >= end.from;
    if (!isOver && isSame(place, placeNow())) return;
    queueMicrotask(stop);
    if (isOver) over();
  });
  waiting.stop = stop;
  isKnown = true;
}

/** To the end of what the scene is answering. */
export async function toEnd(place: LessonPlace): Promise<void> {
  const stop = await stopAt(place);
  const stretch = stop && (await stretchOf(stop, place));
  if (stretch && !isMistake(stretch)) controls.replaceTimeline({ ...stretch.end, lesson: place });
}

export const done = ({ id, step }: LessonPlace): void => {
  if (!isLessonLink(id)) markDone(id, step);
};

/** Plays one way to the goal, from where the task begins. */
export async function showOneWay(place: LessonPlace): Promise<void> {
  const stop = await stopAt(place);
  const stretch = stop && (await solutionOf(stop, place));
  if (!stretch || isMistake(stretch)) return;
  note(place, { isShown: true });
  play(place, stretch);
  whenOver(stretch, place, () => {
    note(place, { isReached: true });
    done(place);
  });
}

/** Leaves the step at this very instant. What it had in store does not happen. */
export function tryFreely(place: LessonPlace): void {
  const { opened } = useStore.getState();
  const at = frames.current()?.at;
  const lesson = { ...place, isFree: true };
  waiting.stop();
  if (opened && at !== undefined && stepStateAt(place).phase === 'playing') {
    const timeline = opened.world.timeline.filter((action) => action.at <= at);
    controls.replaceTimeline({ ...opened.world, timeline, from: at, lesson });
  } else controls.nameLesson(lesson);
  controls.play(); // else nothing would follow from what the student does
}

/** To the state in which the task was left. */
export async function backToTask(place: LessonPlace): Promise<void> {
  const here = { ...place, isFree: false };
  const stop = await stopAt(here);
  const stretch = stop && (await stretchOf(stop, here));
  if (!stretch || isMistake(stretch)) return;
  const isAnswered = stepStateAt(here).phase === 'answered';
  if (!isAnswered) note(here, { phase: 'asked' });
  controls.replaceTimeline({ ...(isAnswered ? stretch.end : startOf(stop, stretch)), lesson: here });
}
