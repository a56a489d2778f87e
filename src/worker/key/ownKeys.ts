// Where a person's last keys are, and which have lost their last write. Boundary: the ledger decides that a write is lost.
import type { KeyCopy } from '../../engine';
import { hasExpired, hasValue } from './record';
import type { OwnWrites } from './record';

const MOST_OWN_KEYS = 8;

export interface OwnKey {
  /** As bytes. */
  readonly key: string;
  /** The running server that answers for it now. */
  readonly master: string;
}

export interface LostKey extends OwnKey {
  /** That server has an earlier value. Otherwise it has none. */
  readonly isOlder: boolean;
  /** The note of the loss. */
  readonly n: number;
}

export interface OwnKeys {
  readonly count: number;
  /** The person has written more keys than are followed. */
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
  const last = all.slice(-MOST_OWN_KEYS);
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
