// The suggestions of the scenario with a spare replica, once n2 has lost its own. A restart would come before the migration. Pure.
import { isAllServed, isUp } from '../state/run';
import { replicasOf, serverNamed } from './offer';
import type { Offer, OfferContext } from './offer';
import { lifeOffers } from './offers';

/** None until n2 has a replica again, then its kill. Null if the run has gone another way. */
export function spareOffers(context: OfferContext): readonly Offer[] | null {
  const { servers, cuts } = context;
  const [orphan, lost] = ['n2', 'n5'].map((name) => serverNamed(context, name));
  if (!orphan || lost?.process !== 'dead' || lost.master !== orphan.name) return null;
  if (cuts.length > 0 || !isAllServed(context) || !servers.every((one) => one === lost || isUp(one)))
    return null;
  const isCopied = replicasOf(orphan, context).some((one) => isUp(one) && one.linkUp);
  return isCopied ? lifeOffers(orphan).filter(({ kind }) => kind === 'kill') : [];
}
