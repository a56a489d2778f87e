// Which key a request of the workload uses. Source: SPEC C30, C79 (ours); the names are YCSB's.
// Boundary: numbers and names of keys; workload.ts decides when a request comes.
import type { distributions } from '../actions/ranges';

export type Distribution = (typeof distributions)[number];

/** A function that draws a uniform random integer in [0, below). */
export type Draw = (below: number) => number;

const FULL = 0x1_0000_0000;
const families = ['user', 'cart', 'order', 'page'] as const;
const keySuffixes = ['profile', 'cart', 'orders', 'session'] as const;

/** A readable name for each number: user:1, cart:1, order:1, page:1, user:2 … */
export const keyName = (number: number): string => names[number] ?? spell(number);

const spell = (number: number): string =>
  `${families[number % families.length] ?? ''}:${Math.floor(number / families.length) + 1}`;

/**
 * A cache of the names for the usual number of keys. Equal strings are compared and looked up faster if they
 * are one object.
 */
const names: readonly string[] = Array.from({ length: 1000 }, (_, number) => spell(number));

/**
 * C79. Returns a key name with a hash tag. The four keys of one user share it, and so a slot:
 * {user:1}:profile, {user:1}:cart …
 */
const taggedName = (number: number): string =>
  `{user:${Math.floor(number / keySuffixes.length) + 1}}:${keySuffixes[number % keySuffixes.length] ?? ''}`;

/** C79. Returns a key name from the alphabet: a … z, a2 … z2, a3 … */
const letterName = (number: number): string =>
  `${String.fromCharCode(97 + (number % 26))}${number < 26 ? '' : Math.floor(number / 26) + 1}`;

const nameIn = (distribution: Distribution, number: number): string =>
  (distribution === 'tagged' ? taggedName : distribution === 'alphabet' ? letterName : keyName)(number);

/** Returns the names of the first `count` keys of a workload with this distribution. */
export const keyNames = (distribution: Distribution, count: number): readonly string[] =>
  Array.from({ length: count }, (_, number) => nameIn(distribution, number));

/** C79. In a hot distribution, one request in two uses the first key. */
const HOT_IN = 2;

/** The name of the next key out of `keys`, after `sent` requests. `octaves` is zipfOctaves(keys). */
export function nextKey(
  distribution: Distribution,
  { keys, octaves }: { readonly keys: number; readonly octaves: readonly number[] },
  draw: Draw,
  sent = 0,
): string {
  switch (distribution) {
    case 'uniform':
      return keyName(draw(keys));
    case 'tagged':
      return taggedName(draw(keys));
    case 'alphabet':
      return letterName(sent % keys);
    case 'hot':
      return keyName(keys === 1 || draw(HOT_IN) === 0 ? 0 : 1 + draw(keys - 1));
    case 'zipf':
      return keyName(zipf(keys, octaves, draw));
  }
}

/**
 * V5. Returns the key that gets far more requests than any other, with its share of them (0…1). Null if there
 * is no such key.
 */
export function hottestKey(
  distribution: Distribution,
  { keys, octaves }: { readonly keys: number; readonly octaves: readonly number[] },
): { readonly key: string; readonly share: number } | null {
  if (keys === 1) return { key: nameIn(distribution, 0), share: 1 };
  if (distribution === 'zipf') return { key: keyName(0), share: (octaves[0] ?? 0) / FULL };
  return distribution === 'hot' && keys > HOT_IN ? { key: keyName(0), share: 1 / HOT_IN } : null;
}

/**
 * C79. Returns the cumulated shares of the octaves 1, 2…3, 4…7 … of all ranks, in units of 2⁻³², for a Zipf
 * distribution, in which the k-th key is chosen in proportion to 1/k. Uses only sums and quotients, which are
 * the same on every machine.
 */
export function zipfOctaves(keys: number): readonly number[] {
  const sums: number[] = [];
  let sum = 0;
  for (let rank = 1, next = 2; rank <= keys; rank++) {
    sum += 1 / rank;
    if (rank === next - 1 || rank === keys) {
      sums.push(sum);
      next *= 2;
    }
  }
  return sums.map((reached) => Math.floor((reached / sum) * FULL));
}

/** Draws an octave, then a rank in it. Accepts the rank in proportion to its share, compared with the octave's first rank. */
function zipf(keys: number, octaves: readonly number[], draw: Draw): number {
  const chosen = draw(FULL);
  const octave = Math.max(
    0,
    octaves.findIndex((reaches) => chosen < reaches),
  );
  const first = 1 << octave;
  const count = Math.min(first, keys - first + 1);
  for (;;) {
    const rank = first + draw(count);
    if (draw(rank) < first) return rank - 1;
  }
}
