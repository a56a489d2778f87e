// Finds masters that have no keys while a stopped server may have them, because an empty replica may have
// taken over (R27).
// Boundary: the pasted output cannot distinguish that from a shard that never had keys.
import { countSlots } from '../../runs/slotRanges.ts';
import type { Server } from '../read/index.ts';
import type { DeploymentLayout } from './layout.ts';
import type { Model } from './model.ts';

/**
 * The ratio of keys per slot by which half of the other masters must exceed a master for it to count as
 * empty. Clients write to an emptied master at once, so it may have a few keys.
 */
const NEARLY_EMPTY_FACTOR = 20;

function keysPerSlot({ usage, slots }: Server): number | undefined {
  const width = countSlots(slots);
  return usage?.keys === undefined ? undefined : usage.keys / Math.max(width, 1);
}

function isNearlyEmpty(master: Server, masters: readonly Server[]): boolean {
  const own = keysPerSlot(master);
  if (own === undefined) return false;
  const others = masters.flatMap((other) => (other === master ? [] : (keysPerSlot(other) ?? [])));
  return others.length === 0
    ? own === 0
    : others.filter((other) => own * NEARLY_EMPTY_FACTOR < other).length * 2 >= others.length;
}

/**
 * Returns each running master that is nearly empty, with the `stopped` servers that may have its data. Those
 * are its dead replicas and, in a cluster, the dead masters without slots that have a lower epoch.
 */
export function emptySuccessorsIn(
  { config, topology, dead }: Model,
  { serving, masterOf }: DeploymentLayout,
): readonly { readonly master: string; readonly stopped: readonly string[] }[] {
  const reported = new Map(topology.servers.map((server) => [server.name, server]));
  const masters = [...serving.keys()].flatMap((name) => reported.get(name) ?? []);
  const down = config.servers
    .filter(({ name }) => dead.includes(name) && !serving.has(name))
    .flatMap(({ name }) => reported.get(name) ?? []);
  return masters.flatMap((master) => {
    const stopped = down
      .filter(({ name, epoch }) =>
        masterOf.has(name) ? masterOf.get(name) === master.name : (epoch ?? 0) < (master.epoch ?? Infinity),
      )
      .map(({ name }) => name);
    const isFound = stopped.length > 0 && !dead.includes(master.name) && isNearlyEmpty(master, masters);
    return isFound ? [{ master: master.name, stopped }] : [];
  });
}
