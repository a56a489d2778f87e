// What is remembered of a person's write to a key, and which servers have it. Boundary: ownWrites.ts keeps it up to date.
import type { KeyCopy, Note, Simulation, Stored, evictionAfter } from '../../engine';
import { keyCopies } from '../../engine';
import type { Delivery, Eviction, Expiry, Move, Receipt, ScriptEvent } from './milestones';
import { isSameValue } from './values';
import type { ShortValue } from './values';

export interface WritePosition {
  readonly by: string;
  readonly offset: number;
}

export interface OwnWrite {
  /** What it left in the key. Null: it has deleted the key. */
  readonly stored: Stored | null;
  /** When it expires on the target of MIGRATE, which is told only the time that is left. */
  readonly movedUntil?: Stored['until'];
  /** The person's write before it had left a time to live. */
  readonly hadTtl: boolean;
  readonly by: string;
  readonly offset: number;
  /** The reply was OK, not a number or a value. */
  readonly isOk: boolean;
  /** What the ledger knows it by, the latest first: its place on each target of MIGRATE, and where it was acknowledged. */
  readonly places: readonly WritePosition[];
  /** When the reply arrived, and the notes that caused it; null before. */
  readonly answered: Pick<Note, 'n' | 'at' | 'causes'> | null;
  /** A script has made it and then failed. Its reply acknowledges nothing, so the ledger does not know it. */
  readonly failure?: { readonly client: string; readonly error: string };
  /** Of such a write: the start of its master, until that has read its disk. */
  readonly restart?: Pick<Note, 'n' | 'at' | 'process'>;
  /** Of such a write: the key has got a master without it. */
  readonly isUndone?: boolean;
  readonly delivery: Delivery;
  readonly fate: Fate | null;
  /** The note of the last command that has asked for the value since. */
  readonly read?: Note['n'];
  /** The write's master has ended, and no server has loaded or taken over the key since. */
  readonly isAway?: boolean;
  /** The write's master has become a replica, or the last server to take over or load the key as a master did so without it. */
  readonly isPassedOver?: boolean;
  readonly isExpiryTold?: boolean;
  /** Where it is in the history of its master, or of the last target of MIGRATE. */
  readonly mark: Parameters<typeof evictionAfter>[2];
  readonly evictedBy?: string;
  readonly hasOtherKeys?: boolean;
}

/**
 * `node` has the value after its promotion, or has loaded it from its disk; or it acknowledged a write that is lost; or it is a
 * replica that has answered a read without the value.
 */
export interface Fate {
  readonly type: 'promoted' | 'loaded' | 'lost' | 'stale';
  readonly node: string;
  /** Null for a deletion. */
  readonly value: ShortValue | null;
  /** The write has left a time to live, or taken one away. */
  readonly ttl: 'set' | 'removed' | null;
  /** The write was answered with OK. */
  readonly isOk: boolean;
  /** The note that decided it. */
  readonly n: number;
  readonly at: number;
}

/** What gets a chapter of its own. */
export type KeyEvent = Fate | Move | Expiry | Eviction | ScriptEvent;

export const MOST_FATES = 64;

export interface KeyRecord {
  /** Null once any other write has changed the key. */
  readonly write: OwnWrite | null;
  readonly fates: readonly KeyEvent[];
  readonly receipts: readonly Receipt[];
}

/** By key, the one written last at the end. Records are replaced, never changed. */
export type OwnWrites = Map<string, KeyRecord>;

export type Run = Pick<Simulation, 'read' | 'now'>;

/** The key is as the write left it, its time to live included. Other shards lack the key too, but have no deletion of it. */
export function hasWrite({ stored, claims }: KeyCopy, write: OwnWrite): boolean {
  if (!stored || !write.stored) return stored === write.stored && claims;
  const isInTime = stored.until === write.stored.until || stored.until === write.movedUntil;
  return isInTime && isSameValue(stored.value, write.stored.value);
}

/** The copy has the value of the write, whatever its time to live. */
export const hasValue = ({ stored }: KeyCopy, write: OwnWrite): boolean =>
  stored !== null && isSameValue(stored.value, write.stored?.value);

export const copiesOf = (run: Run, key: string) => run.read((seen) => keyCopies(seen.run, key));
export const holders = (run: Run, key: string, write: OwnWrite) =>
  copiesOf(run, key).filter((copy) => hasWrite(copy, write));

export const hasExpired = ({ stored }: OwnWrite, at: number): boolean => at > (stored?.until ?? Infinity);

export const isOver = (write: OwnWrite, at: number): boolean =>
  write.fate?.type === 'lost' || write.evictedBy !== undefined || hasExpired(write, at);
