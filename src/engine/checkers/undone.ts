// Whether a copy of the data still has what an acknowledged write removed, and for how long such writes are remembered.
// Source: SPEC W3, W5. Boundary: looks at the keys of one copy; others decide whether the write is lost or at risk.
import { databaseAt, findEntry, keysIn } from '../server/keyspace/dataset';
import type { Dataset } from '../server/keyspace/dataset';
import { isLocalMark } from '../server/replication/localWrites';
import { storesOf } from './copies';
import type { Store } from './copies';
import { areRelated, holds } from './histories';
import type { Histories } from './histories';
import type { Ledger } from './ledger';
import { serversOf } from './world';
import type { Observed } from './world';
import type { Write } from './write';

/** The servers' clock, as Unix time in milliseconds. */
export const unixMsIn = (world: Observed): number =>
  (serversOf(world)[0]?.server.startTimeMs ?? 0) + Math.floor(world.now / 1000);

/** The key of the write exists there, and has not expired. */
export function hasKey(dataset: Dataset, { db, key }: Write, nowMs: number): boolean {
  const entry = findEntry(databaseAt(dataset, db), key);
  return entry !== null && (entry.expiresAt === null || entry.expiresAt > nowMs);
}

/** W3. For a copy that lacks the write. A flush names no key, so it concerns only data of the same origin. */
export function hasRemoved(histories: Histories, store: Store, write: Write, nowMs: number): boolean {
  if (write.leaves !== 'noKeys') return hasKey(store.dataset, write, nowMs);
  const isConcerned = isLocalMark(write) || areRelated(histories, store.extent, write);
  return isConcerned && keysIn(databaseAt(store.dataset, write.db)) > 0;
}

/** W5. So many settled deletions are remembered without a look at whether they can still be undone. */
const FEW_DELETIONS = 1000;

/** W5. Forgets the deletions that no older copy can undo. It looks again when their number has doubled. */
export function forgetFinal(ledger: Ledger, world: Observed): void {
  const { deletions, histories } = ledger;
  if (deletions.size <= Math.max(FEW_DELETIONS, 2 * ledger.deletionsLeft)) return;
  const nowMs = unixMsIn(world);
  const stores = serversOf(world).flatMap(({ server }) => {
    const saving = server.persistence.child?.file;
    return [...storesOf(server), ...(saving ? [{ extent: saving.aside, dataset: saving.dataset }] : [])];
  });
  for (const [place, write] of deletions) {
    const couldUndo = (store: Store): boolean =>
      !holds(histories, store.extent, write) && hasRemoved(histories, store, write, nowMs);
    if (!stores.some(couldUndo)) deletions.delete(place);
  }
  ledger.deletionsLeft = deletions.size;
}
