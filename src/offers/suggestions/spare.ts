// Chooses what to suggest in a scenario that kills a replica, waits for a spare replica to migrate to its
// master, and then kills that master. The usual suggestion, a restart, would prevent the migration. Pure.
import { isAllServed, isUp } from '../../story/state/run';
import type { Suggestion } from '../../story/state/guide';
import { replicasOf, serverNamed } from '../actions/offer';
import type { Offer, OfferContext } from '../actions/offer';
import { lifecycleOffers } from '../available/offers';

/**
 * Returns the offer to kill the master that lost its replica, once the master has a connected replica again,
 * and an empty list until then. The guide's `steps` name the lost replica first, and then its master. Returns
 * null, so that `rankOffers` chooses as in any other run, if the lost replica is not dead or has another
 * master, or if there is a cut, an outage or another stopped server.
 */
export function spareOffers(context: OfferContext, steps: readonly Suggestion[]): readonly Offer[] | null {
  const { servers, cuts } = context;
  const [lost, orphan] = steps.map(({ who }) => serverNamed(context, who));
  if (!orphan || lost?.process !== 'dead' || lost.master !== orphan.name) return null;
  if (cuts.length > 0 || !isAllServed(context) || !servers.every((one) => one === lost || isUp(one)))
    return null;
  const isCopied = replicasOf(orphan, context).some((one) => isUp(one) && one.linkUp);
  return isCopied ? lifecycleOffers(orphan).filter(({ kind }) => kind === 'kill') : [];
}
