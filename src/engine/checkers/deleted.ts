// Whether a write was gone before its last copy went: deleted, expired, evicted or overwritten on purpose. That is no loss.
// Source: SPEC W3. Boundary: looks at the data that have just gone, and at what the other servers have.
import { databaseAt, findEntry, keysIn } from '../server/keyspace/dataset';
import type { Dataset } from '../server/keyspace/dataset';
import type { Circumstances } from './causes';
import type { Ledger } from './ledger';
import { serversOf } from './world';
import type { Observed } from './world';
import { placeOf } from './write';
import type { Write } from './write';

/**
 * Each server's data before the present event, by process index, so that data that have just gone can still be read.
 * Not part of the run's state, because between two events the servers have the same.
 */
export type Memories = (Dataset | undefined)[];

interface Given {
  readonly taken: readonly Write[];
  readonly circumstances: Circumstances;
  readonly memories: Memories;
}

export function wasDeleted(ledger: Ledger, world: Observed, given: Given): (write: Write) => boolean {
  const { taken, circumstances } = given;
  const newest = new Map(taken.map((write) => [placeOf(write), write]));
  const data = dataOf(given);
  const nowMs = circumstances.at.server.startTimeMs + Math.floor(world.now / 1000);
  return (write) => {
    const isNewest = newest.get(placeOf(write)) === write;
    if (data.length === 0 || data.some((dataset) => isThere(dataset, write, nowMs)))
      return !isNewest && !circumstances.hadCompany; // an older value is lost only if another server might have shown it
    const isDeletion = isNewest && ledger.deletions.has(write.number);
    return !isDeletion || !isBack(world, write, nowMs);
  };
}

/** The data that are gone. Empty if slots were given up, because their keys went one by one. */
function dataOf({ circumstances: { gone }, memories }: Given): readonly Dataset[] {
  const { disk, index, way } = gone;
  if (way === 'slots') return [];
  const found =
    disk === null ? [memories[index]] : [disk.rdb, disk.aof, disk.orphan?.file].map((file) => file?.dataset);
  return found.filter((dataset) => dataset !== undefined);
}

function isThere(dataset: Dataset, { db, key }: Write, nowMs: number): boolean {
  const entry = findEntry(databaseAt(dataset, db), key);
  return entry !== null && (entry.expiresAt === null || entry.expiresAt > nowMs);
}

/** A deletion is lost if some server still has the key. FLUSHALL names no key. */
const isBack = (world: Observed, write: Write, nowMs: number): boolean =>
  serversOf(world).some(({ status, server: { dataset } }) => {
    if (status === 'dead') return false;
    return write.key === '' ? keysIn(databaseAt(dataset, write.db)) > 0 : isThere(dataset, write, nowMs);
  });
