// Carries out an offer, and prints its commands as a person would type them.
import type { Action } from '../../../engine/record';
import { quoteArgument } from '../../../runs/rediscli';
import { isOwnProgram, makesCluster } from '../../../runs/timeline/growth';
import { controls, useStore } from '../../store';
import { focusNextSteps, focusNode, focusStage, isByKeyboard } from '../../ui/focus';
import { isAboutLoad, isIn } from '../../../story/offers/offer';
import type { Offer } from '../../../story/offers/offer';

const takesTime: readonly Offer['kind'][] = ['newReplica', 'newSentinels', 'makeCluster', 'scaleIn'];

/** Then its node or the stage gets the focus. A step of growing or shrinking leads on instead. */
export function carryOut(offer: Offer | Pick<Offer, 'actions'>): void {
  if ('kind' in offer && (isAboutLoad(offer) || takesTime.includes(offer.kind)))
    return changeLoad(offer, focusNextSteps);
  if ('kind' in offer && (isIn('members', offer) || offer.kind === 'follow'))
    return takeStep(offer.actions, () => focusNextSteps() || focusNode(offer.who));
  for (const action of offer.actions) controls.perform(action);
  if (useStore.getState().presenting && !useStore.getState().playing) controls.skip();
  focusStage('who' in offer ? offer.who : undefined);
}

/** Its effect shows only while time passes. */
export function changeLoad({ actions }: Offer, leadOn?: () => void): void {
  if (actions.some(makesCluster)) controls.showView('shards');
  takeStep(actions, leadOn);
  controls.play();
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
  const program = isOwnProgram(action.argv) ? 'operator' : `${cli} --cluster`;
  return `${program} ${action.argv.map(quoteArgument).join(' ')}`;
}
