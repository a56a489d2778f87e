// Groups the workload's latest requests by the server that they are meant for. Pure.
import { isWorkloadName } from '../../engine/names';
import type { TracedRequest } from '../../engine/survey/view';
import { unpackRequests } from '../../worker/frames/requests';
import type { NodeView, StageInput } from './stage';
import { MOST_WITH_MESSAGES } from '../../engine/config';

type Input = Pick<StageInput, 'requests' | 'hidesConditions'>;

/** The requests of each server, by its process index. */
type Grouped = ReadonlyMap<number, readonly TracedRequest[]>;

const none: Grouped = new Map();
const grouped = new WeakMap<Float64Array, Grouped>();

/**
 * Returns the workload's latest requests, grouped by server and cached. Empty while a student looks for a
 * fault, since the failures would give it away.
 */
export function requestsByServer({ requests, hidesConditions }: Input): Grouped {
  if (!requests || hidesConditions) return none;
  const cached = grouped.get(requests);
  if (cached) return cached;
  const groups = new Map<number, TracedRequest[]>();
  for (const request of unpackRequests(requests)) {
    const group = groups.get(request.server);
    if (group) group.push(request);
    else groups.set(request.server, [request]);
  }
  grouped.set(requests, groups);
  return groups;
}

/** Returns how many requests have failed because of this server in the last second. */
export function failingAt({ index }: NodeView, input: Input): number {
  const requests = requestsByServer(input).get(index) ?? [];
  return Math.round(requests.reduce((sum, { failedAt, weight }) => sum + (failedAt >= 0 ? weight : 0), 0));
}

export const hasWorkload = ({ processes, whatIf }: StageInput): boolean =>
  !whatIf && processes.findLast(isWorkloadName) !== undefined;

/**
 * Returns the names of the masters that refuse requests only because the cluster is down. Empty in a large
 * cluster, and without requests.
 */
export function refusingIn(input: StageInput): ReadonlySet<string | null> {
  if (input.nodes.length > MOST_WITH_MESSAGES || requestsByServer(input).size === 0) return new Set();
  return new Set(
    input.ring.flatMap(({ owner, readBlocker }) => (readBlocker?.cause === 'clusterDown' ? owner : [])),
  );
}
