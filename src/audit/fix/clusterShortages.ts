// Lists the servers that a cluster lacks to survive any one loss, and where to put them.
// Boundary: it moves no replica, so the list holds for the cluster as it is. planFix.ts chooses the commands
// that come before.
import { groupBy } from '../../runs/lists.ts';
import type { DeploymentLayout } from '../verdict/layout.ts';
import type { Model } from '../verdict/model.ts';
import { hostsAndZonesIn, placeOf } from './domains.ts';
import type { FailureDomain, FailureDomains } from './domains.ts';
import { draftOf, shortfall } from './draft.ts';
import type { DraftShard, FixDraft } from './draft.ts';
import type { FixShortage, NewServerPlace } from './fix.ts';
import { mastersByDomain, promoteInPlace } from './spreadMasters.ts';

const MIN_MASTERS = 3;

export function missingInCluster(
  model: Model,
  layout: DeploymentLayout,
  domains: FailureDomains,
): readonly FixShortage[] {
  const draft = draftOf(model, layout, domains, new Set(domains.all));
  const { shortages, shards, needsFailovers } = missingVotes(model, {
    ...draft,
    mostMasters: Math.max(draft.mostMasters, 1),
  });
  return [
    ...shortages,
    ...missingReplicas(model, shards),
    ...(needsFailovers ? [{ type: 'failovers' } as const] : []),
  ];
}

/** Returns the replicas that each shard needs to accept writes after any one loss. */
function missingReplicas(model: Model, shards: readonly DraftShard[]): readonly FixShortage[] {
  const lacks = shards.flatMap((shard) => {
    const tops = new Set([shard.master, ...shard.replicas].flatMap(({ top }) => top ?? []));
    const short = [...tops].filter((top) => shortfall(shard, top) > 0);
    const count = Math.max(0, ...short.map((top) => shortfall(shard, top)));
    return count > 0 ? [{ master: shard.master.name, count, outside: hostsAndZonesIn(model, short) }] : [];
  });
  return [...groupBy(lacks, ({ count, outside }) => JSON.stringify([count, outside])).values()].flatMap(
    ([first, ...others]): readonly FixShortage[] => {
      if (!first) return [];
      const masters = [first, ...others].map(({ master }) => master);
      return [{ type: 'replica', count: first.count, masters, outside: first.outside }];
    },
  );
}

/**
 * Returns the servers that are missing for a majority of masters to survive any one loss, and the shards with
 * these servers in them. A domain with too many masters first gives up those that have a replica elsewhere.
 */
function missingVotes(model: Model, draft: FixDraft) {
  const spread = { ...draft, shards: draft.shards.map((shard) => ({ ...shard })) };
  promoteInPlace(spread);
  const today = new Map(spread.shards.map((shard, index) => [shard, draft.shards[index] ?? shard]));
  const riskOf = ({ master, replicas }: DraftShard): number => draft.risk(master, replicas);
  // A shard that needs a replica anyway saves a server.
  const surplus = [...mastersByDomain(spread).values()].flatMap((here) =>
    here
      .map((shard) => today.get(shard) ?? shard)
      .toSorted((a, b) => riskOf(b) - riskOf(a))
      .slice(0, Math.max(0, here.length - draft.mostMasters)),
  );
  const { reason, takeRoom } = roomForMasters(model, spread);
  const arrivals = new Map(surplus.map((shard) => [shard, takeRoom()]));
  const heirs = [...groupBy(arrivals, ([, place]) => place)].map(([place, group]): FixShortage => ({
    type: 'futureMaster',
    masters: group.map(([{ master }]) => master.name),
    place,
  }));
  const replicas = 1 + Math.max(0, ...draft.shards.map(({ master }) => master.minReplicas));
  const masters = [2, MIN_MASTERS]
    .filter((number) => number > draft.shards.length)
    .map((number): FixShortage => ({ type: 'master', number, replicas, place: takeRoom() }));
  // The new server is in none of its shard's domains, or a failover would have been enough.
  const shards = draft.shards.map((shard) => {
    const added = { ...shard.master, name: '', domains: [], top: undefined, canTakeOver: true };
    return arrivals.has(shard) ? { ...shard, replicas: [...shard.replicas, added] } : shard;
  });
  return {
    shortages: [...(heirs.length > 0 ? reason : []), ...heirs, ...masters],
    shards,
    needsFailovers: heirs.length > 0 || [...today].some(([shard, { master }]) => shard.master !== master),
  };
}

/**
 * Hands out the places where one more master can run: first in the existing hosts or zones, then in new ones.
 * `reason` says why new ones are needed, if there are too few.
 */
function roomForMasters(model: Model, draft: FixDraft) {
  const { shards, idle, mostMasters } = draft;
  const nodes = [...shards.flatMap(({ master, replicas }) => [master, ...replicas]), ...idle];
  const tops: readonly FailureDomain[] = [...new Set(nodes.flatMap(({ top }) => top ?? []))];
  const of = tops.some((top) => top.of === 'zone') ? 'zone' : 'host';
  const taken = mastersByDomain(draft);
  const room = tops.flatMap((top) => {
    const place = placeOf(model, top);
    const free = Math.max(0, mostMasters - (taken.get(top)?.length ?? 0));
    return place ? Array<NewServerPlace>(free).fill(place) : [];
  });
  let opened = 0;
  const takeRoom = (): NewServerPlace => {
    const place = room.shift();
    if (place) return place;
    const fresh = { of, isAnother: opened++ > 0 } as const;
    for (let left = mostMasters - 1; left > 0; left--) room.push(fresh);
    return fresh;
  };
  const masters = Math.max(shards.length, MIN_MASTERS);
  const need = Math.ceil(masters / mostMasters);
  const reason: readonly FixShortage[] =
    tops.length < need ? [{ type: 'domain', of, have: tops.length, need, masters }] : [];
  return { reason, takeRoom };
}
