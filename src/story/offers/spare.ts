// The suggestions of a guide that waits for a replica to migrate. The usual restart would prevent that migration. Pure.
import { isAllServed, isUp } from '../state/run';
import type { Suggestion } from '../state/guide';
import { replicasOf, serverNamed } from './offer';
import type { Offer, OfferContext } from './offer';
import { lifecycleOffers } from './offers';

/**
 * Suggests nothing until the orphaned master has a replica again, and then its kill. Returns null if the run has gone another way.
 * The guide's `steps` name the lost replica first, and then its master.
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
