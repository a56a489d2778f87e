// How far a replica is behind, in bytes and in time. Source: SPEC W9. Boundary: reads only.
import type { Leaders } from '../checkers/staleness';
import type { SeenServer } from '../checkers/world';
import type { RunState } from '../kernel/state';
import { copyProgress, isReplica, replicaLink, replicationOffset } from '../server';
import { staleness } from './observers';

export function lagOf({ status, server }: SeenServer, master: SeenServer | null): number | null {
  if (status !== 'up' || master?.status !== 'up' || !isReplica(server) || !replicaLink(server).up)
    return null;
  return Math.max(0, replicationOffset(master.server) - replicationOffset(server));
}

/** A replica that has all bytes of the acting master has all writes. */
export function behindOf(
  run: RunState,
  seen: SeenServer,
  leaders: Leaders,
  lag: number | null,
): number | null {
  const { status, server } = seen;
  if (status === 'dead' || !isReplica(server) || copyProgress(server) !== null) return null;
  return lag === 0 ? 0 : staleness(run, seen, leaders);
}
