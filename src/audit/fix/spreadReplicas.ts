// Moves replicas in a draft, greedily, until every shard survives the loss of any one domain or no move
// helps. A shard takes a spare server, or takes one that another shard needs and replaces it.
// Boundary: the masters do not change.
import { groupBy } from '../../runs/lists.ts';
import { reassignAllReplicas } from './reshape.ts';
import { riskOfLosing, moveReplica, withoutNode } from './draft.ts';
import type { FixDraft, DraftNode, DraftShard } from './draft.ts';

/** A replica or idle server that could move to another shard, and how much that would harm its own. */
interface MoveCandidate {
  readonly node: DraftNode;
  /** The shard that the server is in now, or null for an idle server. */
  readonly from: DraftShard | null;
  readonly harm: number;
  /** A key that is equal for interchangeable candidates. */
  readonly kind: string;
}

/**
 * The most failure domains (hosts or zones) from which the planner tries servers as a shard's new replica.
 * Servers in one domain do the same for a shard, so a few represent all.
 */
const MAX_CANDIDATE_DOMAINS = 4;

type Moves = readonly (readonly [MoveCandidate, to: DraftShard])[];

export function spreadReplicas(draft: FixDraft): void {
  const offers = new Map<DraftNode, MoveCandidate>();
  const list = (from: DraftShard | null): void => {
    const shape = from ? shapeOf(from) : '';
    for (const node of from?.replicas ?? draft.idle) {
      const harm = riskOfLosing(draft, from, node);
      offers.set(node, { node, from, harm, kind: `${node.top?.index} ${harm} ${shape}` });
    }
  };
  [null, ...draft.shards].forEach(list);
  const isAtRisk = ({ master, replicas }: DraftShard): boolean => draft.risk(master, replicas) > 0;
  for (let hasMoved = true; hasMoved;) {
    hasMoved = false;
    // If nothing has helped one shard, skip similar shards in this round.
    const helpless = new Set<string>();
    // The domain with the most shards at risk chooses first: its shards cannot help each other.
    const groups = [...groupBy(draft.shards.filter(isAtRisk), ({ master }) => master.top).values()];
    for (const shard of groups.toSorted((a, b) => b.length - a.length).flat()) {
      const kind = `${draft.risk(shard.master, shard.replicas)} ${shapeOf(shard)}`;
      if (!isAtRisk(shard) || helpless.has(kind)) continue;
      const alike = groupBy(offers.values(), (offer) => (offer.from === shard ? offer : offer.kind));
      const moves = findImprovingMoves(
        draft,
        shard,
        [...alike.values()].flatMap((same) => same.slice(0, 2)),
      );
      if (moves.length === 0) helpless.add(kind);
      for (const [{ node, from }, to] of moves) {
        moveReplica(draft, node, from, to);
        [from, to].forEach(list);
        hasMoved = true;
      }
    }
  }
  if (draft.shards.some(isAtRisk)) reassignAllReplicas(draft);
}

const shapeOf = ({ master, replicas }: DraftShard): string =>
  [master, ...replicas].map(({ top }) => top?.index).join();

/** Returns one or two moves that help `shard` and lower the risk of the whole cluster, or none. */
function findImprovingMoves(draft: FixDraft, shard: DraftShard, offers: readonly MoveCandidate[]): Moves {
  const { risk } = draft;
  const { master, replicas } = shard;
  const before = risk(master, replicas);
  const gainOf = (node: DraftNode): number => before - risk(master, [...replicas, node]);
  const helpful = offers
    .filter(({ from }) => from !== shard)
    .map((offer) => ({ offer, gain: gainOf(offer.node) }))
    .filter(({ gain }) => gain > 0);
  const spare = bestByScore(helpful, ({ offer, gain }) => gain - offer.harm);
  if (spare?.offer.harm === 0) return [[spare.offer, shard]];
  const refills = [
    ...oneOfEachKind(offers.filter(({ from }) => from === shard)),
    ...oneOfEachKind(offers.filter(({ from, harm }) => from !== shard && harm === 0)),
  ];
  const pairs = helpful.flatMap(({ offer, gain }) => {
    const { node, from } = offer;
    if (!from) return [];
    const rest = withoutNode(from.replicas, node);
    const was = risk(from.master, from.replicas);
    return refills
      .filter((refill) => refill.from !== from)
      .map((refill) => {
        const here =
          refill.from === shard ? before - risk(master, [...withoutNode(replicas, refill.node), node]) : gain;
        return { offer, refill, from, gain: here + was - risk(from.master, [...rest, refill.node]) };
      });
  });
  // A swap uses up no spare server, which a later shard may need.
  const pair = bestByScore(pairs, ({ gain, refill }) =>
    gain > 0 ? gain + Number(refill.from === shard) / 2 : 0,
  );
  if (!pair) return spare ? [[spare.offer, shard]] : [];
  return [
    [pair.offer, shard],
    [pair.refill, pair.from],
  ];
}

const oneOfEachKind = (offers: readonly MoveCandidate[]): readonly MoveCandidate[] =>
  [...groupBy(offers, ({ node }) => node.top).values()]
    .slice(0, MAX_CANDIDATE_DOMAINS)
    .flatMap((kind) => kind.slice(0, 2));

/** Returns the first item with the highest score, or undefined if no score is above 0. */
function bestByScore<Item>(items: readonly Item[], scoreOf: (item: Item) => number): Item | undefined {
  let found: Item | undefined;
  let highest = 0;
  for (const item of items) {
    const score = scoreOf(item);
    if (score > highest) [found, highest] = [item, score];
  }
  return found;
}
