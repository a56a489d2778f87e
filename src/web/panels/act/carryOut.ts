// Carries out an offer, and prints its commands as a person would type them.
import type { Action } from '../../../engine/record';
import { quoteArgument } from '../../../runs/rediscli';
import { controls } from '../../store';
import { later, sayMissing } from '../../store/later';
import { focusNextSteps, focusNode, focusStage, isByKeyboard } from '../../ui/focus';
import { isAboutLoad, isIn } from '../../../scene/offers/offer';
import type { Offer } from '../../../scene/offers/offer';

/** Then its node or the stage gets the focus. A step of growing or shrinking leads on instead. */
export function carryOut(offer: Offer | Pick<Offer, 'actions'>): void {
  if ('kind' in offer && isAboutLoad(offer)) return changeLoad(offer, focusNextSteps);
  if ('kind' in offer && (isIn('members', offer) || offer.kind === 'follow'))
    return takeStep(offer.actions, () => focusNextSteps() || focusNode(offer.who));
  for (const action of offer.actions) controls.perform(action);
  focusStage('who' in offer ? offer.who : undefined);
}

/** Its effect shows only while time passes. */
export function changeLoad({ kind, actions }: Offer, leadOn?: () => void): void {
  takeStep(actions, leadOn);
  if (kind !== 'split') return controls.play();
  void later(
    () => import('../worlds/openSplit'),
    () => sayMissing(),
  ).then(({ openSplit }) => openSplit());
}

/** After a key, the focus stays, unless `leadOn` moves it. After a click, it goes to the stage. */
export function takeStep(actions: readonly Action[], leadOn?: () => void): void {
  const isTyped = isByKeyboard();
  for (const action of actions) controls.perform(action);
  if (isTyped) leadOn?.();
  else focusStage();
}

/** The command that a server or redis-cli gets. An action on a process itself is no command. */
export function lineOf(action: Action, cli: string): string | null {
  if (action.type === 'command') return `${action.id}> ${action.argv.map(quoteArgument).join(' ')}`;
  if (action.type !== 'operate') return null;
  const program = action.argv[0] === 'scale-out' ? 'operator' : `${cli} --cluster`;
  return `${program} ${action.argv.map(quoteArgument).join(' ')}`;
}
