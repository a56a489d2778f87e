// The page's next suggestions, as offers: the world's own steps first, then repairs, then the kill of one more master. Pure.
import type { NodeView } from '../run';
import { hasSlots } from '../diagram/servers';
import { guideOf } from './guide';
import type { Suggestion } from './guide';
import { hasMaster, isMaster, isReached, replicasOf } from './offer';
import type { Offer, OfferContext } from './offer';
import { lifeOffers, offersFor, offersForAll } from './offers';

const most = 2;

export const fits =
  ({ kind, who }: Suggestion) =>
  (offer: Offer): boolean =>
    offer.kind === kind && offer.who === who;

/**
 * In a cluster, a kill is worth seeing only if slots lose their master; a world without slots names the right node itself. A
 * replica needs another master only if it has lost its own.
 */
function wouldShow({ kind }: Suggestion, node: NodeView | undefined, context: OfferContext): boolean {
  if (!node) return true;
  if (kind === 'kill') return hasSlots(node) || !context.nodes.some(hasSlots);
  return kind !== 'follow' || !hasMaster(node, context);
}

/** The next step of the world's guide that can be done now. */
function guided(preset: string | null, taken: number, context: OfferContext): readonly Offer[] {
  const steps = guideOf(preset)?.steps.slice(taken) ?? [];
  return steps
    .flatMap((step) => {
      const node = context.nodes.find(({ name }) => name === step.who);
      if (!wouldShow(step, node, context)) return [];
      return (node ? offersFor(node, context) : offersForAll(context)).find(fits(step)) ?? [];
    })
    .slice(0, 1);
}

const mending = new Set<Offer['kind']>(['healAll', 'restart', 'thaw']);

/** Repairs. With a thousand nodes, each must be judged without looking at the others. */
const mendingIn = (context: OfferContext): readonly Offer[] =>
  [
    ...offersForAll(context),
    ...context.nodes.flatMap((node) => lifeOffers(node, context.isolated.has(node.name))),
  ].filter(({ kind }) => mending.has(kind));

/** A replica can take over from it. */
const isReplaceable = (node: NodeView, context: OfferContext): boolean =>
  isMaster(node) &&
  hasSlots(node) &&
  isReached(node, context) &&
  replicasOf(node, context).some((replica) => isReached(replica, context));

/** `taken` is the number of a person's actions in this run. */
export function nextOffers(context: OfferContext, preset: string | null, taken: number): readonly Offer[] {
  const victim = context.nodes.find((node) => isReplaceable(node, context));
  const wanted = [
    ...guided(preset, taken, context),
    ...mendingIn(context),
    ...(victim ? lifeOffers(victim, false).filter(({ kind }) => kind === 'kill') : []),
  ];
  const key = ({ kind, who }: Offer): string => `${kind} ${who}`;
  return wanted
    .filter((offer, at) => wanted.findIndex((other) => key(other) === key(offer)) === at)
    .slice(0, most);
}
