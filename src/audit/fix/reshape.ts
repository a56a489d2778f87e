// Reassigns the replicas of all shards at once, by bipartite matching. This is the last resort when
// min-replicas-to-write leaves no spare server, and one or two moves do not help.
// A shard survives any one loss if it has `maxPerPlace + survivors` servers, with at most `maxPerPlace` in
// each domain.
import { groupBy } from '../../runs/lists.ts';
import type { FailureDomain } from './domains.ts';
import { moveReplica } from './draft.ts';
import type { FixDraft, DraftNode, DraftShard } from './draft.ts';

/**
 * The largest failure domain of a server whose loss the plan must survive, or the server itself if it is in
 * none.
 */
type Place = FailureDomain | DraftNode;
const placeOf = (node: DraftNode): Place => node.top ?? node;

interface Quota {
  readonly shard: DraftShard;
  readonly most: number;
  /** How many servers the shard gets from each place, including its master. */
  readonly counts: Map<Place, number>;
}

/**
 * Moves replicas in `draft` so that every shard survives the loss of any one domain. It changes nothing if
 * there are too few servers.
 */
export function reassignAllReplicas(draft: FixDraft): void {
  const membersOf = ({ master, replicas }: DraftShard): readonly DraftNode[] => [master, ...replicas];
  const nodes = [...draft.idle, ...draft.shards.flatMap(membersOf)];
  const survivors = 1 + Math.max(...nodes.map(({ minReplicas }) => minReplicas));
  const free = new Map([...groupBy(nodes, placeOf)].map(([place, { length }]) => [place, length]));
  const peakOf = (shard: DraftShard): number =>
    Math.min(
      survivors,
      Math.max(...[...groupBy(membersOf(shard), placeOf).values()].map(({ length }) => length)),
    );
  const shards = draft.shards.toSorted((a, b) => peakOf(b) - peakOf(a));
  const today = shards.reduce((sum, shard) => sum + peakOf(shard), 0);
  const total = feasibleQuotaSum([...free.values()], shards.length, survivors, today);
  if (total === undefined) return;
  const quotas = shards.map((shard, index): Quota => {
    const most = Math.floor(total / shards.length) + Number(index < total % shards.length);
    const quota = { shard, most, counts: new Map<Place, number>() };
    for (const place of membersOf(shard).map(placeOf))
      if (countIn(quota, place) < most && sizeOf(quota) < most + survivors) take(quota, place, 1, free);
    return quota;
  });
  for (const quota of quotas)
    while (sizeOf(quota) < quota.most + survivors) if (!augment(quota, quotas, free, new Set())) return;
  applyQuotas(draft, quotas);
}

/**
 * Returns a total for the shards' limits of servers in one place (`Quota.most`) for which there are enough
 * servers, as close as possible to `today`, or undefined if there is none. `sizes` has the number of servers
 * in each place, and `survivors` is how many each shard must keep after a loss.
 */
const feasibleQuotaSum = (sizes: readonly number[], shards: number, survivors: number, today: number) =>
  Array.from({ length: shards * (survivors - 1) + 1 }, (_, more) => shards + more)
    .toSorted((a, b) => Math.abs(a - today) - Math.abs(b - today))
    .find(
      (total) => sizes.reduce((sum, size) => sum + Math.min(size, total), 0) >= total + shards * survivors,
    );

const countIn = ({ counts }: Quota, place: Place): number => counts.get(place) ?? 0;
const sizeOf = ({ counts }: Quota): number => [...counts.values()].reduce((sum, count) => sum + count, 0);

function take(quota: Quota, place: Place, count: number, free: Map<Place, number>): void {
  quota.counts.set(place, countIn(quota, place) + count);
  free.set(place, (free.get(place) ?? 0) - count);
}

/**
 * Gives a shard one more server along an augmenting path: a free one, or one from a shard that can get
 * another instead. Returns whether it found one.
 */
function augment(quota: Quota, all: readonly Quota[], free: Map<Place, number>, seen: Set<Place>): boolean {
  const open = [...free.keys()].filter((place) => !seen.has(place) && countIn(quota, place) < quota.most);
  for (const place of open) seen.add(place);
  const release = (place: Place): boolean => {
    const canGive = (other: Quota): boolean =>
      other !== quota && countIn(other, place) > Number(placeOf(other.shard.master) === place);
    const giver = all.find((other) => canGive(other) && augment(other, all, free, seen));
    if (giver) take(giver, place, -1, free);
    return giver !== undefined;
  };
  const place = open.find((one) => (free.get(one) ?? 0) > 0) ?? open.find(release);
  if (place) take(quota, place, 1, free);
  return place !== undefined;
}

/**
 * Moves the replicas so that each shard meets its quota. Servers beyond a quota stay where they are, unless
 * another shard needs them.
 */
function applyQuotas(draft: FixDraft, quotas: readonly Quota[]): void {
  const spare: { node: DraftNode; from: DraftShard | null }[] = [...draft.idle].map((node) => ({
    node,
    from: null,
  }));
  for (const quota of quotas)
    for (const node of [quota.shard.master, ...quota.shard.replicas]) {
      const count = countIn(quota, placeOf(node));
      if (count > 0) quota.counts.set(placeOf(node), count - 1);
      else spare.push({ node, from: quota.shard });
    }
  const byPlace = groupBy(spare, ({ node }) => placeOf(node));
  for (const { shard, counts } of quotas)
    for (const [place, count] of counts)
      for (const { node, from } of byPlace.get(place)?.splice(0, count) ?? [])
        moveReplica(draft, node, from, shard);
}
