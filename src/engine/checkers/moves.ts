// A key that MIGRATE hands over takes its acknowledged writes along. Source: SPEC W6.
// Boundary: changes where writes are looked for; losses.ts decides what is lost.
import type { Mark } from '../server/persistence/shapes';
import { includes } from './histories';
import { isInMemory } from './ledger';
import type { Handed, Ledger } from './ledger';
import { moveKey } from './preloaded';
import type { SeenServer } from './world';
import { isDeletion, placeOf } from './write';
import type { Write } from './write';

/** W6. The target of a MIGRATE has the key. Remembers its place there, while the owner's copy still counts. */
export function handOver({ handed }: Ledger, to: Handed): void {
  handed.set(placeOf(to), to);
}

/** W6. The key has moved, so only its place in the target's history counts. */
export function move(ledger: Ledger, from: SeenServer, to: Mark & Pick<Write, 'by' | 'db' | 'key'>): void {
  const { by, offset, replid, unheard } = to;
  const place = placeOf(to);
  // The key takes along only the writes that its old owner had: not a deletion, if the key has come back.
  const isTaken = (write: Write): boolean =>
    isInMemory(ledger, from, write) || (!isDeletion(write) && includes(ledger.histories, from.server, write));
  const moved = (write: Write): Write => (isTaken(write) ? { ...write, by, offset, replid, unheard } : write);
  const earlier = ledger.earlier.writes.get(place);
  if (earlier) ledger.earlier.writes.set(place, earlier.map(moved));
  ledger.handed.delete(place);
  moveKey(ledger, to);
  ledger.pending = ledger.pending.map((write) => (placeOf(write) === place ? moved(write) : write));
  for (const settled of [ledger.last, ledger.deletions]) {
    const write = settled.get(place);
    if (write) settled.set(place, moved(write));
  }
}
