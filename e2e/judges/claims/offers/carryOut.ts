// Carries out an offer as the page does: its actions at once, or each of its steps when the one before has taken effect.
import type { Action, Instant, Simulation } from '../../../../src/engine/index.ts';
import type { Offer } from '../../../../src/offers/actions/offer.ts';
import { MAX_SWITCH_MOVE_US, movesOfSwitch } from '../../../../src/offers/actions/switchMoves.ts';

export type Pressable = Pick<Offer, 'actions' | 'steps'>;
type Send = (action: Action) => unknown;

/** Sends what is due, and yields whenever time has to pass. */
export function* sending(
  simulation: Simulation,
  { actions, steps }: Pressable,
  send: Send = (action) => simulation.act(action),
): Generator<void> {
  if (!steps) return actions.forEach((action) => send(action));
  let hasFailed = false;
  for (const move of movesOfSwitch(steps)) {
    if (hasFailed && !move.isDue) continue;
    const start = simulation.now;
    move.actions.forEach((action) => send(action));
    for (let isOver = false; !isOver;) {
      yield;
      const { nodes, sentinels } = simulation.survey();
      const isDone = move.isDone([...nodes, ...sentinels], simulation.now - start);
      isOver = isDone || simulation.now - start > MAX_SWITCH_MOVE_US;
      hasFailed ||= isOver && !isDone;
    }
  }
}

/** Returns once all is sent. Between the steps, it looks at the world every `frameUs`. */
export function carryOut(simulation: Simulation, offer: Pressable, send?: Send, frameUs = 200_000): void {
  for (const _ of sending(simulation, offer, send))
    simulation.runUntil((simulation.now + frameUs) as Instant);
}
