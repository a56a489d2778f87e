// Makes, undoes, skips and replays the moves of a puzzle. The run is always rebuilt from the list of moves,
// so no other action can count.
import { MAX_PUZZLE_MOVES } from '../../lesson.ts';
import { isMistake } from '../../../runs/transcript/index.ts';
import { controls, front } from '../../../web/store/index.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import type { LocatedStep } from '../navigation/lessons.ts';
import {
  markStepDone,
  goToStep,
  isCurrentStep,
  stopWaitingForRange,
  jumpToRangeEnd,
  playRange,
} from '../navigation/navigation.ts';
import { lastMoveTimeRange } from '../navigation/timeRanges.ts';
import { stepStateAt, updateStepState } from '../navigation/stepState.ts';
import type { StepState } from '../navigation/stepState.ts';

/**
 * Plays the last of these moves, and calls `onEnd` with whether they solve the puzzle. A move that the engine
 * refuses is dropped, and solves nothing.
 */
async function playLastMove(
  located: LocatedStep,
  place: LessonPlace,
  moves: readonly number[],
  onEnd: (isSolved: boolean) => void,
): Promise<void> {
  const isCurrent = (): boolean => isCurrentStep(place) && stepStateAt(place).moves === moves;
  const isAgain = stepStateAt(place).moves === moves;
  updateStepState(place, { phase: 'playing', moves, queued: null, isSkipped: false, tab: 'task' });
  const range = await lastMoveTimeRange(located, moves);
  if (!isCurrent()) return;
  if (isMistake(range)) {
    updateStepState(place, { moves: moves.slice(0, -1) });
    return onEnd(false);
  }
  const checkGoal = async (): Promise<void> => {
    const goal = located.step.challenge?.goal ?? [];
    const result = await controls.query(front, { kind: 'facts', facts: goal.map(({ fact }) => fact) });
    if (isCurrent()) onEnd(goal.every((_, i) => result?.facts[i]?.holds));
  };
  playRange(place, range, () => void checkGoal(), { isAgain });
  const { queued, isSkipped } = stepStateAt(place);
  if (isSkipped || queued !== null) jumpToRangeEnd(place);
}

/**
 * Skips to the end of what is playing. The request is remembered, because a move may still be being computed.
 */
export function skipPlayback(place: LessonPlace): void {
  updateStepState(place, { isSkipped: true });
  jumpToRangeEnd(place);
}

export const canMove = ({ moves, isReached, isReplay }: StepState): boolean =>
  !isReached && !isReplay && moves.length < MAX_PUZZLE_MOVES;

/** Plays the player's latest move, and then the queued one, if the puzzle is not solved yet. */
const playPlayerMoves = (located: LocatedStep, place: LessonPlace, moves: readonly number[]): Promise<void> =>
  playLastMove(located, place, moves, (isReached) => {
    const { queued } = stepStateAt(place);
    updateStepState(place, { phase: 'asked', isReached });
    if (isReached) markStepDone(place);
    else if (queued !== null) void makeMove(located, place, queued);
  });

/**
 * Makes the move with this index. If the previous move is still playing, it is first skipped to its end,
 * because it may be the winning one.
 */
export async function makeMove(located: LocatedStep, place: LessonPlace, move: number): Promise<void> {
  const { phase, moves, undone } = stepStateAt(place);
  updateStepState(place, { undone: move === undone[0] ? undone.slice(1) : [] });
  if (phase !== 'playing') return playPlayerMoves(located, place, [...moves, move]);
  if (move === moves.at(-1)) return; // a double tap
  updateStepState(place, { queued: move });
  jumpToRangeEnd(place);
}

/**
 * Plays moves that are not the player's own, such as the best solution, one after the other. `count` is the
 * number of the move to start with.
 */
export function replayMoves(
  located: LocatedStep,
  place: LessonPlace,
  moves: readonly number[],
  count = 1,
): Promise<void> {
  updateStepState(place, { isReplay: true, isReached: false });
  return playLastMove(located, place, moves.slice(0, count), (isReached) => {
    if (!isReached && count < moves.length) void replayMoves(located, place, moves, count + 1);
    else updateStepState(place, { phase: 'answered', isReached });
  });
}

export function playBestSolution(located: LocatedStep, place: LessonPlace): Promise<void> {
  updateStepState(place, { isSolutionShown: true });
  return replayMoves(located, place, located.step.challenge?.puzzle?.best ?? []);
}

export function replayLastMove(located: LocatedStep, place: LessonPlace): Promise<void> {
  const { moves, isReplay } = stepStateAt(place);
  return (isReplay ? replayMoves : playPlayerMoves)(located, place, moves);
}

export function resumeInterruptedMove(located: LocatedStep, place: LessonPlace): void {
  const { isInterrupted, phase } = stepStateAt(place);
  if (!isInterrupted) return;
  updateStepState(place, { isInterrupted: false });
  if (phase === 'playing') void replayLastMove(located, place);
}

export async function undoMove(located: LocatedStep, place: LessonPlace): Promise<void> {
  const moves = stepStateAt(place).moves.slice(0, -1);
  if (moves.length === 0) return goToStep(place);
  stopWaitingForRange();
  updateStepState(place, { moves, phase: 'asked', isReached: false, undone: [] });
  const range = await lastMoveTimeRange(located, moves);
  if (!isMistake(range) && isCurrentStep(place)) controls.replaceTimeline({ ...range.end, lesson: place });
}
