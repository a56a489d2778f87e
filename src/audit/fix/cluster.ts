// Proposes fix plans for a cluster.
// Boundary: planFix.ts has each plan judged, and chooses one.
import { groupBy } from '../../runs/lists.ts';
import type { DeploymentLayout } from '../verdict/layout.ts';
import type { Model } from '../verdict/model.ts';
import { clusterSteps } from './clusterSteps.ts';
import type { FailureDomains, FailureDomain } from './domains.ts';
import type { FixStep } from './fix.ts';
import { draftOf } from './draft.ts';
import type { FixDraft } from './draft.ts';
import { spreadMasters } from './spreadMasters.ts';
import { spreadReplicas } from './spreadReplicas.ts';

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
