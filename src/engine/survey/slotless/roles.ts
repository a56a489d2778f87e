// Which server is the master of a world without a cluster. Source: SPEC R14, Q4.
// Boundary: an observer's memory holds what the servers cannot: a dead one has only the role in its redis.conf.
import { newestOf, watchersIn } from '../../checkers/sentinelReach.ts';
import type { Choices } from '../../forecast/survivors.ts';
import { mastersIn, serversOf } from '../../checkers/world.ts';
import type { SeenServer } from '../../checkers/world.ts';
import type { NoteBody } from '../../kernel/process.ts';
import { listenerAt } from '../../kernel/state.ts';
import type { RunState } from '../../kernel/state.ts';
import { currentAddress } from '../../sentinel/currentMaster.ts';
import type { ServerNote } from '../../server/notes.ts';
import type { Monitor } from '../../availability/monitor.ts';
import type { ServerView } from '../view.ts';

export interface Roles extends Choices {
  /**
   * By server name: the name of the master that it was last told to replicate since its start, or null if it
   * was made a master.
   */
  readonly told: Map<string, string | null>;
  /** The name of the server that a sentinel promoted last, or null. */
  promoted: string | null;
  /** L4. The servers of a lab that have had a replica. */
  readonly copied: Set<string>;
}

export const createRoles = (): Roles => ({
  told: new Map(),
  promoted: null,
  copied: new Set(),
  preferred: [],
  spares: new Set(),
});

export function followRoles(roles: Roles, process: string, body: NoteBody): void {
  const { told, spares } = roles;
  const note = body as ServerNote;
  if (body.type === '+promoted-slave' && 'about' in body) roles.promoted = String(body.about);
  if (body.type === 'added') spares.add(process);
  if (body.type === 'repointed') spares.delete(process);
  if (body.type === 'restarted') told.delete(process);
  if (note.type === 'becameMaster' || note.type === 'failoverAborted') told.set(process, null);
  if (note.type === 'becameMaster' || body.type === 'repointed')
    roles.preferred = [...roles.preferred.filter((name) => name !== process), process];
  if (note.type !== 'becameReplica') return;
  told.set(process, note.master);
  spares.delete(process);
  spares.delete(note.master);
}

/**
 * Returns the role and master that a dead server had when it died. Null for other servers, or if that is not
 * recorded.
 */
export function lastRole(
  { told }: Roles,
  { name, status }: SeenServer,
): Pick<ServerView, 'role' | 'master'> | null {
  const master = status === 'dead' ? told.get(name) : undefined;
  return master === undefined ? null : { role: master === null ? 'master' : 'replica', master };
}

const isMasterIn = (roles: Roles, seen: SeenServer): boolean =>
  (lastRole(roles, seen) ?? seen.server).master === null;

/**
 * Returns the server that counts as the master, which is the first of these:
 * 1) The master in the sentinels' newest configuration, or the one that it copies.
 * 2) The running master that clients are given.
 * 3) The master that was promoted last, a running one first.
 */
export function actingMaster(run: RunState, roles: Roles, monitor: Monitor): SeenServer | undefined {
  const servers = serversOf(run);
  const newest = newestOf(watchersIn(run));
  const at = newest ? listenerAt(run, currentAddress(newest.group)) : -1;
  // If nobody is at that address, its server has moved. A configuration with an epoch comes from a promotion.
  const moved = newest && newest.group.configEpoch > 0 ? roles.promoted : null;
  const watched = servers.find(({ index, name }) => (at === -1 ? name === moved : index === at));
  if (watched) {
    const source = isMasterIn(roles, watched) ? null : mastersIn(servers)(watched);
    return source && isMasterIn(roles, source) ? source : watched;
  }
  const given = servers.find(({ name }) => name === (run.endpoint ?? monitor.master).name);
  const masters = servers.filter((seen) => isMasterIn(roles, seen) && !roles.spares.has(seen.name));
  // Clients of sentinels have left their first address at a failover, even if no sentinel runs now.
  const isInUse = roles.promoted === null && monitor.blocker?.cause !== 'oldAddress';
  if (given?.status === 'up' && masters.includes(given) && isInUse) return given;
  const rank = ({ name, status }: SeenServer): number =>
    roles.preferred.indexOf(name) + (status === 'up' ? servers.length + 1 : 0);
  return masters.toSorted((a, b) => rank(b) - rank(a))[0] ?? given ?? servers[0];
}
