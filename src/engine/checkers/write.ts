// One acknowledged write in the ledger. Source: SPEC W1. Boundary: what becomes of it is in ledger.ts and rows.ts.
import type { NoteNumber } from '../kernel/process';
import type { Entry } from '../server/keyspace/dataset';
import type { Mark } from '../server/persistence/shapes';
import { isLocalMark } from '../server/replication/localWrites';
import type { WriteLossReason } from './row';

/**
 * An acknowledged write to one key. Its mark is its place in its master's history. A write of several keys is
 * watched once for each, under one number.
 */
export interface Write extends Mark {
  readonly immutable: true;
  /** Its number, from 1, in the order of acknowledgement. */
  readonly number: number;
  /** When its client got the reply, µs, and the client's name. */
  readonly at: number;
  readonly client: string;
  /** When it was sent, if its client knows that. */
  readonly sentAt: number | null;
  readonly db: number;
  readonly key: string;
  readonly slot: number;
  /** Name of the master that acknowledged it. */
  readonly by: string;
  /** When the value expires, as Unix time in milliseconds, or null if it does not. */
  readonly expiresAt: number | null;
  /** The number of a workload's write, read from its value. */
  readonly version: number | null;
  /**
   * What it left of its key; absent if it gave the key a value. `gone`: it did, but the key had gone when the
   * reply arrived.
   */
  readonly leaves?: 'nothing' | 'noKeys' | 'gone';
  /** W5. Set if it has changed only a part of the value, so it supersedes no earlier write. */
  readonly adds?: true;
  /** W11. Set if it would have added to a value, but found none. */
  readonly creates?: true;
  /** W5. Set if it has taken the last element of a collection. */
  readonly empties?: true;
  /** W2. A writable replica has deleted the key, and its value has not moved to another one. */
  readonly erases?: true;
  /** Set if this is not the first key of its write. */
  readonly isFurther?: true;
  /** W5. How many older writes of its key share its fate, and are only counted. */
  readonly folded?: number;
  /** W5. The number of the RENAME, MOVE or SWAPDB that has brought its value to this key. */
  readonly movedBy?: number;
  /** W5. The database and key that it was written to, if its value has moved since. */
  readonly origin?: string;
  /** W18. Where it was before MIGRATE moved its key, the latest first. */
  readonly formerPlaces?: readonly FormerPlace[];
  /** W7. The connection and command, only in the row of a real program's write. */
  readonly sender?: Sender;
  /** W7. Only in a row: the other keys of the write, as `placeOf` names them. */
  readonly further?: readonly string[];
}

/** A write's place in the history of a former owner of its key, and the point at which the key left that server. */
interface FormerPlace {
  readonly by: string;
  readonly at: Mark;
  readonly leftAt: Mark;
}

export interface Sender {
  readonly immutable: true;
  /** The name of the connection; empty without one. */
  readonly program: string;
  readonly command: string;
}

/** W5. Its place in the order of the writes to its key. */
export const rankOf = ({ number, movedBy }: Write): number => movedBy ?? number;

export const isDeletion = ({ leaves }: Pick<Write, 'leaves'>): boolean =>
  leaves === 'nothing' || leaves === 'noKeys';

/**
 * W5. Whether `later` has replaced the whole value. What a replica deletes is still its master's to keep
 * (W2).
 */
export const replaces = (later: Write, write: Write): boolean =>
  later.number > rankOf(write) && !later.adds && (!later.erases || isLocalMark(write));

/** W11. Whether `later` would have left the same value with or without `write`. */
export const overwrites = (later: Write, write: Write): boolean =>
  replaces(later, write) && !later.creates && !later.empties;

/** The note to make for a write whose last copy is gone. */
export interface LostWrite {
  readonly immutable: true;
  readonly write: Write;
  /** The server that had that copy. */
  readonly process: string;
  readonly why: WriteLossReason;
  readonly causes: readonly NoteNumber[];
}

/** Identifies a key in its database. Most keys are in the first one and begin with a letter: they identify themselves. */
export const placeOf = ({ db, key }: Pick<Write, 'db' | 'key'>): string =>
  db === 0 && key.charCodeAt(0) > NINE ? key : `${db} ${key}`;
const NINE = 0x39;

export function keyAt(place: string): Pick<Write, 'db' | 'key'> {
  if (place.charCodeAt(0) > NINE) return { db: 0, key: place };
  const space = place.indexOf(' ');
  return { db: Number(place.slice(0, space)), key: place.slice(space + 1) };
}

export function byPlace(writes: readonly Write[]): ReadonlyMap<string, readonly Write[]> {
  const places = new Map<string, Write[]>();
  for (const write of writes) {
    const known = places.get(placeOf(write));
    if (known) known.push(write);
    else places.set(placeOf(write), [write]);
  }
  return places;
}

const isDigit = (code: number): boolean => code >= 0x30 && code <= 0x39;

/** The number of a workload's write: its values end in a number that only grows. */
export function versionOf({ value }: Entry): number | null {
  if (typeof value !== 'string') return null;
  let at = value.length;
  while (at > 0 && isDigit(value.charCodeAt(at - 1))) at--;
  return at === value.length ? null : Number(value.slice(at));
}
