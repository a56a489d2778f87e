// What the story tells of a key besides the fate of a write: where a write was sent, a move, an expiry, an eviction. Each is recorded
// when it happens and never changes. Boundary: ownWrites.ts keeps them.
import type { KeyCopy, Note } from '../../engine';
import { keySlot } from '../../engine';
import type { ShortValue } from './values';

/** The running replicas of a write's master, by whether it had sent them the write when the reply arrived. */
export interface Delivery {
  readonly sentTo: readonly string[];
  readonly notSentTo: readonly string[];
}

export interface Receipt extends Delivery {
  /** Among them is the note of the write's command. */
  readonly causes: readonly number[];
}

export interface Move {
  readonly type: 'moved';
  readonly from: string;
  readonly node: string;
  readonly slot: number;
  /** It came with its whole slot, in an atomic migration. */
  readonly isAtomic?: true;
  readonly n: number;
  readonly at: number;
}

export interface Expiry {
  readonly type: 'expired';
  readonly value: ShortValue;
  /** An expiry makes no note, so this is the one that acknowledged the write. */
  readonly n: number;
  readonly at: number;
}

export interface Eviction extends Omit<Expiry, 'type'> {
  readonly type: 'evicted';
  readonly node: string;
}

/** `failed`: a script has failed on `node` after a write. `undone`: `node` is the key's master, and lacks that write. */
export interface ScriptEvent {
  readonly type: 'failed' | 'undone';
  readonly node: string;
  readonly n: number;
  readonly at: number;
}

export const withSent = ({ sentTo, notSentTo }: Delivery, to: string): Delivery => ({
  sentTo: notSentTo.includes(to) ? [...sentTo, to] : sentTo,
  notSentTo: notSentTo.filter((name) => name !== to),
});

/** The note comes while the source still has the key. Null for a MIGRATE that is no part of a slot's move. */
export function moveOf(
  { key, copy, process, n, at }: Extract<Note, { readonly type: 'keyMigrated' }>,
  copies: readonly KeyCopy[],
): Move | null {
  const source = copies.find(({ name }) => name === process);
  const target = copies.find(({ name }) => name === source?.movesTo);
  return !copy && target?.stored
    ? { type: 'moved', from: process, node: target.name, slot: keySlot(key), n, at }
    : null;
}

/** The note comes while the target still hides the key, so the source's copy tells whether there is one. */
export function takeoverOf(
  { slots, from, to, n, at }: Extract<Note, { readonly type: 'slotsTakenOver' }>,
  key: string,
  copies: readonly KeyCopy[],
): Move | null {
  const slot = keySlot(key);
  const isAmong = slots.split(',').some((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return first <= slot && slot <= last;
  });
  const isHeld = copies.some(({ name, stored }) => name === from && stored !== null);
  return isAmong && isHeld ? { type: 'moved', from, node: to, slot, isAtomic: true, n, at } : null;
}
