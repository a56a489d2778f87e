// Finds the offer with the same actions in the other of two compared worlds. Pure.
import { newcomerMeetOffers } from './clusterOffers';
import { growthOffers, remedies } from './loadOffers';
import type { ComparedWorld, Offer, OfferContext } from './offer';
import { offersFor, offersForAll } from './offers';
import { allRepairs, curesIn, restartAllOffers } from './repairs';
import { precautions, urgentRescues } from './rescues';
import { withVersionFor } from './translation';

/**
 * Yields the offers among which to look for a match, the cheapest to compute first. Most are in the menu of a
 * node that the offer names.
 */
function* offersAbout({ who, whom }: Offer, context: OfferContext): Generator<Offer> {
  for (const node of context.nodes)
    if (node.name === who || node.name === whom) yield* offersFor(node, context);
  for (const offers of [
    offersForAll,
    restartAllOffers,
    allRepairs,
    curesIn,
    urgentRescues,
    precautions,
    newcomerMeetOffers,
    remedies,
    growthOffers,
  ])
    yield* offers(context);
}

/** Returns the other world's offer of the same kind and with the same actions, or null if it has none. */
export function counterpartOf(offer: Offer, { context, version }: ComparedWorld): Offer | null {
  const actions = JSON.stringify(
    offer.actions.map((action) => (version ? withVersionFor(action, version) : action)),
  );
  for (const each of offersAbout(offer, context))
    if (each.kind === offer.kind && JSON.stringify(each.actions) === actions) return each;
  return null;
}
