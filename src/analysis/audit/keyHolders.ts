// A node that starts without its nodes.conf has a new id and epoch 0, and claims the slots of the keys that it has loaded.
// Source: verifyClusterConfigWithData of 7.0.15, tried on real servers. Boundary: the findings say what to do.
import type { Server, Topology } from '../topology';

/** The running servers that have keys in the slots of a master that has lost its address. */
export function keyHoldersOf({ servers }: Topology, master: string): readonly Server[] {
  const lost = servers.find(({ name }) => name === master)?.slots ?? [];
  return servers.filter(
    ({ state, epoch, slots }) =>
      state === 'ok' &&
      epoch === 0 &&
      slots.some(([first, last]) => lost.some((range) => range[0] <= last && first <= range[1])),
  );
}
