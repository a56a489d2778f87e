// Chooses the explanation for a command's reply, or for its lack of one. Only what learners often meet has
// one. Pure.
// Boundary: pastCause.ts finds the reasons that lie in earlier events.
import { isTerminalName } from '../../engine/names.ts';
import { keySlot } from '../../engine/server/keyspace/slot.ts';
import type { Reason } from '../../i18n/texts/story/commands.ts';
import { closestCommandName } from '../commands/commandNames.ts';
import type { RunFacts } from '../state/facts.ts';
import type { Reply, UserCommand } from './userCommand.ts';

const ERROR_REASONS: readonly (readonly [RegExp, Reason])[] = [
  [/^READONLY /, 'readOnly'],
  [/^WRONGTYPE Operation against/, 'wrongType'],
  [/^CROSSSLOT /, 'crossSlot'],
  [/^TRYAGAIN /, 'tryAgain'],
  [/^OOM /, 'outOfMemory'],
  [/^NOREPLICAS /, 'noReplicas'],
  [/^NOAUTH /, 'noAuth'],
  [/^EXECABORT /, 'execAbort'],
  [/^MOVED /, 'moved'],
  [/^ASK /, 'asked'],
  [/^ERR unknown command /, 'unknownCommand'],
  [/^ERR wrong number of arguments /, 'wrongArity'],
  [/^ERR syntax error$/, 'syntax'],
  [/^ERR (?:hash )?value is not an integer/, 'notInteger'],
];

const SET_OPTION = /^(?:[NX]X|GET|[EP]X(?:AT)?|KEEPTTL|IF\w+)$/i;

/**
 * The fewest words at which a wrong number of arguments suggests missing quotes: a command name, a key and a
 * value of two words.
 */
const MIN_UNQUOTED_WORDS = 4;

function refusalReason(
  { name, argv, keys, node, replyNote }: UserCommand,
  error: string,
  facts: RunFacts,
): Reason {
  if (replyNote?.context?.downCause) return replyNote.context.downCause;
  const spansSlots = facts.run.config.deployment === 'cluster' && new Set(keys.map(keySlot)).size > 1;
  if (spansSlots && error.startsWith('CROSSSLOT ')) return 'crossSlot';
  // A script may have run in part, and may return any error that it likes.
  if (/^(?:EVAL|FCALL)/.test(name)) return 'plain';
  const [, reason = 'plain'] = ERROR_REASONS.find(([pattern]) => pattern.test(error)) ?? [];
  if (reason === 'syntax' && name === 'SET' && !SET_OPTION.test(argv[3] ?? '')) return 'unquotedValue';
  if (reason === 'unknownCommand' && name === 'SENTINEL') return 'notSentinel';
  if (reason === 'wrongArity' && argv.length >= MIN_UNQUOTED_WORDS) return 'unquotedArguments';
  if (reason !== 'unknownCommand') return reason;
  if (closestCommandName(name)) return 'misspelled';
  return facts.sentinels.some((sentinel) => sentinel.name === node) ? 'sentinelCommand' : reason;
}

function waitReason({ argv, replyNote }: UserCommand, confirmed: number): Reason {
  const wanted = Number(argv[1]);
  if (confirmed >= wanted) return 'confirmed';
  return replyNote?.context?.replicas === confirmed ? 'tooFewReplicas' : 'unconfirmed';
}

/** Whether a reply to SCAN begins with a cursor other than 0. */
function hasNextCursor(reply: Reply): boolean {
  const cursor = reply.type === 'array' ? reply.items?.[0] : undefined;
  return cursor?.type === 'bulk' && cursor.value !== '0';
}

function replyReason(command: UserCommand, reply: Reply, facts: RunFacts): Reason {
  const { name, keys, note, replyNote } = command;
  const { isMaster, replicas = 0 } = replyNote?.context ?? {};
  const isCluster = facts.run.config.deployment === 'cluster';
  if (reply.type === 'simple' && reply.text === 'QUEUED') return 'queued';
  if (name === 'MULTI') return 'multi';
  if (name === 'EXEC') {
    if (reply.type !== 'array' || !reply.items) return 'watchAbort';
    return reply.items.some(({ type }) => type === 'error') ? 'partlyFailed' : 'plain';
  }
  if (name === 'SELECT' && isTerminalName(note.process)) return 'selected';
  if (reply.type === 'integer') {
    if (/^P?TTL$/.test(name) && reply.value < 0) return reply.value === -1 ? 'noTtl' : 'noKeyForTtl';
    if (name === 'WAIT') return waitReason(command, reply.value);
    if (name === 'SPUBLISH' && isCluster) return 'publishedInShard';
    if (/^S?PUBLISH$/.test(name)) return isCluster || replicas > 0 ? 'passedOn' : 'published';
    if (/^(?:DEL|UNLINK)$/.test(name) && reply.value < keys.length) return 'notAllDeleted';
  }
  if (isCluster && /^(?:DBSIZE|KEYS|SCAN|RANDOMKEY|FLUSHALL|FLUSHDB)$/.test(name)) return 'oneShard';
  if (name === 'SCAN' && hasNextCursor(reply)) return 'partialScan';
  return keys.length > 0 && isMaster === false ? 'fromReplica' : 'plain';
}

/** Returns the explanation that fits the command's reply, whatever its keys are. */
export function reasonOfReply(command: UserCommand, facts: RunFacts): Reason {
  const { name, argv, reply, hasEnded, noReplyCause } = command;
  if (reply?.type === 'error') return refusalReason(command, reply.text, facts);
  if (reply) return replyReason(command, reply, facts);
  if (hasEnded) return noReplyCause ?? 'unanswered';
  return name === 'WAIT' && Number(argv[1]) > 0 ? 'awaitsReplicas' : 'waiting';
}
