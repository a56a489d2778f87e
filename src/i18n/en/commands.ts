// What came of the user's command, in English.
import type { CommandReport, CommandTexts } from '../texts/story/commands.ts';
import { count, length } from './format.ts';
import type { RoleNoun } from './roleNoun.ts';

const withKey = ({ command, keys }: CommandReport): string =>
  keys.length === 1 ? `${command} ${keys[0]}` : command;
const replicas = (n: number): string => count(n, 'replica', 'replicas');
const NOT_UNDONE = 'No write was taken back.';

export const commands = (roleNoun: RoleNoun): CommandTexts => ({
  reasons: {
    wrote: () => 'The script failed, but its write was not taken back.',
    readOnly: ({ node, other }) =>
      `${node} was a replica${other && ` of ${other}`}, and a replica is read-only.`,
    wrongType: () => 'The key held another type. TYPE shows which.',
    uncovered: ({ node }) => `Some slots had no working ${roleNoun.master}, so ${node} refused all keys.`,
    minority: ({ node }) => `${node} could not reach a majority of the ${roleNoun.masters}.`,
    joined: ({ node }) => `${node} had only just joined. A new node waits a few seconds before it serves.`,
    delayed: ({ node }) =>
      `${node} was only just back. A ${roleNoun.master} then waits a few seconds before it serves.`,
    outOfMemory: ({ node }) => `The memory of ${node} was full (maxmemory).`,
    noReplicas: ({ node }) => `${node} had fewer replicas in sync than min-replicas-to-write asks for.`,
    noAuth: ({ node }) => `${node} asked for a password. Send AUTH first.`,
    unknownCommand: ({ node }) => `Check the spelling, and the version of ${node}.`,
    misspelled: ({ suggestion }) => `Did you mean ${suggestion}?`,
    sentinelCommand: ({ node }) => `${node} is a sentinel. It stores no keys, and has only a few commands.`,
    notSentinel: ({ node }) => `Only a sentinel knows SENTINEL commands, and ${node} is a data server.`,
    moved: ({ node }) => `${node} named another node as the slot’s owner. A cluster client would ask there.`,
    asked: ({ node }) => `The slot was moving away from ${node}. A cluster client would ask its new node.`,
    crossSlot: () => 'Keys with the same hash tag share a slot, as {u}:a and {u}:b do.',
    tryAgain: ({ node, command }) =>
      `${command} needs all its keys on one server, and ${node} did not have them all.`,
    wrongArity: () => 'An argument is missing, or there are too many.',
    unquotedArguments: () => 'Spaces separate the arguments. A value with spaces needs quotes.',
    syntax: () => 'An option is unknown, incomplete, or conflicts with another.',
    unquotedValue: () => 'A value with spaces needs quotes: SET name "Ada Lovelace".',
    notInteger: () => 'The stored value or an argument was not an integer, or was out of range.',
    execAbort: () => 'A command of the transaction was refused, so none of them ran.',

    plain: ({ node }) => node && `${node} answered.`,
    fromReplica: ({ node }) =>
      `${node} answered as a replica, so it may have been behind its ${roleNoun.master}.`,
    oneShard: ({ node }) => `Only ${node} was asked, so this covers only the keys of its shard.`,
    notAllDeleted: ({ command }) => `${command} counts only keys that exist.`,
    noTtl: () => 'The key existed, and had no expiry time.',
    noKeyForTtl: () => 'The key did not exist.',
    confirmed: ({ node, count: confirmed }) =>
      `${replicas(confirmed)} of ${node} confirmed. Even so, a failover can lose a write.`,
    unconfirmed: ({ node, count: confirmed, timeout }) =>
      `${confirmed === 0 ? 'No replica' : `Only ${replicas(confirmed)}`} of ${node} confirmed within ${length(timeout)}. ${NOT_UNDONE}`,
    tooFewReplicas: ({ node, count: connected }) =>
      `${node} had ${connected === 0 ? 'no replica' : `only ${replicas(connected)}`} connected. ${NOT_UNDONE}`,
    selected: () => 'SELECT holds only for this terminal’s connection.',
    partialScan: () => 'The first value is a cursor. Call SCAN again with it, until it is 0.',
    multi: () => 'The commands of a transaction are only queued. EXEC runs them together.',
    queued: ({ node }) => `${node} only queued it. EXEC runs the queue, and DISCARD drops it.`,
    partlyFailed: ({ count: failed }) =>
      `${count(failed, 'command', 'commands')} failed, and Redis does not roll back.`,
    watchAbort: () => 'A watched key had changed, so no command ran. Read it again, and retry.',
    published: ({ node }) =>
      `The number counts the subscribers on ${node}. A message is not stored for later ones.`,
    passedOn: ({ node }) =>
      `${node} passed it on to other servers. The number counts only its own subscribers.`,
    publishedInShard: ({ node }) =>
      `Only the shard of ${node} got the message. ${node} counted its own subscribers.`,

    scriptElsewhere: ({ node, other }) =>
      `You loaded this script on ${other}. ${node} did not have it: send it again.`,
    scriptForgotten: ({ node }) => `${node} restarted after you loaded this script: send it again.`,
    lost: ({ keys: [key], other }) =>
      `Your last write to ${key} was lost, although ${other} had acknowledged it.`,
    expired: ({ keys: [key] }) => `Your key ${key} had expired.`,
    evicted: ({ keys: [key], other }) => `${other} had evicted your key ${key}, because its memory was full.`,
    stale: ({ node }) => `${node} answered as a replica, and did not have your last write yet.`,

    awaitsReplicas: ({ wanted }) =>
      `WAIT returns when ${replicas(wanted)} ${wanted === 1 ? 'has' : 'have'} confirmed, or at its timeout.`,
    unanswered: () => 'The client gave up.',
    cancelled: () => 'You cancelled it.',
    serverDead: ({ node }) => `${node} was dead. The next command tries to connect again.`,
    diedWhileBlocked: ({ node }) => `The connection closed, because ${node} died. Send it again.`,
    connectionClosed: ({ node }) => `The connection to ${node} was closed. The next command connects again.`,
    badQuotes: () => 'A quote is not closed, or no space follows it.',
  },
  headlines: {
    answered: (report) =>
      report.shortReply.endsWith('…')
        ? `${report.node} answered ${withKey(report)}`
        : `${withKey(report)} returned ${report.shortReply}`,
    refused: ({ node, command, shortReply }) =>
      `${node} answered ${command} with ${shortReply || 'an error'}`,
    waiting: (report) => `Waiting for the reply to ${withKey(report)}`,
    unanswered: (report) => `${withKey(report)} got no result`,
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
    crossSlot: ({ keys: [key], strayKey }) => ({
      headline: `CROSSSLOT: ${key} and ${strayKey} are in different slots`,
    }),
    tryAgain: ({ slot }) => ({ headline: `TRYAGAIN: slot ${slot} is half moved` }),
  },
  noReply: { waiting: 'no reply yet', unanswered: 'no result', unsent: 'not sent' },
  answer: ({ reply }) => `Answer: ${reply}`,
  twoSlots: (first, other) =>
    `Give the keys the same hash tag. ${first.key} is in slot ${first.slot}, ${other.key} in ${other.slot}.`,
  slot: ({ key, tag, slot }) =>
    tag === null ? `${key} belongs to slot ${slot}.` : `The hash tag ${tag} gives slot ${slot}.`,
  redirect: ({ by, to, how }) => `${by} redirected the client to ${to} (${how}).`,
  unreached: (node) => `The client first tried ${node}, but could not reach it.`,
  send: (line) => `Send ${line}`,
  gaveUp: 'It gave up. Send the command again.',
  retrying: 'The client tries again.',
});
