// Chooses the explanation for a command's reply, or for its lack of one. Only what learners often meet has
// one; anything else gets a general sentence that quotes the reply. Pure.
import { isClientName, isTerminalName } from '../../engine/names';
import type { NoReplyReason, RefusalReason, ReplyReason } from '../../i18n/texts/story/commands';
import type { RunFacts } from '../state/facts';
import type { Reply, UserCommand } from './userCommand';

const ERROR_REASONS: readonly (readonly [RegExp, RefusalReason])[] = [
  [/^READONLY /, 'readOnly'],
  [/^WRONGTYPE Operation against/, 'wrongType'],
  [/^CLUSTERDOWN The cluster is down$/, 'clusterDown'],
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

function refusalReason({ name, argv, node }: UserCommand, error: string, facts: RunFacts): RefusalReason {
  // A script may have run in part, and may return any error that it likes.
  if (/^(?:EVAL|FCALL)/.test(name)) return 'error';
  const [, reason = 'error'] = ERROR_REASONS.find(([pattern]) => pattern.test(error)) ?? [];
  if (reason === 'syntax' && name === 'SET' && !SET_OPTION.test(argv[3] ?? '')) return 'unquotedValue';
  if (reason === 'unknownCommand' && name === 'SENTINEL') return 'notSentinel';
  if (reason === 'wrongArity' && argv.length >= MIN_UNQUOTED_WORDS) return 'unquotedArguments';
  const isSentinel = facts.sentinels.some((sentinel) => sentinel.name === node);
  return reason === 'unknownCommand' && isSentinel ? 'sentinelCommand' : reason;
}

function publishReason({ name, node }: UserCommand, { run, nodes }: RunFacts): ReplyReason {
  if (run.config.deployment === 'cluster')
    return name === 'PUBLISH' ? 'publishedInCluster' : 'publishedInShard';
  const isMaster = nodes.some((server) => server.name === node && server.master === null);
  return isMaster && nodes.some(({ master }) => master === node) ? 'publishedToReplicas' : 'published';
}

/** Whether a reply to SCAN begins with a cursor other than 0. */
function hasNextCursor(reply: Reply): boolean {
  const cursor = reply.type === 'array' ? reply.items?.[0] : undefined;
  return cursor?.type === 'bulk' && cursor.value !== '0';
}

function replyReason(command: UserCommand, reply: Reply, facts: RunFacts): ReplyReason {
  const { name, argv, keys, note } = command;
  const isCluster = facts.run.config.deployment === 'cluster';
  if (reply.type === 'simple' && reply.text === 'QUEUED') return 'queued';
  if (name === 'MULTI') return 'multi';
  if (name === 'EXEC') return reply.type === 'array' && reply.items ? 'executed' : 'watchAbort';
  if (reply.type === 'simple' && /^(?:M?SET|P?SETEX)$/.test(name)) return 'stored';
  if (name === 'SELECT' && isTerminalName(note.process)) return 'selected';
  if (name === 'FLUSHALL') return isCluster ? 'flushedInCluster' : 'flushed';
  if (reply.type === 'integer') {
    if (/^P?TTL$/.test(name) && reply.value < 0) return reply.value === -1 ? 'noTtl' : 'noKeyForTtl';
    if (name === 'WAIT') return reply.value >= Number(argv[1]) ? 'confirmed' : 'unconfirmed';
    if (/^S?PUBLISH$/.test(name)) return publishReason(command, facts);
    if (/^(?:DEL|UNLINK)$/.test(name) && keys.length > 0) return 'deleted';
  }
  if (keys.length > 0) return 'returned';
  if (isCluster && isClientName(note.process)) return 'anyNode';
  return name === 'SCAN' && hasNextCursor(reply) ? 'partialScan' : 'keyless';
}

/** Returns the explanation that fits the command's reply, whatever its keys are. */
export function reasonOfReply(
  command: UserCommand,
  facts: RunFacts,
): RefusalReason | ReplyReason | NoReplyReason {
  const { name, argv, reply, hasEnded, noReplyCause } = command;
  if (reply?.type === 'error') return refusalReason(command, reply.text, facts);
  if (reply) return replyReason(command, reply, facts);
  if (hasEnded) return noReplyCause ?? 'unanswered';
  return name === 'WAIT' && Number(argv[1]) > 0 ? 'awaitsReplicas' : 'waiting';
}
