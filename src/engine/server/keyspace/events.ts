// Keyspace notifications: remembers what has happened to keys, for clients that have subscribed to it.
// Source: SPEC K22; notifyKeyspaceEvent. Boundary: clients/keyEvents.ts sends the messages.
import type { Scope } from './scope';

/** As `notify-keyspace-events` names the kinds: generic, string, list, set, hash, sorted set, expired, evicted, missed, new. */
type EventKind = 'g' | '$' | 'l' | 's' | 'h' | 'z' | 't' | 'x' | 'e' | 'm' | 'n';

/** K22. `A` stands for every kind but m and n. */
export function notify({ process, client }: Scope, kind: EventKind, event: string, key: string): void {
  const { keyEvents, parameters } = process.server;
  const wanted = parameters['notify-keyspace-events'];
  if (wanted === '') return;
  const isWanted = wanted.includes(kind) || (wanted.includes('A') && kind !== 'm' && kind !== 'n');
  if (isWanted) keyEvents.push({ db: client.db, event, key });
}
