// The entries of a node's context menu: its faults in a fixed order, the suggested repairs that concern it, its
// usual offers, then the offers to remove it. Pure.
import { isUp } from '../../story/state/run.ts';
import type { NodeView } from '../../story/state/run.ts';
import { scaleInOffers } from '../available/growth.ts';
import { rankOffers } from '../suggestions/ranking.ts';
import { createOffer, isLoadOffer, isInOfferGroup, isReplica, offerId } from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { cutOffOffers } from '../available/networkOffers.ts';
import { lifecycleOffers, topOffersForNode, offersForNode } from '../available/offers.ts';

const FAULT_KINDS: readonly Offer['kind'][] = ['kill', 'unplug', 'freeze', 'cutOff'];

/** The most entries between a node's faults and those that remove the node. */
export const MAX_USUAL_ENTRIES = 3;

/** Replaces each of `entries`, which have no actions, with the same offer in `possible`, if there is one. */
export const withPossibleActions = (entries: readonly Offer[], possible: readonly Offer[]): Offer[] =>
  entries.map((entry) => possible.find((offer) => offerId(offer) === offerId(entry)) ?? entry);

/** Returns the faults with which a node's menu begins in every state. */
export const faultEntries = (node: NodeView, context: OfferContext): readonly Offer[] =>
  withPossibleActions(
    FAULT_KINDS.map((kind) => createOffer(kind, { who: node })),
    [...lifecycleOffers(node), ...cutOffOffers(node, context)],
  );

/** Returns "Make it the master" for a running replica. It keeps its place while it is impossible. */
const promotionEntries = (node: NodeView, context: OfferContext): readonly Offer[] =>
  isUp(node) && isReplica(node)
    ? withPossibleActions([createOffer('promote', { who: node })], offersForNode(node, context))
    : [];

const distinct = (offers: readonly Offer[]): Offer[] =>
  offers.filter(
    (offer) => offers.find(({ kind, who }) => kind === offer.kind && who === offer.who) === offer,
  );

/** Returns the entries of a node's menu in the playground. */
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
  const [first, ...others] = [...repairs, ...topOffersForNode(node, context, MAX_USUAL_ENTRIES)];
  const usual = distinct([
    ...faultEntries(node, context),
    ...(first ? [first] : []),
    ...promotionEntries(node, context),
    ...others,
  ]).slice(0, FAULT_KINDS.length + MAX_USUAL_ENTRIES);
  const leaving = scaleInOffers(context).filter(({ who }) => who === node.name);
  if (leaving.length > 0) return [...usual, ...leaving];
  return distinct([
    ...usual,
    ...offersForNode(node, context).filter(({ kind }) => kind === 'empty' || kind === 'remove'),
  ]);
}
