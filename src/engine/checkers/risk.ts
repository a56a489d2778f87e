// Finds the acknowledged writes that are at risk if only some servers keep their data. Source: SPEC W11.
// Boundary: forecast/atRisk.ts says which servers do. While nothing is wrong, it costs only a look at each process.
import { hasNoCuts } from '../kernel/paths.ts';
import { databaseAt, slotEntries } from '../server/keyspace/dataset.ts';
import { isReplicaWriteMark } from '../server/replication/localWrites.ts';
import { storesOf } from './copies.ts';
import type { Store } from './copies.ts';
import { allDrained } from './drained.ts';
import { allEarlier } from './earlier.ts';
import { wasEvicted } from './evicted.ts';
import { isAmong, isOutdatedIn } from './ledger.ts';
import type { Ledger } from './ledger.ts';
import { stopsIn } from './readers.ts';
import { twinsIn } from './renamed.ts';
import { hasKey, hasRemoved, undoneIn } from './undone.ts';
import { serversOf, unixMsIn } from './world.ts';
import type { SeenServer, ObservedWorld } from './world.ts';
import { isDeletion } from './write.ts';
import type { Write } from './write.ts';
import { hasOpenSlots } from '../cluster/cluster.ts';

/**
 * The age by which the replicas usually have a write, µs. An older pending write starts a search for writes
 * at risk.
 */
const OVERDUE_US = 1_000_000;

/**
 * W11. Updates whether the ledger needs a search for writes at risk; called once a second. A calm world is
 * searched after each upheaval, until every write is where clients look for it.
 */
export function reviewRisk(ledger: Ledger, world: ObservedWorld): void {
  const isOverdue = world.now - (ledger.pending[0]?.at ?? world.now) > OVERDUE_US;
  if (!ledger.isShaken && !isOverdue) return;
  const servers = serversOf(world);
  const isMoving = servers.some(({ cluster }) => cluster && hasOpenSlots(cluster));
  if (isMoving || !isCalm(world, servers)) ledger.isShaken = true;
  else if (ledger.isShaken) ledger.isShaken = countAll(ledger, riskInCalm(ledger, world)) > 0;
  else ledger.isShaken = ledger.pending.some(riskInCalm(ledger, world));
}

/**
 * Whether all processes run and can talk, and every replica receives its master's stream and nothing else.
 */
export function isCalm({ paths, processes }: ObservedWorld, servers: readonly SeenServer[]): boolean {
  if (!hasNoCuts(paths) || processes.some(({ status }) => status !== 'up')) return false;
  const masters = servers.filter(({ server }) => server.master === null).length;
  return servers.every(({ server: { master, local }, cluster }) => {
    if (master !== null && (master.state !== 'connected' || local.length > 0)) return false;
    return cluster === null ? masters === 1 : cluster.table.failed === 0;
  });
}

/**
 * Visits each watched write that passes `isAtRisk`. A write of several keys counts once. `count` includes the
 * older writes that are folded into it.
 */
export function eachAtRisk(
  ledger: Ledger,
  isAtRisk: (write: Write) => boolean,
  visit: (write: Write, count: number) => void,
): void {
  const { pending, last, deletions, earlier, rows } = ledger;
  const numbers = new Set<number>();
  const drained = allDrained(ledger).flatMap((each) =>
    isAtRisk(each.last) ? [...each.before, each.last] : [],
  );
  for (const writes of [pending, last.values(), deletions.values(), allEarlier(earlier), drained])
    for (const write of writes) {
      if (!isAtRisk(write)) continue;
      const count =
        Number(!rows.losses.has(write.number) && !numbers.has(write.number)) + (write.folded ?? 0);
      numbers.add(write.number);
      if (count > 0) visit(write, count);
    }
}

export function countAll(ledger: Ledger, isAtRisk: (write: Write) => boolean): number {
  let sum = 0;
  eachAtRisk(ledger, isAtRisk, (_, count) => (sum += count));
  return sum;
}

export function riskInCalm(ledger: Ledger, world: ObservedWorld): (write: Write) => boolean {
  const keeping = serversOf(world).filter(
    ({ cluster, server }) => cluster !== null || server.master === null,
  );
  return riskIn(ledger, world, keeping);
}

/**
 * Returns the data that these servers would serve: their memory or, if the process has ended, the files of
 * their next start.
 */
const shownBy = (group: readonly SeenServer[]): readonly Store[] =>
  group.flatMap(({ server }) => storesOf(server).slice(0, server.runId === '' ? undefined : 1));

/** Returns a test of whether a write is at risk, if only the data of the `keeping` servers will last. */
export function riskIn(
  ledger: Ledger,
  world: ObservedWorld,
  keeping: readonly SeenServer[],
): (write: Write) => boolean {
  const servers = serversOf(world);
  const shown = shownBy(servers);
  const kept = shownBy(keeping);
  const everywhere = servers.flatMap(({ server }) => storesOf(server));
  const onlyStop = [kept];
  const stopsOf = servers[0]?.cluster ? stopsIn(world, keeping, shownBy) : () => onlyStop;
  const nowMs = unixMsIn(world);
  const isOutdated = isOutdatedIn(ledger);
  const hold = (stores: readonly Store[], write: Write): boolean =>
    stores.some(({ extent }) => isAmong(ledger, extent, write));
  const haveKey = (stores: readonly Store[], write: Write): boolean =>
    stores.some((store) => hasRemoved(ledger, store, write, nowMs));

  /** Whether the write's key is still where it was stored, neither deleted nor evicted since. */
  const isLeftOver = (write: Write): boolean => {
    const holders = (hold(shown, write) ? shown : everywhere).filter((store) => hold([store], write));
    return holders.length > 0 && holders.every(({ dataset }) => hasKey(dataset, write, nowMs));
  };
  const undoing = new Map<readonly Store[], (write: Write) => boolean>();
  const isUndone = (stores: readonly Store[], write: Write): boolean => {
    const holds = (each: Write): boolean => hold(stores, each);
    const judge = undoing.get(stores) ?? undoneIn(ledger, nowMs, { stores, holds, isRead: () => true });
    undoing.set(stores, judge);
    return judge(write);
  };
  const isAtRisk = (write: Write): boolean => {
    // A write that has arrived stays in `adrift` until the next sweep.
    if (ledger.adrift.has(write.number) && !hold(shown, write)) return true;
    const stops = write.leaves === 'noKeys' ? onlyStop : stopsOf(write.slot);
    const answering = stops.length === 1 ? stops[0] : stops.find((stop) => haveKey(stop, write));
    if (answering ? hold(answering, write) : stops.some((stop) => hold(stop, write))) return false;
    if (isDeletion(write) || wasEvicted(ledger, write))
      return answering !== undefined && isUndone(answering, write);
    if (isReplicaWriteMark(write) && isOutdated(write, (later) => hold(kept, later))) return false;
    const isDoomed = hold(shown, write) && !hold(kept, write);
    if (isDoomed) return isStored(shown, write) || isUndone(answering ?? kept, write);
    // If both are left only in the files of running servers, they are lost together.
    return !isOutdated(write, (later) => hold(shown, later) || hold(shown, write)) && isLeftOver(write);
  };
  let twinsOf: ReturnType<typeof twinsIn> | undefined;
  const lasts = (twin: Write): boolean => hold(kept, twin) && haveKey(kept, twin);
  return (write) => isAtRisk(write) && !(twinsOf ??= twinsIn(ledger))(write).some(lasts);
}

/** Whether some store has the write's key. Writes whose keys have been deleted or evicted are not at risk. */
const isStored = (stores: readonly Store[], { db, key, slot }: Write): boolean =>
  stores.some(({ dataset }) =>
    slotEntries(databaseAt(dataset, db), slot)?.some((entry) => entry.key === key),
  );
