// The followed key, in English.
import { clockText } from '../formatting/clockText.ts';
import type { Copy, KeyNewsFields, KeyTexts, LackedWrites, ValueHolders } from '../texts/story/key.ts';
import { hasTag } from '../../engine/server/keyspace/slot.ts';
import { sentences } from '../formatting/sentences.ts';
import { lateLine, otherClientLine } from './clientChapters.ts';
import { at, count, list, number } from './format.ts';
import type { RoleNoun } from './roleNoun.ts';

const MAX_NAMED_SERVERS = 3;
const MAX_NAMED_KEYS = 4;

/**
 * Returns "Your key" with the name in quotes. Without them, "Your key name" would read as the name of the
 * key.
 */
const yours = (name: string): string => `Your key ${name.startsWith('"') ? name : `"${name}"`}`;
const has = ({ node, value }: Copy): string => `${node} has ${value ?? 'no such key'}.`;
const slotOf = (slot: number | null): string | null => (slot === null ? null : `It belongs to slot ${slot}.`);

function lossOf(roleNoun: RoleNoun, lacked: LackedWrites | undefined, name = 'it'): string | undefined {
  if (!lacked) return undefined;
  const { by, client, firstAt, lastAt, count: all, lost, isPartial } = lacked;
  const fate =
    lost === all
      ? 'lost'
      : `not on the ${roleNoun.master}${lost > 0 ? `, ${number(lost)} of them lost` : ''}`;
  const when = at(firstAt) === at(lastAt) ? `at ${at(lastAt)}` : `from ${at(firstAt)} to ${at(lastAt)}`;
  if (all === 1)
    return `A write to ${name} is ${fate}: ${list(by)} had acknowledged it ${client ? `to ${client} ` : ''}${when}.`;
  return `${isPartial ? 'At least ' : ''}${number(all)} writes to ${name} are ${fate}: ${list(by)} had acknowledged them ${when}.`;
}

const replicas = (names: readonly string[]): string =>
  names.length > MAX_NAMED_SERVERS ? `${names.length} replicas` : list(names);

const serversHave = (names: readonly string[]): string =>
  `${names.length > MAX_NAMED_SERVERS ? `${names.length} other servers` : list(names)} ${names.length === 1 ? 'has' : 'have'}`;

function spread({ master, otherHolders, otherTtlHolders, differingCopy }: ValueHolders): string {
  const exact = otherHolders.filter((name) => !otherTtlHolders.includes(name));
  return sentences(
    otherHolders.length === 0 && `Only ${master} has this value.`,
    exact.length > 0 && `${serversHave(exact)} a copy.`,
    otherTtlHolders.length > 0 &&
      `${serversHave(otherTtlHolders)} the same value, but not the same time to live.`,
    differingCopy && has(differingCopy),
  );
}

const someKeys = (keys: readonly string[]): string =>
  keys.length > MAX_NAMED_KEYS
    ? `${keys.slice(0, MAX_NAMED_KEYS - 1).join(', ')} and ${number(keys.length - MAX_NAMED_KEYS + 1)} more`
    : keys.join(', ');

const entries = (length: number): string => count(length, 'entry', 'entries');

const tookWrite = (isOk: boolean): string => (isOk ? 'said OK to' : 'acknowledged the write of');

function missingLine({ key: name, by, isOk, value, ttl, master, now }: KeyNewsFields['lost']): string {
  const found = has({ node: master, value: now });
  if (value === null) return `${name} is back: ${by} acknowledged its deletion. ${found}`;
  if (!ttl) return `${by} ${tookWrite(isOk)} ${value}. ${found}`;
  if (!ttl.written) return `${name} expires again: ${by} had removed its time to live. ${master} has one.`;
  const given = `${by} had set a time to live.`;
  return ttl.now
    ? `${name} expires at another time: ${given} ${master} has a different one.`
    : `${name} no longer expires: ${given} ${master} has none.`;
}

export const key = (roleNoun: RoleNoun): KeyTexts => ({
  field: {
    name: 'Try a key or a command',
    hint: 'Try a key: SET name Ada',
    findHint: 'Search, or try SET name Ada',
    open: 'Type',
    close: 'Close',
    following: (name) => `Following ${name}`,
    stop: (name) => `Stop following ${name}`,
    quotes: 'A quote is not closed.',
    curlyQuotes: 'Use straight quotes ("), not curly ones.',
    needsTerminal: (command) => `${command} needs a terminal.`,
    openTerminal: 'Open terminal',
    blockedHint: 'Push here, on a second connection',
    waits: {
      blocked: (command) => `${command} waits`,
      transaction: (command) => `In ${command}`,
      expiry: (key) => `TTL of ${key}`,
    },
    timeLeft: (seconds) => (seconds < 60 ? `${seconds} s` : clockText(seconds)),
    cancel: 'Cancel',
    cancelCommand: (command) => `Cancel ${command}`,
  },
  news: {
    set: (held) => ({
      headline: `You set ${held.key} to ${held.value}`,
      line: sentences(
        held.slot !== null &&
          `${hasTag(held.key) ? 'Its hash tag puts it in' : 'It belongs to'} slot ${held.slot}, on ${held.master}.`,
        spread(held),
      ),
    }),
    holds: (held) => ({
      headline: `${held.key} is ${held.value} on ${held.master}`,
      line: lossOf(roleNoun, held.lacked) ?? sentences(slotOf(held.slot), spread(held)),
      aside: lossOf(roleNoun, held.lacked, held.key),
    }),
    behind: (held) => ({
      headline: `${held.master} ${held.isOk ? 'said OK' : 'acknowledged the write'}, and ${held.node} ${held.old === null ? 'does not have the key' : 'still has the old value'}`,
      line: `${held.key} is ${held.value}. ${spread({ master: held.master, otherHolders: held.otherHolders, otherTtlHolders: held.otherTtlHolders, differingCopy: null })}`,
    }),
    stale: ({ node, old, master, value }) => ({
      headline: `A stale read from ${node}`,
      line: `${has({ node, value: old })} ${has({ node: master, value })}`,
    }),
    rivals: ({ key: name, master, now, node, value }) => {
      const headline = `Two ${roleNoun.masters} disagree about ${name}`;
      const line = `${has({ node: master, value: now })} ${has({ node, value })}`;
      return { headline, line, aside: `${headline}: ${line}` };
    },
    promoted: ({ key: name, master, value }) => ({
      headline: `${yours(name)} survived`,
      line: `${master} is its ${roleNoun.master} now, and has ${value}.`,
      aside: `${yours(name)} survived: ${master} has ${value}.`,
    }),
    loaded: ({ key: name, master, value }) => ({
      headline: `${yours(name)} survived`,
      line: `${master} has loaded ${value} from its disk.`,
      aside: `${yours(name)} survived: ${master} has loaded ${value} from its disk.`,
    }),
    lost: (missing) => ({
      headline: `Your write to ${missing.key} is lost`,
      line: missingLine(missing),
    }),
    missed: (missing) => ({
      headline: `${missing.master} lacks your write to ${missing.key}`,
      line: missingLine(missing),
    }),
    undone: ({ key: name, master, now }) => ({
      headline: `${yours(name)} went back`,
      line: `${has({ node: master, value: now })} What your failed script wrote is not there.`,
    }),
    expired: ({ key: name, master }) => ({
      headline: `${yours(name)} has expired`,
      line: `Its time to live is over, so ${master} no longer returns it.`,
    }),
    evicted: ({ key: name, node }) => ({
      headline: `${yours(name)} was evicted`,
      line: `${node} was over maxmemory, and removed it to free memory.`,
    }),
    absent: ({ key: name, master, slot, differingCopy, lacked }) => ({
      headline: `${master} has no key ${name}`,
      line: sentences(lossOf(roleNoun, lacked) ?? slotOf(slot), differingCopy && has(differingCopy)),
      aside: lossOf(roleNoun, lacked, name),
    }),
  },
  chapters: {
    set: ({ key: name, value, node, slot, sentTo, notSentTo, otherClient, late }) => ({
      title: `You set ${name} to ${value}`,
      line: sentences(
        otherClient !== undefined && otherClientLine(otherClient),
        slotOf(slot),
        `${node} said OK${sentTo.length > 0 ? ` and sent a copy to ${replicas(sentTo)}` : ''}.`,
        notSentTo.length > 0 && `${replicas(notSentTo)} got no copy at that time.`,
        late !== undefined && lateLine(late),
      ),
    }),
    moved: ({ key: name, from, node, slot }) => ({
      title: `${yours(name)} moved to ${node}`,
      line: `${from} handed it over in the move of slot ${slot}.`,
    }),
    expired: ({ key: name, value }) => ({
      title: `${yours(name)} has expired`,
      line: `Its time to live ran out. Its value was ${value}.`,
    }),
    evicted: ({ key: name, value, node }) => ({
      title: `${yours(name)} was evicted`,
      line: `${node} was over maxmemory, and removed ${value}. That is not a lost write.`,
    }),
    promoted: ({ key: name, value, node, arrivedAfterKill }) => ({
      title: `${yours(name)} survived`,
      line: sentences(
        `${node} had ${value} when it became ${roleNoun.master}.`,
        arrivedAfterKill &&
          'It arrived after the kill: what a process has already sent is still delivered, unless its power is cut.',
      ),
    }),
    loaded: ({ key: name, value, node }) => ({
      title: `${yours(name)} survived`,
      line: `${node} loaded ${value} from its disk.`,
    }),
    lost: ({ key: name, value, node, isOk, ttl }) => ({
      title: `Your write to ${name} is lost`,
      line: `${node} had ${tookWrite(isOk)} ${value}${ttl ? ` ${ttl === 'set' ? 'with' : 'without'} a time to live` : ''}.`,
    }),
    lostDeletion: ({ key: name, node }) => ({
      title: `Your write to ${name} is lost`,
      line: `${node} had acknowledged the deletion of ${name}.`,
    }),
    stale: ({ key: name, value, node }) => ({
      title: `A stale read from ${node}`,
      line: `You had set ${name} to ${value}, but that write had not reached ${node}.`,
    }),
    failed: ({ key: name, node }) => ({
      title: 'Your script failed, but its write stays',
      line: `It had written to ${name} before the error, and ${node} does not roll that back.`,
    }),
    undone: ({ key: name, node }) => ({
      title: `${yours(name)} went back`,
      line: `Its ${roleNoun.master} ${node} lacked what your failed script had written. That write was never acknowledged.`,
    }),
  },
  stream: (length, isOther) =>
    length === 0
      ? `${isOther ? 'a different' : 'an'} empty stream`
      : `a ${isOther ? 'different ' : ''}stream of ${entries(length)}`,
  entries,
  members: (size) => count(size, 'member', 'members'),
  lostKeys: ({ gone, older }) => ({
    headline: `${number(gone.length + older.length)} of your keys lost a write`,
    line: sentences(
      gone.length > 0 && `Gone: ${someKeys(gone)}.`,
      older.length > 0 && `As before your write: ${someKeys(older)}.`,
    ),
  }),
  offerSet: (name, value) => `Set ${name} to ${value}`,
  offerMove: (slot, name, node) => `Move slot ${slot} (${name}) to ${node}`,
  offerRead: (name, node, isLocal) =>
    isLocal ? `Read ${name} with redis-cli on ${node}’s machine` : `Read ${name} from ${node}`,
  why: {
    ask: (slot) => `Why slot ${slot}?`,
    whole: 'The key has no hash tag in { }, so all its bytes are hashed.',
    tag: 'Only the hash tag in { } is hashed, so keys with the same tag share a slot.',
  },
  spoken: ({ key: name, value, ttl, differs }) =>
    [
      value === null ? `has no key ${name}` : `${name} is ${value}`,
      ...(ttl === null ? [] : [`expires in ${count(ttl, 'second', 'seconds')}`]),
      ...(differs ? [`not as on the key’s ${roleNoun.master}`] : []),
    ].join(', '),
});
