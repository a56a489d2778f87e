// Whether a cluster replica may stand for election. Source: SPEC E1, E2. Boundary: reads only.
import type { NodeState } from '../cluster/cluster.ts';
import { dataAge, oldestData } from '../cluster/election.ts';
import type { Instant } from '../kernel/time.ts';

/** Returns whether its settings let it stand, and whether its data are young enough at `now`. Ages are in ms. */
export function standingOf(node: NodeState, now: number) {
  const age = dataAge(node, { now: now as Instant });
  const limit = oldestData(node);
  return {
    isAllowed: !node.server.parameters['cluster-replica-no-failover'],
    isFresh: age <= limit,
    age,
    limit,
  };
}
