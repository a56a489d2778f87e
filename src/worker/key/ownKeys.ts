// Lists the keys that the user wrote last, with their masters, split by whether the last write was lost.
// Boundary: the ledger decides that a write is lost.
import type { KeyCopy } from '../../engine';
import { hasExpired, hasValue } from './keyRecord';
import type { OwnWrites } from './keyRecord';

const MAX_OWN_KEYS = 8;

export interface OwnKey {
  /** The key, as a byte string. */
  readonly key: string;
  /** The running server that answers for the key now. */
  readonly master: string;
}

export interface LostKey extends OwnKey {
  /** Whether the master has an older value. If not, it has no value. */
  readonly isOlder: boolean;
  /** The number of the note that reported the loss. */
  readonly n: number;
}

export interface OwnKeys {
  readonly count: number;
  /** Whether the user has written more keys than are listed here. */
  readonly isPartial: boolean;
  readonly kept: readonly OwnKey[];
  readonly lost: readonly LostKey[];
}

export function ownKeysOf(
  writes: OwnWrites,
  now: number,
  masterOf: (key: string) => KeyCopy | undefined,
): OwnKeys {
  const all = [...writes].flatMap(([key, { write }]) =>
    write?.stored && write.answered && !hasExpired(write, now) ? { key, write } : [],
  );
  const last = all.slice(-MAX_OWN_KEYS);
  const kept: OwnKey[] = [];
  const lost: LostKey[] = [];
  for (const { key, write } of last) {
    const copy = masterOf(key);
    if (!copy) continue;
    const { name: master, stored } = copy;
    if (write.fate?.type === 'lost' && !hasValue(copy, write))
      lost.push({ key, master, isOlder: stored !== null, n: write.fate.n });
    else if (stored) kept.push({ key, master });
  }
  return { count: last.length, isPartial: all.length > last.length, kept, lost };
}
