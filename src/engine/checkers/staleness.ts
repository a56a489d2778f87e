// How stale a replica is: the age of the oldest acknowledged write that its master has and the replica has not applied.
// Source: SPEC W9. Boundary: reads the ledger's rows and both servers; no process ever sees the result.
import { contains } from './copies';
import { rowAt, rowCount } from './rows';
import type { Kept } from './rows';
import { serversOf } from './world';
import type { SeenServer, Observed } from './world';
import type { Write } from './write';

/** W9. In µs; 0 if no acknowledged write is missing. Rows of one history are in the order of their offsets. */
export function stalenessOf(
  kept: Kept,
  world: Observed,
  replica: SeenServer,
  master: SeenServer | null,
): number {
  const { rows, histories } = kept;
  const heads = headsFor(world, master);
  // An overwritten write is never marked as lost (W5), so only a copy shows that it still exists.
  const holders = master?.status === 'dead' ? [replica, ...serversOf(world)] : [];
  const isOn = (servers: readonly SeenServer[], write: Write): boolean =>
    servers.some(({ server }) => contains(histories, server, write));
  const matters = (write: Write): boolean =>
    !rows.losses.has(write.number) &&
    (isOn(heads, write) || (write.by === master?.name && isOn(holders, write)));
  let oldest: Write | null = null;
  let from = 0;
  let to = rowCount(rows);
  while (from < to) {
    const middle = from + Math.floor((to - from) / 2);
    let at = middle;
    let write = rowAt(rows, at);
    while (at < to && write && !matters(write)) write = rowAt(rows, ++at);
    if (at >= to || !write) to = middle;
    // What a client has deleted on the replica had been applied, so the key is left out.
    else if (contains(histories, replica.server, { ...write, db: -1 })) from = at + 1;
    else {
      oldest = write;
      to = middle;
    }
  }
  return oldest === null ? 0 : world.now - oldest.at;
}

/** The servers whose writes it should have: its master or, if that is dead and there is no cluster, every running master. */
function headsFor(world: Observed, master: SeenServer | null): readonly SeenServer[] {
  if (master === null) return [];
  if (master.status !== 'dead') return [master];
  return master.cluster === null
    ? serversOf(world).filter(({ server, status }) => status !== 'dead' && server.master === null)
    : [];
}

/** The head of a chain of replicas. A replica's replica is compared with the head, not with the replica before it. */
export function headOf(
  replica: SeenServer,
  masterOf: (seen: SeenServer) => SeenServer | null,
): SeenServer | null {
  let head = masterOf(replica);
  for (let steps = 0; head !== null && steps < LONGEST_CHAIN; steps++) {
    const above = head.status === 'dead' ? null : masterOf(head);
    if (above === null) return head;
    head = above;
  }
  return head;
}

/** Ends the search if servers copy each other in a circle. */
const LONGEST_CHAIN = 100;
