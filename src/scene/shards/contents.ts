// Decides what the cards of the Shards view need room for: a gauge, squares, a vessel, or names of keys. Pure.
import { isServer } from '../../story/state/servers.ts';
import type { StageInput } from '../diagram/input.ts';
import { hasWorkload, requestsByServer } from '../diagram/requests.ts';
import { isMigrating } from './grid.ts';

/** Returns the application, if the picture shows a workload with a job. */
export const appOf = (input: StageInput) => (hasWorkload(input) ? input.data?.app : undefined);

/** Returns the name of the replica that refuses the application's writes, which takes it for the master. */
export function replicaWrittenTo(input: StageInput): string | undefined {
  const blocker = appOf(input) && input.ring[0]?.blocker;
  if (blocker?.cause !== 'readOnly' && blocker?.cause !== 'oldAddress') return undefined;
  const requests = requestsByServer(input);
  return input.nodes.find(
    ({ name, index, role, process, cutOff }) =>
      name === blocker.node &&
      !cutOff &&
      role === 'replica' &&
      process === 'up' &&
      requests.get(index)?.some(({ failedAt, isRead }) => failedAt >= 0 && !isRead),
  )?.name;
}

export const isHeavy = ({ data, whatIf }: StageInput): boolean => data?.isHeavy === true && !whatIf;

/** Whether the cards show their load. Like the vessels, it is hidden from a student who is to find a fault. */
export const hasGauges = (input: StageInput): boolean => isHeavy(input) && !input.hidesConditions;

export const hasVessels = ({ data, nodes, hidesConditions }: StageInput): boolean =>
  Boolean(data) && !hidesConditions && nodes.some((node) => isServer(node) && node.maxmemory > 0);

/** Whether a limit, or a server's memory, has been beyond the run's first limit. */
export function hasOutgrownFirstLimit({ data }: StageInput): boolean {
  const range = data?.placement?.memoryRange;
  return range ? range.peak > range.firstLimit : false;
}

/** Whether keys are too many to name. Until the worker has counted them, a workload is taken to have many. */
const hasManyKeys = (input: StageInput): boolean => input.data?.placement?.hasManyKeys ?? hasWorkload(input);

/** Whether the only keys are lists of orders, whose number says nothing. */
const hasOnlyLists = (input: StageInput): boolean =>
  appOf(input)?.job === 'orders' && !input.data?.placement?.plannedKeys;

export const hasSquares = (input: StageInput): boolean =>
  (hasManyKeys(input) && !hasOnlyLists(input)) || hasVessels(input);

/**
 * Whether slots are moving or have moved, or a master has several ranges. An operator counts from the action that
 * starts it, so that the cards do not grow a moment later.
 */
const hasMovedSlots = ({ ring, nodes, data, processes }: StageInput): boolean =>
  processes.includes('op') ||
  data?.placement?.hasMigrated === true ||
  nodes.some(isMigrating) ||
  new Set(ring.map(({ shard }) => shard)).size < ring.length;

/**
 * Whether the cards need lines for names above their squares: for a followed key, or for few keys in a vessel.
 * Other typed keys get a line once slots move, in a world about load or memory, or if nobody can type more.
 */
export function hasNames(input: StageInput): boolean {
  if (input.key || (hasVessels(input) && !hasManyKeys(input))) return true;
  const showsTypedKeys = !input.hasField || isHeavy(input) || hasVessels(input) || hasMovedSlots(input);
  return showsTypedKeys && input.data?.placement?.hasTypedKeys === true;
}
