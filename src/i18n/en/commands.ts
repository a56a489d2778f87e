// What came of the user's command, in English.
import type { CommandReport, CommandTexts } from '../texts/story/commands';
import { sentences } from '../formatting/sentences';
import { count, list } from './format';
import type { RoleNoun } from './roleNoun';

const MAX_NAMED_KEYS = 3;

const unsent = 'Your command was not sent';
const answer: CommandTexts['answer'] = ({ reply, isInTerminal }) =>
  `Answer${reply.endsWith('…') && !isInTerminal ? ' (a terminal shows all of it)' : ''}: ${reply}`;
const named = (keys: readonly string[]): string =>
  keys.length > MAX_NAMED_KEYS ? `${keys.length} keys` : list(keys);
const withKey = ({ command, keys }: CommandReport): string =>
  keys.length === 1 ? `${command} ${keys[0]}` : command;
const replicas = (n: number): string => count(n, 'replica', 'replicas');

/** Returns the text function for an error with a fixed explanation. */
const refusal =
  (why: string, line: string, what?: string) =>
  ({ node, command }: CommandReport) => ({ headline: `${node} refused ${what ?? command}: ${why}`, line });

/**
 * Returns the text function for the reply to a command with keys. A reply that is too long for the headline
 * goes in the line below it.
 */
const returned = (roleNoun: RoleNoun, meaning?: string) => (report: CommandReport) => {
  const { node, keys, shortReply, isReplica } = report;
  const isLong = shortReply.endsWith('…');
  return {
    headline: isLong ? `${node} answered ${withKey(report)}` : `${withKey(report)} returned ${shortReply}`,
    line: sentences(
      meaning,
      keys.length > 1 ? `${node} answered for ${named(keys)}.` : !isLong && `${node} answered.`,
      isReplica && `It is a replica, so it may be behind its ${roleNoun.master}.`,
      isLong && answer(report),
    ),
  };
};

const flushed =
  (line: string) =>
  ({ node, command }: CommandReport) => ({ headline: `${node} deleted all its keys (${command})`, line });

export const commands = (roleNoun: RoleNoun): CommandTexts => ({
  reasons: {
    error: ({ node, command, reply }) => ({
      headline: `${node} answered ${command} with an error`,
      line: reply,
    }),
    wrote: ({ reply }) => ({ headline: 'The script failed, but its write stays', line: reply }),
    readOnly: refusal(
      'a replica is read-only',
      `It answered READONLY. Send writes to the ${roleNoun.master}.`,
      'the write',
    ),
    wrongType: refusal(
      'the key holds another type',
      'It answered WRONGTYPE. TYPE shows what a key holds, and DEL frees its name.',
    ),
    clusterDown: refusal('the cluster is down', 'It answered CLUSTERDOWN.'),
    outOfMemory: refusal('its memory is full', 'It answered OOM. It is over maxmemory.'),
    noReplicas: refusal(
      'too few replicas',
      'It answered NOREPLICAS: min-replicas-to-write asks for more that are in sync.',
      'the write',
    ),
    noAuth: refusal('it needs a password', 'It answered NOAUTH. Send AUTH with the password first.'),
    unknownCommand: ({ node, command }) => ({
      headline: `${node} does not know the command ${command}`,
      line: 'It answered ERR unknown command. Check the spelling, and the server’s version.',
    }),
    sentinelCommand: ({ node, command }) => ({
      headline: `${node} does not know the command ${command}`,
      line: 'A sentinel stores no keys, and has only a few commands, such as SENTINEL and INFO.',
    }),
    notSentinel: ({ node, command }) => ({
      headline: `${node} does not know the command ${command}`,
      line: `Only a sentinel knows SENTINEL commands, and ${node} is a data server.`,
    }),
    moved: ({ node, command }) => ({
      headline: `${node} redirected ${command} with MOVED`,
      line: 'It named another node as the owner of the slot. A cluster client would ask there.',
    }),
    asked: ({ node, command }) => ({
      headline: `${node} redirected ${command} with ASK`,
      line: 'The slot was moving. A cluster client would ask its new node, for this request only.',
    }),
    wrongArity: refusal('wrong number of arguments', 'An argument is missing, or there are too many.'),
    unquotedArguments: refusal(
      'wrong number of arguments',
      'Spaces separate the arguments. A value with spaces needs quotes.',
    ),
    syntax: refusal('syntax error', 'An option is unknown, incomplete, or conflicts with another.'),
    unquotedValue: refusal('syntax error', 'A value with spaces needs quotes: SET name "Ada Lovelace".'),
    notInteger: refusal(
      'not an integer',
      'The stored value or an argument is not an integer, or is out of range.',
    ),
    execAbort: ({ node }) => ({
      headline: `${node} discarded the transaction`,
      line: 'It answered EXECABORT: a command was refused, so none of them ran.',
    }),

    returned: returned(roleNoun),
    keyless: ({ node, command, reply, isInTerminal }) => ({
      headline: `${node} answered ${command}`,
      line: answer({ reply, isInTerminal }),
    }),
    anyNode: ({ node, command, reply, isInTerminal }) => ({
      headline: `${node} answered ${command}`,
      line: `No other node was asked. ${answer({ reply, isInTerminal })}`,
    }),
    stored: ({ node, command, keys }) => ({
      headline: `${node} stored ${named(keys)}`,
      line: `It answered ${command} with OK.`,
    }),
    deleted: ({ node, command, keys, count: deleted }) => ({
      headline:
        deleted === keys.length
          ? `${node} deleted ${named(keys)}`
          : deleted === 0
            ? `${node} had nothing to delete`
            : `${node} deleted ${deleted} of ${keys.length} keys`,
      line:
        deleted === keys.length
          ? `${command} returned ${deleted}, the number of keys that it removed.`
          : `${command} counts only keys that exist. You named ${named(keys)}.`,
    }),
    flushed: flushed('Any replicas of it do the same.'),
    flushedInCluster: flushed(`Any replicas of it do the same. Other ${roleNoun.masters} keep their keys.`),
    noTtl: returned(roleNoun, 'The key exists, and has no expiry time.'),
    noKeyForTtl: returned(roleNoun, 'The key does not exist.'),
    confirmed: ({ node, count: confirmed }) => ({
      headline: `WAIT: ${replicas(confirmed)} of ${node} confirmed`,
      line: 'That covers this connection’s earlier writes. A failover can still lose them.',
    }),
    unconfirmed: ({ node, count: confirmed, otherCount: wanted }) => ({
      headline: `WAIT ended with ${confirmed} of ${replicas(wanted)}`,
      line: `Too few confirmed in time. ${node} does not undo any write.`,
    }),
    selected: ({ otherCount: database }) => ({
      headline: `This terminal now uses database ${database}`,
      line: 'SELECT holds only for its connection, not for commands that you send from elsewhere.',
    }),
    partialScan: (report) => ({
      headline: `${report.node} has scanned a part of its keys`,
      line: `The first value is a cursor. Call SCAN again with it, until it is 0. ${answer(report)}`,
    }),
    multi: () => ({
      headline: 'A transaction has begun',
      line: 'The next commands are only queued. EXEC runs them together.',
    }),
    queued: (report) => ({
      headline: `${report.node} queued ${withKey(report)}`,
      line: 'It has not run yet. EXEC runs the queue, and DISCARD drops it.',
    }),
    executed: ({ node, reply, isInTerminal, count: all, otherCount: failed }) => ({
      headline: `${node} ran the transaction of ${count(all, 'command', 'commands')}`,
      line: sentences(
        failed > 0 && `${failed} failed, and Redis does not roll back.`,
        answer({ reply, isInTerminal }),
      ),
    }),
    watchAbort: ({ node }) => ({
      headline: `${node} aborted EXEC: a watched key has changed`,
      line: 'It returned nil, and no command of the transaction ran. Read the key again, and retry.',
    }),
    published: ({ node, count: receivers }) => ({
      headline: `${node} published the message to ${count(receivers, 'subscriber', 'subscribers')}`,
      line: 'A message is not stored, so a later subscriber never gets it.',
    }),
    publishedToReplicas: ({ node, reply }) => ({
      headline: `${node} has published the message`,
      line: `It passes it on to connected replicas, but its answer counts only its own subscribers: ${reply}`,
    }),
    publishedInCluster: ({ node, reply }) => ({
      headline: `${node} has published the message`,
      line: `It passes it on to other nodes, but its answer counts only its own subscribers: ${reply}`,
    }),
    publishedInShard: ({ node, reply }) => ({
      headline: `${node} has published the message in its shard only`,
      line: `A shard channel belongs to a slot, so other shards get nothing. ${node} counts only its own subscribers: ${reply}`,
    }),

    waiting: (report) => ({ headline: `Waiting for the reply to ${withKey(report)}`, line: '' }),
    awaitsReplicas: ({ otherCount: wanted }) => ({
      headline: `WAIT is waiting for ${replicas(wanted)}`,
      line: 'It returns when they have confirmed, or at its timeout. A timeout of 0 never ends.',
    }),
    unanswered: (report) => ({ headline: `${withKey(report)} got no result`, line: 'The client gave up.' }),
    serverDead: ({ node, command }) => ({
      headline: `${command} got no result: ${node} is dead`,
      line: 'The next command tries to connect again.',
    }),
    connectionClosed: ({ node, command }) => ({
      headline: `${command} got no result: the connection to ${node} was closed`,
      line: 'The next command connects again.',
    }),
    badQuotes: () => ({ headline: unsent, line: 'A quote is not closed, or no space follows it.' }),
  },
  placements: {
    placed: ({ keys: [key], slot, owner }) => ({
      headline: `${key} belongs to slot ${slot}, on ${owner}`,
      line: 'A hash of the key’s name decides its slot.',
    }),
    tagged: ({ keys: [key], slot, owner }) => ({
      headline: 'Only the part in braces is hashed',
      line: `This hash tag puts ${key} in slot ${slot}, on ${owner}.`,
    }),
    several: ({ command }) => ({
      headline: `${command} uses several keys at once`,
      line: 'They have to be in the same slot.',
    }),
    together: ({ tag, slot, node, command }) => ({
      headline: `Braces keep keys together, so ${command} works`,
      line: `Each key is hashed as ${tag}. That gives slot ${slot}, on ${node}.`,
    }),
    crossSlot: ({ keys: [key], strayKey, node, command }) => ({
      headline: `CROSSSLOT: ${key} and ${strayKey} are in different slots`,
      line: `${node} refused ${command}. Keys with the same hash tag share a slot, as {u}:a and {u}:b do.`,
    }),
    tryAgain: ({ slot, node, command }) => ({
      headline: `TRYAGAIN: slot ${slot} is half moved`,
      line: `${command} needs all its keys on one server, and ${node} did not have them all.`,
    }),
  },
  unsent,
  answer,
  redirect: ({ by, to, how }) => `${by} redirected the client to ${to} (${how}).`,
  unreached: (node) => `The client first tried ${node}, but could not reach it.`,
  retrying: 'The client tries again.',
});
