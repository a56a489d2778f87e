// Carries out an offer, and prints its commands as a person would type them.
import type { Action } from '../../../engine/record';
import { quoteArgument } from '../../../runs/rediscli';
import { controls } from '../../store';
import { focusPlay } from '../../ui/focus';
import type { Offer } from '../../../scene/offers/offer';

/** Then the play button gets the focus, so that Space stops time at the right moment. */
export function carryOut({ actions }: Pick<Offer, 'actions'>): void {
  for (const action of actions) controls.perform(action);
  focusPlay();
}

/** The command that a server or redis-cli gets. An action on a process itself is no command. */
export function lineOf(action: Action): string | null {
  if (action.type === 'command') return `${action.id}> ${action.argv.map(quoteArgument).join(' ')}`;
  if (action.type === 'operate') return `redis-cli --cluster ${action.argv.map(quoteArgument).join(' ')}`;
  return null;
}
