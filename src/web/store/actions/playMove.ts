// Plays actions that must wait for each other, such as the steps of a fix or of a switch of masters. It is
// loaded on demand.
import { MAX_SWITCH_MOVE_US, movesOfSwitch } from '../../../offers/actions/switchMoves.ts';
import type { Move } from '../../../offers/actions/switchMoves.ts';
import type { SwitchStep } from '../../../offers/actions/switchSteps.ts';
import type { Action } from '../../../engine/record.ts';
import { controls, frames, front } from '../index.ts';
import { unconfirmedActions } from './presses.ts';

/** `late`: the move has not taken effect in time. `left`: it was refused, stopped or undone, or the run was left. */
type MoveResult = 'done' | 'late' | 'left';

interface MoveOptions {
  readonly maxUs: number;
  readonly isStopped?: () => boolean;
  /** Whether one Undo takes the move back together with the press before it. */
  readonly resumes?: boolean;
}

/** The worker may add `reuse` to a command as it records it. */
const isSame = (a: Action | undefined, b: Action | undefined): boolean =>
  JSON.stringify({ ...a, reuse: null }) === JSON.stringify({ ...b, reuse: null });

/** Whether the open branch has this action, before or after the instant shown. */
const isOnBranch = (action: Action | undefined): boolean =>
  [...front.state.getState().strip.actions.map((timed) => timed.action), ...unconfirmedActions(front)].some(
    (one) => isSame(one, action),
  );

/**
 * Sends a move, and lets time pass until it has taken effect. An undo or another run ends the wait. A rewound
 * run must first catch up, since the next move would start a branch.
 */
export async function playMove(
  { actions, isDone }: Move,
  { maxUs, isStopped, resumes }: MoveOptions,
): Promise<MoveResult> {
  const { refusal } = await controls.press(actions, undefined, resumes);
  const start = frames.current();
  if (refusal || !start) return 'left';
  if (!resumes) controls.play();
  return new Promise((resolve) => {
    let wasRewound = false;
    const stop = frames.subscribe(({ run, at, end, nodes, reset }) => {
      const isTaken = (reset || wasRewound) && !isOnBranch(actions.at(-1));
      const isLeft = isTaken || run !== start.run || isStopped?.() === true;
      const hasEffect = isDone(nodes, at - start.at);
      wasRewound = at < end;
      if (!isLeft && (wasRewound || (!hasEffect && at - start.at <= maxUs))) return;
      queueMicrotask(() => stop());
      resolve(isLeft ? 'left' : hasEffect ? 'done' : 'late');
    });
  });
}

/**
 * Plays the steps of an offer as one press. If one of them has no effect, or is taken back alone, only those
 * follow that put settings back, and `onDue` hears which of these are still to come. An action of the user in
 * between splits the press, so that Undo keeps the order.
 */
export async function playSwitch(
  steps: readonly SwitchStep[],
  onDue: (actions: readonly Action[]) => void,
): Promise<void> {
  const run = frames.current()?.run;
  let last: Action | undefined;
  let hasFailed = false;
  const moves = movesOfSwitch(steps);
  for (const [index, move] of moves.entries()) {
    if (hasFailed && !move.isDue) continue;
    onDue(moves.slice(index + 1).flatMap(({ isDue, actions }) => (isDue ? actions : [])));
    const resumes = last !== undefined && isSame(controls.pastActions(front).at(-1), last);
    const result = await playMove(move, { maxUs: MAX_SWITCH_MOVE_US, resumes });
    if (frames.current()?.run !== run || !isOnBranch(moves[0]?.actions.at(-1))) return;
    hasFailed ||= result !== 'done';
    last = move.actions.at(-1);
  }
}
