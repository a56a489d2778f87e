// The entries of a node's context menu in the playground: the suggested repairs that concern it, its usual
// offers, then the offers to remove it. Pure.
import type { NodeView } from '../../story/state/run';
import { scaleInOffers } from '../available/growth';
import { rankOffers } from '../suggestions/ranking';
import { isLoadOffer, isInOfferGroup } from '../actions/offer';
import type { Offer, OfferContext } from '../actions/offer';
import { topOffersForNode, offersForNode } from '../available/offers';

/** How many entries a node's menu has, not counting those that remove the node. */
export const USUAL_NODE_MENU_ENTRIES = 4;

/**
 * Returns the entries of a node's menu: repairs and common offers, then those that remove the node.
 */
export function nodeMenuOffers(
  node: NodeView,
  context: OfferContext,
  preset: string | null,
): readonly Offer[] {
  const concerns = ({ who }: Offer): boolean =>
    who === node.name || (node.role === 'replica' && who === node.master);
  const repairs = (context.blockers.length > 0 ? rankOffers(context, preset) : []).filter(
    (offer) => concerns(offer) && !isLoadOffer(offer) && !isInOfferGroup('members', offer),
  );
  const distinct = (offers: readonly Offer[]) =>
    offers.filter(
      (offer) => offers.find(({ kind, who }) => kind === offer.kind && who === offer.who) === offer,
    );
  const usual = distinct([...repairs, ...topOffersForNode(node, context, USUAL_NODE_MENU_ENTRIES)]).slice(
    0,
    USUAL_NODE_MENU_ENTRIES,
  );
  const leaving = scaleInOffers(context).filter(({ who }) => who === node.name);
  if (leaving.length > 0) return [...usual, ...leaving];
  return distinct([
    ...usual,
    ...offersForNode(node, context).filter(({ kind }) => kind === 'empty' || kind === 'remove'),
  ]);
}
