// The page's next suggestions, as offers: the world's own steps first, then repairs, then the kill of one more master. Pure.
import type { NodeView } from '../run';
import { hasSlots } from '../diagram/servers';
import { guideOf } from './guide';
import type { Suggestion } from './guide';
import { hasMaster, isMaster, isReached, replicasOf } from './offer';
import type { Offer, World } from './offer';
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
function wouldShow({ kind }: Suggestion, node: NodeView | undefined, world: World): boolean {
  if (!node) return true;
  if (kind === 'kill') return hasSlots(node) || !world.nodes.some(hasSlots);
  return kind !== 'follow' || !hasMaster(node, world);
}

/** The next step of the world's guide that can be done now. */
function guided(preset: string | null, taken: number, world: World): readonly Offer[] {
  const steps = guideOf(preset)?.steps.slice(taken) ?? [];
  return steps
    .flatMap((step) => {
      const node = world.nodes.find(({ name }) => name === step.who);
      if (!wouldShow(step, node, world)) return [];
      return (node ? offersFor(node, world) : offersForAll(world)).find(fits(step)) ?? [];
    })
    .slice(0, 1);
}

const mending = new Set<Offer['kind']>(['healAll', 'restart', 'thaw']);

/** Repairs. With a thousand nodes, each must be judged without looking at the others. */
const mendingIn = (world: World): readonly Offer[] =>
  [
    ...offersForAll(world),
    ...world.nodes.flatMap((node) => lifeOffers(node, world.apart.has(node.name))),
  ].filter(({ kind }) => mending.has(kind));

/** A replica can take over from it. */
const isReplaceable = (node: NodeView, world: World): boolean =>
  isMaster(node) &&
  hasSlots(node) &&
  isReached(node, world) &&
  replicasOf(node, world).some((replica) => isReached(replica, world));

/** `taken` is the number of a person's actions in this run. */
export function nextOffers(world: World, preset: string | null, taken: number): readonly Offer[] {
  const victim = world.nodes.find((node) => isReplaceable(node, world));
  const wanted = [
    ...guided(preset, taken, world),
    ...mendingIn(world),
    ...(victim ? lifeOffers(victim, false).filter(({ kind }) => kind === 'kill') : []),
  ];
  const key = ({ kind, who }: Offer): string => `${kind} ${who}`;
  return wanted
    .filter((offer, at) => wanted.findIndex((other) => key(other) === key(offer)) === at)
    .slice(0, most);
}
