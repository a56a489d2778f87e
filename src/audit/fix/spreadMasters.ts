// Promotes replicas in a draft until a majority of the masters survives the loss of any one domain.
// Source: SPEC F5, E1. Boundary: it may leave a shard at risk, which spreadReplicas.ts repairs.
import { groupBy } from '../../runs/lists.ts';
import type { FailureDomain } from './domains.ts';
import { riskOfLosing, moveReplica, promoteReplica, withoutNode } from './draft.ts';
import type { FixDraft, DraftNode, DraftShard } from './draft.ts';

type TopDomain = FailureDomain | undefined;
export type Failover = readonly [shard: DraftShard, replica: DraftNode];

/**
 * The longest chain of failovers to try. A longer one has more steps than moving a replica in from elsewhere.
 */
const MAX_FAILOVER_CHAIN = 3;

export const mastersByDomain = ({ shards }: FixDraft): ReadonlyMap<TopDomain, readonly DraftShard[]> =>
  groupBy(shards, ({ master }) => master.top);

/** Spreads the masters by failovers, and moves a replica in where a shard has none in a domain with room. */
export const spreadMasters = (draft: FixDraft): void => spread(draft, fetchMaster);

/** Spreads the masters as far as failovers alone can. */
export const promoteInPlace = (draft: FixDraft): void => spread(draft, () => false);

function spread(draft: FixDraft, lastResort: typeof fetchMaster): void {
  if (draft.mostMasters === 0) return;
  for (const top of mastersByDomain(draft).keys())
    while (moveOneMasterOut(draft, top, lastResort)) {
      // Each round takes one master out of the domain.
    }
}

function moveOneMasterOut(draft: FixDraft, top: TopDomain, lastResort: typeof fetchMaster): boolean {
  const masters = mastersByDomain(draft);
  const here = masters.get(top) ?? [];
  if (!top || here.length <= draft.mostMasters) return false;
  const hasRoom = (node: DraftNode): boolean =>
    !node.top || (masters.get(node.top)?.length ?? 0) < draft.mostMasters;
  const chain = shortestFailoverChain(top, masters, hasRoom);
  for (const [shard, replica] of chain ?? []) promoteReplica(shard, replica);
  return chain !== null || lastResort(draft, here, hasRoom);
}

/**
 * Returns a replica's rank for promotion, where lower is better. One that was barred on purpose, or whose
 * zone is unknown, comes last.
 */
const rankOf = ({ canTakeOver, top }: DraftNode): number =>
  2 * Number(!canTakeOver) + Number(top?.of !== 'zone');

/**
 * Returns the shortest chain of failovers that shifts one master from `start` to a domain with room, or null.
 * It is a breadth-first search.
 */
function shortestFailoverChain(
  start: TopDomain,
  masters: ReadonlyMap<TopDomain, readonly DraftShard[]>,
  hasRoom: (node: DraftNode) => boolean,
): readonly Failover[] | null {
  const chains = new Map<TopDomain, readonly Failover[]>([[start, []]]);
  for (const [top, chain] of chains) {
    if (chain.length === MAX_FAILOVER_CHAIN) break;
    const failovers = (masters.get(top) ?? [])
      .flatMap((shard) => shard.replicas.map((replica): Failover => [shard, replica]))
      .toSorted(([, a], [, b]) => rankOf(a) - rankOf(b));
    for (const failover of failovers) {
      const [, replica] = failover;
      if (hasRoom(replica)) return [...chain, failover];
      if (!chains.has(replica.top)) chains.set(replica.top, [...chain, failover]);
    }
  }
  return null;
}

/**
 * Moves a server from a domain with room into one of these shards, and promotes it. This is for shards that
 * have no replica in such a domain. Returns whether it found one.
 */
function fetchMaster(
  draft: FixDraft,
  shards: readonly DraftShard[],
  hasRoom: (node: DraftNode) => boolean,
): boolean {
  const riskOf = ({ master, replicas }: DraftShard): number => draft.risk(master, replicas);
  const offers = [
    ...[...draft.idle].map((node) => ({ node, from: null })),
    ...draft.shards.flatMap((from) => from.replicas.map((node) => ({ node, from }))),
  ]
    .filter(({ node }) => hasRoom(node))
    .map((offer) => ({ ...offer, harm: riskOfLosing(draft, offer.from, offer.node) }));
  const [offer] = offers.toSorted((a, b) => a.harm - b.harm || rankOf(a.node) - rankOf(b.node));
  if (!offer) return false;
  const { node, from } = offer;
  // Prefer the shard that needs a replica anyway, or whose own replica can fill the gap.
  const riskAfterSwap = ({ replicas: [first] }: DraftShard): number =>
    from ? draft.risk(from.master, [...withoutNode(from.replicas, node), ...(first ? [first] : [])]) : 0;
  const [to] = shards.toSorted((a, b) => riskOf(b) - riskOf(a) || riskAfterSwap(a) - riskAfterSwap(b));
  if (!to) return false;
  moveReplica(draft, node, from, to);
  promoteReplica(to, node);
  return true;
}
