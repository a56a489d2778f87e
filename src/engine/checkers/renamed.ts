// A value that RENAME or MOVE takes to another key takes its acknowledged writes along. Source: SPEC W5.
// Boundary: watches them under the new key too. They stay under the old one until its deletion is settled.
import { keySlot } from '../server/keyspace/slot';
import type { Change } from '../server/persistence/shapes';
import { addEarlier, dropEarlier } from './earlier';
import type { Earlier } from './earlier';
import { placeOf, rankOf } from './write';
import type { Write } from './write';

/** The parts of the ledger that renamings need. */
interface Watched {
  readonly acknowledged: number;
  readonly pending: readonly Write[];
  readonly last: ReadonlyMap<string, Write>;
  readonly earlier: Earlier;
}

/** `changes` are those of the latest write. `wasThere` tells whether its server had another write by then. */
export function followRenamings(
  ledger: Watched,
  changes: readonly Change[],
  wasThere: (write: Write) => boolean,
): void {
  for (const [index, change] of changes.entries()) {
    const { to } = change;
    const isReplaced = (later: Change): boolean => !later.adds && later.key === to?.key && later.db === to.db;
    if (!to || changes.slice(index + 1).some(isReplaced)) continue;
    const moved = { ...to, slot: keySlot(to.key), movedBy: ledger.acknowledged };
    for (const write of makersOf(ledger, change, wasThere))
      addEarlier(ledger.earlier, { ...write, ...moved });
    dropEarlier(ledger.earlier, placeOf(change), (write) => write.movedBy !== undefined && wasThere(write));
  }
}

/** The writes that have made the key's value: the last that replaced it, and all since. */
function makersOf(
  { earlier, last, pending }: Watched,
  from: Change,
  wasThere: (write: Write) => boolean,
): readonly Write[] {
  const place = placeOf(from);
  const writes = [
    ...(earlier.writes.get(place) ?? []),
    ...[last.get(place) ?? []].flat(),
    ...pending.filter(({ db, key }) => key === from.key && db === from.db),
  ].filter(wasThere);
  const first = writes.reduce((rank, write) => (write.adds ? rank : Math.max(rank, rankOf(write))), 0);
  return writes.filter((write) => write.leaves === undefined && rankOf(write) >= first);
}
