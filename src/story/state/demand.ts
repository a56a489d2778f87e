// Estimates how far the masters are from overload and from their memory limit. Pure.
// Requests are computed from the workload's settings, so a figure is steady, and is right before any request
// has been sent.
import type { MasterDemand, MemoryUse } from '../../i18n/texts/story/actionOutcomes.ts';
import { countSlots, hasSlot } from '../../runs/slotRanges.ts';
import { memoryPercentOf } from '../../worker/frames/statedFigures.ts';
import type { WorkloadSettings } from './facts.ts';
import { isUp } from './run.ts';
import type { ServerView } from './run.ts';
import { SLOTS, keySlot } from '../../engine/server/keyspace/slot.ts';

const SECOND = 1_000_000;
/**
 * The fewest keys per master for which the demand is estimated. With fewer, a master's share of the slots
 * says too little about its share of the keys.
 */
const MIN_KEYS_PER_MASTER = 100;

/** Returns the share of all slots that a server owns, 0…1. */
export const slotShareOf = ({ slots }: ServerView): number => countSlots(slots) / SLOTS;

const toTwoDigits = (value: number): number => Number(value.toPrecision(2));

function demandOn(
  master: ServerView,
  servers: readonly ServerView[],
  workload: WorkloadSettings,
): MasterDemand {
  const { rate = 0, reads = 0, readFrom = 'master', hotKey, hotShare = 0 } = workload;
  const hasHotKey = hotKey !== undefined && hasSlot(master.slots, keySlot(hotKey));
  const ofKeys = (1 - hotShare) * slotShareOf(master) + (hasHotKey ? hotShare : 0);
  const replicas = servers.filter((node) => isUp(node) && node.master === master.name).length;
  const ofReads = readFrom === 'master' || replicas === 0 ? 1 : readFrom === 'any' ? 1 / (1 + replicas) : 0;
  const share = ofKeys * (1 - reads + reads * ofReads);
  return {
    node: master.name,
    share,
    requests: toTwoDigits(rate * share),
    capacity: Math.round(SECOND / master.commandTime),
    hasHotKey,
  };
}

/**
 * Returns each master's estimated requests a second and its capacity, the master closest to overload first.
 * Empty without traffic, with a job, and where the keys are too few or too unevenly used for an estimate.
 */
export function demandOnMasters(servers: readonly ServerView[], workload: WorkloadSettings): MasterDemand[] {
  const { rate = 0, keys = 0, distribution, app = 'none' } = workload;
  const masters = servers.filter(({ slots }) => slots.length > 0);
  const isEven =
    (distribution === 'uniform' || distribution === 'hot') && keys >= MIN_KEYS_PER_MASTER * masters.length;
  const isKnown = masters.every((node) => isUp(node) && node.commandTime > 0 && node.commandTime <= SECOND);
  if (rate < 1 || app !== 'none' || !isKnown || (masters.length > 1 && !isEven)) return [];
  return masters
    .map((master) => demandOn(master, servers, workload))
    .toSorted((a, b) => b.share / b.capacity - a.share / a.capacity);
}

/**
 * Returns the running master that is closest to its memory limit. Replicas do not count, since they ignore
 * `maxmemory`.
 */
export const fullestMaster = (servers: readonly ServerView[]): ServerView | undefined =>
  servers
    .filter((node) => isUp(node) && node.slots.length > 0 && node.maxmemory > 0)
    .toSorted((a, b) => memoryPercentOf(b) - memoryPercentOf(a))[0];

/** Returns how much of its limit the fullest master uses, or null if none has a limit. */
export function memoryUseOf(servers: readonly ServerView[]): MemoryUse | null {
  const master = fullestMaster(servers);
  return master ? { node: master.name, percent: memoryPercentOf(master), limit: master.maxmemory } : null;
}
