// Reads what CLUSTER INFO shows by itself, when there is no list of nodes.
// Boundary: it has only counts, and names no server.
import { toCount } from '../sighting';
import type { Info } from '../sighting';
import { SLOTS } from './slotOwners';
import type { ClusterCounts } from '../topology';

/** Whether the cluster is down, or has slots that have failed or have no owner. */
export const failsNow = ({ isDown, failed, unowned }: ClusterCounts): boolean =>
  isDown || failed + unowned > 0;

/** Returns how many masters at least have no replica, because there are too few other nodes. */
export const bareMasters = ({ nodes, masters }: ClusterCounts): number =>
  nodes < masters ? 0 : Math.max(0, 2 * masters - nodes);

/**
 * Returns the counts of the CLUSTER INFO that shows the worst trouble, if any does. A lone node without slots
 * is skipped, since it says nothing about a cluster.
 */
export function troubledCountsIn(infos: readonly Info[]): ClusterCounts | undefined {
  const all = infos
    .filter(({ fields }) => fields.has('cluster_state'))
    .map(({ fields }) => ({
      isDown: fields.get('cluster_state') === 'fail',
      failed: toCount(fields.get('cluster_slots_fail')) ?? 0,
      unowned: Math.max(0, SLOTS - (toCount(fields.get('cluster_slots_assigned')) ?? SLOTS)),
      nodes: toCount(fields.get('cluster_known_nodes')) ?? 0,
      masters: toCount(fields.get('cluster_size')) ?? 0,
    }))
    .filter(({ nodes, unowned }) => nodes !== 1 || unowned < SLOTS);
  return all.find(({ isDown }) => isDown) ?? all.find(failsNow) ?? all.find((one) => bareMasters(one) > 0);
}
