// Performs the actions of an offer and moves the focus afterwards. Also formats an action as a command line.
import type { Action } from '../../../engine/record.ts';
import { quoteArgument } from '../../../runs/rediscli/index.ts';
import { isOwnProgram, makesCluster } from '../../../runs/timeline/growth.ts';
import { controls, useStore } from '../../store/index.ts';
import { switchMaster } from '../../store/actions/switching.ts';
import { focusNextSteps, focusNode, focusStage, isKeyboardFocus } from '../../ui/keyboard/focus.ts';
import { isLoadOffer, isInOfferGroup } from '../../../offers/actions/offer.ts';
import type { Offer } from '../../../offers/actions/offer.ts';

/** The kinds of offer that take several steps in virtual time, and so start playback. */
const multiStepOfferKinds: readonly Offer['kind'][] = [
  'newReplica',
  'newSentinels',
  'makeCluster',
  'scaleIn',
  'job',
  'followMaster',
];

/**
 * Performs an offer's actions, then focuses its node or the stage. After a change of load or membership, the
 * keyboard focus moves to the story's next suggestions instead.
 */
export function performOffer(offer: Offer | Pick<Offer, 'actions'>): void {
  if ('kind' in offer && (isLoadOffer(offer) || multiStepOfferKinds.includes(offer.kind)))
    return performOfferAndPlay(offer, focusNextSteps);
  if ('kind' in offer && (isInOfferGroup('members', offer) || offer.kind === 'follow'))
    return performAndFocus(offer.actions, () => focusNextSteps() || focusNode(offer.who));
  if ('steps' in offer && offer.steps) void switchMaster(offer.steps);
  else controls.perform(...offer.actions);
  if (useStore.getState().presenting && !useStore.getState().playing) controls.skip();
  focusStage('who' in offer ? offer.who : undefined);
}

const startsCache = (action: Action): boolean => action.type === 'workload' && action.app === 'cache';

/**
 * Performs an offer and starts playback, because its effect shows only while time passes. An offer that makes
 * a cluster or starts the cache also opens the Shards view.
 */
export function performOfferAndPlay({ actions }: Offer, focusNext?: () => void): void {
  if (actions.some((action) => makesCluster(action) || startsCache(action))) controls.showView('shards');
  performAndFocus(actions, focusNext);
  controls.play();
}

/**
 * Performs actions, and then moves the focus: to the stage after a click, or with `focusNext` after a key
 * press. Without `focusNext`, a key press leaves the focus where it is.
 */
export function performAndFocus(actions: readonly Action[], focusNext?: () => void): void {
  const byKeyboard = isKeyboardFocus();
  controls.perform(...actions);
  if (byKeyboard) focusNext?.();
  else focusStage();
}

/**
 * Formats an action as the command line that a server or redis-cli gets. Returns null for actions that are no
 * commands, such as a kill.
 */
export function commandLineOfAction(action: Action, cli: string): string | null {
  if (action.type === 'command') return `${action.id}> ${action.argv.map(quoteArgument).join(' ')}`;
  if (action.type !== 'operate') return null;
  const program = isOwnProgram(action.argv) ? 'operator' : `${cli} --cluster`;
  return `${program} ${action.argv.map(quoteArgument).join(' ')}`;
}
