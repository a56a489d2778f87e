// Resolves slots that outputs from different servers or times give to two masters.
// Source: the rule of Redis that the higher config epoch wins. Boundary: a single output never names a slot
// twice.
import type { Sighting } from '../sighting';
import type { Range } from '../topology';

export const SLOTS = 16_384;
export const NOBODY = -1;

/** Returns the servers with each disputed slot left only at the master with the highest config epoch. */
export function settleSlots(servers: readonly Sighting[]): readonly Sighting[] {
  const owners = new Int32Array(SLOTS).fill(NOBODY);
  const disputed = new Set<number>();
  const byEpoch = servers.map((server, i) => ({ i, server }));
  byEpoch.sort((one, other) => (one.server.epoch ?? 0) - (other.server.epoch ?? 0));
  for (const { i, server } of byEpoch) {
    for (const [first, last] of server.slots ?? []) {
      for (let slot = first; slot <= last; slot++) {
        const earlier = owners[slot] ?? NOBODY;
        if (earlier !== NOBODY && earlier !== i) disputed.add(earlier);
        owners[slot] = i;
      }
    }
  }
  return servers.map((server, i) => (disputed.has(i) ? { ...server, slots: slotsOf(i, owners) } : server));
}

export function slotsWithoutOwner(servers: readonly Sighting[]): readonly Range[] {
  const owners = new Int32Array(SLOTS).fill(NOBODY);
  for (const [first, last] of servers.flatMap(({ slots }) => slots ?? [])) owners.fill(0, first, last + 1);
  return slotsOf(NOBODY, owners);
}

/** Returns the ranges of slots that have this owner. `owners` holds the index of a server for each slot. */
export function slotsOf(owner: number, owners: Int32Array): readonly Range[] {
  const ranges: Range[] = [];
  let first = NOBODY;
  for (let slot = 0; slot <= SLOTS; slot++) {
    const isOwned = owners[slot] === owner;
    if (isOwned && first === NOBODY) first = slot;
    if (isOwned || first === NOBODY) continue;
    ranges.push([first, slot - 1]);
    first = NOBODY;
  }
  return ranges;
}
