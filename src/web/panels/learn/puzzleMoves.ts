// What a player does in a puzzle. The run is always made anew from the list of moves, so no other action can count.
import { isMistake } from '../../../runs/transcript';
import { controls, front } from '../../store';
import type { LessonPlace } from '../../store';
import type { LocatedStep } from './lessons';
import { done, goTo, isOnPage, watch } from './moves';
import { lastMoveOf } from './playing';
import { stepStateAt, updateStepState } from './stepState';

/** Plays the last of these moves. Calls back with whether they solve the puzzle; moves that the engine refuses do not. */
async function playLast(
  located: LocatedStep,
  place: LessonPlace,
  moves: readonly number[],
  over: (isSolved: boolean) => void,
): Promise<void> {
  const isWanted = (): boolean => isOnPage(place) && stepStateAt(place).moves === moves;
  updateStepState(place, { phase: 'playing', moves, missing: null });
  const range = await lastMoveOf(located, moves);
  if (!isWanted()) return;
  if (isMistake(range)) {
    updateStepState(place, { moves: moves.slice(0, -1) });
    return over(false);
  }
  const judge = async (): Promise<void> => {
    const goal = located.step.challenge?.goal ?? [];
    const seen = await controls.look(front, { kind: 'facts', facts: goal.map(({ fact }) => fact) });
    if (!isWanted()) return;
    const missing = goal.find((_, i) => !seen?.facts[i]?.holds)?.fact ?? null;
    updateStepState(place, { missing });
    over(missing === null);
  };
  watch(place, range, () => void judge());
}

export const makeMove = (located: LocatedStep, place: LessonPlace, move: number): Promise<void> =>
  playLast(located, place, [...stepStateAt(place).moves, move], (isReached) => {
    updateStepState(place, { phase: 'asked', isReached });
    if (isReached) done(place);
  });

/** Plays moves that are not the player's own, one after the other. */
export const replay = (
  located: LocatedStep,
  place: LessonPlace,
  moves: readonly number[],
  count = 1,
): Promise<void> =>
  playLast(located, place, moves.slice(0, count), (isReached) => {
    if (!isReached && count < moves.length) void replay(located, place, moves, count + 1);
    else updateStepState(place, { phase: 'answered', isReached });
  });

export async function undoMove(located: LocatedStep, place: LessonPlace): Promise<void> {
  const moves = stepStateAt(place).moves.slice(0, -1);
  if (moves.length === 0) return goTo(place);
  updateStepState(place, { moves, missing: null });
  const range = await lastMoveOf(located, moves);
  if (!isMistake(range) && isOnPage(place)) controls.replaceTimeline({ ...range.end, lesson: place });
}
