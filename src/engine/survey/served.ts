// Adds to the ring what clients get. Source: SPEC V1. Boundary: engine/availability decides; this splits and joins segments.
import type { RunState } from '../kernel/state';
import { callersIn, worstFrom } from '../availability/monitor';
import { monitorOf } from './observers';
import type { Blocker, Segment } from './view';

const isSame = (a: Blocker | undefined, b: Blocker | undefined): boolean =>
  a?.cause === b?.cause && a?.node === b?.node;

export function withService(run: RunState, ring: readonly Omit<Segment, 'served'>[]): Segment[] {
  const monitor = monitorOf(run);
  const [writers, readers] = [callersIn(monitor, run, true), callersIn(monitor, run, false)];
  return ring.flatMap(({ owner, shard, ...range }) => {
    const parts: Segment[] = [];
    // A node that the others have forgotten may still claim the slots.
    const named = (found: Blocker): Blocker =>
      owner === null ? { ...found, cause: 'noOwner', node: null } : found;
    for (let first = range.first; first <= range.last;) {
      const writes = worstFrom(monitor, writers, first);
      const reads = writes.blocker || monitor.readsElsewhere ? worstFrom(monitor, readers, first) : writes;
      const last = Math.min(range.last, writes.last, reads.last);
      const part: Segment = {
        first,
        last,
        owner,
        shard,
        served: writes.blocker === null,
        ...(writes.blocker && { blocker: named(writes.blocker) }),
        ...(reads.blocker && { readBlocker: named(reads.blocker) }),
      };
      const before = parts.at(-1);
      const joins =
        before && isSame(before.blocker, part.blocker) && isSame(before.readBlocker, part.readBlocker);
      if (joins) parts[parts.length - 1] = { ...before, last };
      else parts.push(part);
      first = last + 1;
    }
    return parts;
  });
}
