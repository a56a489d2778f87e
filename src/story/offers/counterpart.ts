// What the actions of an offer mean in another world: the offer there that has the same actions, if there is one. Pure.
import { newcomerMeetOffers } from './clusterOffers';
import { growthOffers, remedies } from './loadOffers';
import type { ComparedWorld, Offer, OfferContext } from './offer';
import { offersFor, offersForAll } from './offers';
import { allRepairs, curesIn, restartAllOffers } from './repairs';
import { precautions, urgentRescues } from './rescues';
import { withVersionFor } from './translation';

/** The cheapest first: most offers are found in the menu of a node that they name. */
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

export function counterpartOf(offer: Offer, { context, version }: ComparedWorld): Offer | null {
  const actions = JSON.stringify(
    offer.actions.map((action) => (version ? withVersionFor(action, version) : action)),
  );
  for (const each of offersAbout(offer, context))
    if (each.kind === offer.kind && JSON.stringify(each.actions) === actions) return each;
  return null;
}
