// The events in a key's history, other than the fate of a write: delivery to replicas, migration, expiry and
// eviction. Each is recorded when it happens, and never changes.
// Boundary: ownWrites.ts stores them.
import type { KeyCopy, Note } from '../../engine/index.ts';
import { keySlot } from '../../engine/index.ts';
import type { ShortValue } from './values.ts';
import { hasSlot, parseSlotRanges } from '../../runs/slotRanges.ts';

/**
 * The running replicas of a write's master, split by whether the write had been sent to them when the reply
 * arrived.
 */
export interface WriteDelivery {
  readonly sentTo: readonly string[];
  readonly notSentTo: readonly string[];
}

export interface WriteReceipt extends WriteDelivery {
  /** The notes that caused the acknowledgement. They include the note of the write's command. */
  readonly causes: readonly number[];
}

export interface KeyMove {
  readonly type: 'moved';
  readonly from: string;
  readonly node: string;
  readonly slot: number;
  /** Set if the key moved with its whole slot, in an atomic migration. */
  readonly isAtomic?: true;
  readonly n: number;
  readonly at: number;
}

export interface KeyExpiry {
  readonly type: 'expired';
  readonly value: ShortValue;
  /** The number of the note that acknowledged the write, since an expiry has no note of its own. */
  readonly n: number;
  readonly at: number;
}

export interface KeyEviction extends Omit<KeyExpiry, 'type'> {
  readonly type: 'evicted';
  readonly node: string;
}

/**
 * An event of a failed script's write. `failed`: the script failed on `node` after the write. `undone`:
 * `node` is now the key's master, and lacks the write.
 */
export interface FailedScriptEvent {
  readonly type: 'failed' | 'undone';
  readonly node: string;
  readonly n: number;
  readonly at: number;
}

/** Returns the delivery with the replica `to` moved from `notSentTo` to `sentTo`. */
export const withDeliveryTo = ({ sentTo, notSentTo }: WriteDelivery, to: string): WriteDelivery => ({
  sentTo: notSentTo.includes(to) ? [...sentTo, to] : sentTo,
  notSentTo: notSentTo.filter((name) => name !== to),
});

/**
 * Returns the move that a `keyMigrated` note describes, or null for a MIGRATE that is not part of a slot
 * migration. The note comes while the source still has the key.
 */
export function keyMoveOf(
  { key, copy, process, n, at }: Extract<Note, { readonly type: 'keyMigrated' }>,
  copies: readonly KeyCopy[],
): KeyMove | null {
  const source = copies.find(({ name }) => name === process);
  const target = copies.find(({ name }) => name === source?.movesTo);
  return !copy && target?.stored
    ? { type: 'moved', from: process, node: target.name, slot: keySlot(key), n, at }
    : null;
}

/**
 * Returns the move of `key` in an atomic slot migration, or null if the key was not in it. The note comes
 * while the target still hides the key, so the source's copy shows whether it exists.
 */
export function atomicKeyMoveOf(
  { slots, from, to, n, at }: Extract<Note, { readonly type: 'slotsTakenOver' }>,
  key: string,
  copies: readonly KeyCopy[],
): KeyMove | null {
  const slot = keySlot(key);
  const isAmong = hasSlot(parseSlotRanges(slots), slot);
  const isHeld = copies.some(({ name, stored }) => name === from && stored !== null);
  return isAmong && isHeld ? { type: 'moved', from, node: to, slot, isAtomic: true, n, at } : null;
}
