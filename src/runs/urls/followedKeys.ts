// The keys that `follow` names: one key, or several with spaces between them, quoted as in redis-cli. Pure.
import type { Action, TimedAction } from '../../engine/record.ts';
import { splitArguments } from '../rediscli/index.ts';

export const MAX_FOLLOWED_KEYS = 8;

/**
 * Whether an action uses a key: as an argument of a command, or in quotes within a script or a typed line.
 */
const hasKey = (action: Action, key: string): boolean =>
  ('argv' in action ? action.argv : 'line' in action ? [action.line] : []).some(
    (word) => word === key || word.includes(`"${key}"`) || word.includes(`'${key}'`),
  );

/**
 * Splits `follow` into keys, all as bytes. A key may contain spaces, so the whole text is one key if the run
 * uses such a key.
 */
export function followedKeys(follow: string | null, timeline: readonly TimedAction[]): readonly string[] {
  if (follow === null) return [];
  const words = follow.includes(' ') ? (splitArguments(follow) ?? []) : [];
  const isOne = words.length < 2 || timeline.some(({ action }) => hasKey(action, follow));
  return isOne ? [follow] : [...new Set(words)].slice(0, MAX_FOLLOWED_KEYS);
}

/**
 * Returns the key that was used last before `now`, or else the first. Its values are shown when several keys
 * are followed.
 */
export function lastUsedKey(
  keys: readonly string[],
  timeline: readonly TimedAction[],
  now: number,
): string | undefined {
  if (keys.length < 2) return keys[0];
  const usedBy = (action: Action) => keys.find((key) => hasKey(action, key));
  const last = timeline.findLast(({ at, action }) => at <= now && usedBy(action) !== undefined);
  return last ? usedBy(last.action) : keys[0];
}
