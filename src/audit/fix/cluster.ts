// Proposes fix plans for a cluster, and lists the servers that it lacks if no plan is enough.
// Boundary: planFix.ts has each plan judged, and chooses one.
import type { DeploymentLayout } from '../verdict/layout';
import type { Model } from '../verdict/model';
import { clusterSteps } from './clusterSteps';
import { groupBy, hostsAndZonesIn } from './domains';
import type { FailureDomains, FailureDomain } from './domains';
import type { FixStep, FixShortage } from './fix';
import { draftOf, shortfall } from './draft';
import type { FixDraft } from './draft';
import { spreadMasters } from './spreadMasters';
import { spreadReplicas } from './spreadReplicas';

const MIN_MASTERS = 3;

/**
 * The sequences of planning passes to try on a cluster, each of which gives one plan. Moving replicas first
 * often brings one to where a master is needed. Choosing masters first avoids moves that a failover makes
 * unnecessary.
 */
const searchOrders = [
  [spreadReplicas, spreadMasters, spreadReplicas],
  [spreadMasters, spreadReplicas],
];

/**
 * Returns candidate plans. Each tries to make the cluster survive the loss of any one domain in `guarded`.
 */
export function clusterPlans(
  model: Model,
  layout: DeploymentLayout,
  domains: FailureDomains,
  guarded: ReadonlySet<FailureDomain>,
): readonly (readonly FixStep[])[] {
  const start = draftOf(model, layout, domains, guarded);
  const copy = (): FixDraft => ({
    ...start,
    shards: start.shards.map((shard) => ({ ...shard })),
    idle: new Set(start.idle),
  });
  const isCrowded = [...groupBy(start.shards, ({ master }) => master.top).values()].some(
    ({ length }) => length > start.mostMasters,
  );
  return (isCrowded ? searchOrders : [[spreadReplicas]]).flatMap((search) => {
    const goal = copy();
    for (const spread of search) spread(goal);
    const steps = clusterSteps(model, copy(), goal.shards);
    return steps ? [steps] : [];
  });
}

export function missingInCluster(
  model: Model,
  layout: DeploymentLayout,
  domains: FailureDomains,
): readonly FixShortage[] {
  const draft = draftOf(model, layout, domains, new Set(domains.all));
  spreadReplicas(draft);
  const votes = missingVotes(draft);
  const lacks = draft.shards.flatMap((shard) => {
    const { master, replicas } = shard;
    if (draft.risk(master, replicas) === 0) return [];
    const all = [...new Set([master, ...replicas].flatMap(({ top }) => top ?? []))];
    const counts = all.map((top) => shortfall(shard, top));
    const outside = hostsAndZonesIn(all.filter((_, index) => (counts[index] ?? 0) > 0));
    return [{ master: master.name, count: Math.max(1, ...counts), outside }];
  });
  const replicas = [...groupBy(lacks, ({ outside }) => JSON.stringify(outside)).values()].map(
    (group): FixShortage => ({
      type: 'replica',
      count: group.reduce((sum, { count }) => sum + count, 0),
      masters: group.map(({ master }) => master),
      outside: group[0]?.outside ?? [],
    }),
  );
  return [...votes, ...replicas];
}

/**
 * Returns the masters, servers or domains that are missing for a majority of masters to survive any one loss.
 * A domain can hold at most `maxLostMasters` masters, and no more than it has servers.
 */
function missingVotes({ shards, idle, mostMasters }: FixDraft): readonly FixShortage[] {
  const masters = Math.max(shards.length, MIN_MASTERS);
  const most = Math.max(mostMasters, 1);
  const more: readonly FixShortage[] =
    masters > shards.length ? [{ type: 'master', count: masters - shards.length }] : [];
  const nodes = [...idle, ...shards.flatMap(({ master, replicas }) => [master, ...replicas])];
  const tops = [...groupBy(nodes, ({ top }) => top)].flatMap(([top, { length }]) =>
    top ? [{ top, length }] : [],
  );
  const count = masters - tops.reduce((sum, { length }) => sum + Math.min(length, most), 0);
  const outside = hostsAndZonesIn(tops.filter(({ length }) => length >= most).map(({ top }) => top));
  if (count <= 0 || outside.length === 0) return more;
  const need = Math.ceil(masters / most);
  if (tops.length >= need) return [...more, { type: 'replica', count, masters: [], outside }];
  const of = outside.some((domain) => domain.of === 'zone') ? 'zone' : 'host';
  return [...more, { type: 'domain', of, have: tops.length, need, masters }];
}
