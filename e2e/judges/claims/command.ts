// The claims of the headline that says what came of the user's command, checked against all notes of the run.
import { myMaster } from '../../../src/engine/cluster/cluster';
import { keySlot } from '../../../src/engine/server/keyspace/slot';
import { replyText } from '../../../src/i18n/formatting/wire';
import type { Note } from '../../../src/engine/record';
import { catalogue as en } from '../../../src/i18n/en';
import { sentenceOf } from '../../../src/story/sentence';
import type { CommandOutcome } from '../../../src/story/answer/commandOutcome';
import type { KeyView } from '../../../src/worker/key/keyView';
import type { Screen } from '../runs/screens';
import type { ClaimJudge, Statement } from './claim';
import { nodeOf, ownsSlot, running } from './cluster/nodes';
import { firstFalse } from './headlines/truth';
import type { Clauses } from './headlines/truth';

/** The last command that was sent, and the replies to it as redis-cli prints them. */
interface Exchange {
  readonly argv: readonly string[];
  readonly replies: readonly { readonly from: string | null; readonly text: string }[];
  readonly hasGivenUp: boolean;
  readonly isClosed: boolean;
  readonly isInvalid: boolean;
  /** The servers that the sender has failed to reach since. */
  readonly failedServers: readonly string[];
}

function repliesIn(note: Note): Exchange['replies'] {
  if (note.type === 'clientError') return [{ from: note.from, text: `(error) ${note.error}` }];
  if (note.type === 'reply') return [{ from: note.from, text: replyText(note.reply) }];
  return note.type === 'answered' ? [{ from: null, text: replyText(note.reply) }] : [];
}

function lastExchange(notes: readonly Note[]): Exchange {
  const sent = notes.findLast((note) => note.type === 'command' || note.type === 'typed');
  const effects = notes.filter(({ causes }) => causes.some((n) => n === sent?.n));
  const typed = effects.find((note) => note.type === 'answered')?.argv;
  return {
    argv: sent?.type === 'command' ? sent.argv : (typed ?? sent?.line.trim().split(/\s+/) ?? []),
    replies: effects.flatMap(repliesIn),
    hasGivenUp: effects.some(({ type }) => type === 'gaveUp' || type === 'prompted'),
    failedServers: notes
      .filter(({ n, process }) => process === sent?.process && n > sent.n)
      .flatMap((note) => (note.type === 'clientRefused' || note.type === 'clientTimeout' ? note.to : [])),
    isInvalid: effects.some((note) => note.type === 'printed' && note.text.includes('Invalid argument(s)')),
    isClosed: effects.some(
      (note) => note.type === 'printed' && /closed the connection|Could not connect/.test(note.text),
    ),
  };
}

/** For each explanation that does not depend on slots, the command and reply that it stands for. */
const explained: Partial<Record<CommandOutcome['reason'], RegExp>> = {
  wrote: /called from script/,
  readOnly: /: \(error\) READONLY/,
  wrongType: /: \(error\) WRONGTYPE/,
  clusterDown: /: \(error\) CLUSTERDOWN/,
  outOfMemory: /: \(error\) OOM/,
  noReplicas: /: \(error\) NOREPLICAS/,
  noAuth: /: \(error\) NOAUTH/,
  unknownCommand: /unknown command/,
  sentinelCommand: /unknown command/,
  notSentinel: /^SENTINEL.*unknown command/,
  wrongArity: /wrong number of arguments/,
  unquotedArguments: /wrong number of arguments/,
  moved: /: \(error\) MOVED/,
  asked: /: \(error\) ASK/,
  syntax: /syntax error/,
  unquotedValue: /^SET: .*syntax error/,
  notInteger: /not an integer/,
  execAbort: /: \(error\) EXECABORT/,
  stored: /^\w*SET\w*: OK$/,
  deleted: /^(?:DEL|UNLINK): \(integer\)/,
  flushed: /^FLUSHALL: OK$/,
  flushedInCluster: /^FLUSHALL: OK$/,
  noTtl: /TTL: \(integer\) -1$/,
  noKeyForTtl: /TTL: \(integer\) -2$/,
  confirmed: /^WAIT: \(integer\)/,
  unconfirmed: /^WAIT: \(integer\)/,
  multi: /^MULTI: OK$/,
  queued: /: QUEUED$/,
  executed: /^EXEC: (?!\(nil\)$)/,
  watchAbort: /^EXEC: \(nil\)$/,
  published: /^S?PUBLISH: \(integer\)/,
  selected: /^SELECT: OK$/,
  partialScan: /^SCAN: [^"]*"[1-9]/,
  publishedToReplicas: /^S?PUBLISH: \(integer\)/,
  publishedInCluster: /^PUBLISH: \(integer\)/,
  publishedInShard: /^SPUBLISH: \(integer\)/,
  crossSlot: /: \(error\) CROSSSLOT/,
  tryAgain: /: \(error\) TRYAGAIN/,
};

function placementClauses(
  { reason, placement, keys }: CommandOutcome,
  argv: Exchange['argv'],
  screen: Screen,
): Clauses {
  if (!placement) return {};
  const { slot, owner, tag, strayKey } = placement;
  const namesOwner = ['placed', 'tagged', 'together'].includes(reason);
  return {
    'that is its slot': argv.some((word) => keySlot(word) === slot),
    'that node owns it': !namesOwner || ownsSlot(screen, owner, slot),
    'the keys have that tag': !['tagged', 'together'].includes(reason) || argv.join().includes(`{${tag}}`),
    'it has several keys': reason !== 'several' || keys.length > 1,
    'the other key is elsewhere':
      reason !== 'crossSlot' || argv.some((word) => word === strayKey && keySlot(word) !== slot),
    'the slot is moving':
      reason !== 'tryAgain' || running(screen).some(({ cluster }) => cluster.migrating.has(slot)),
  };
}

function clausesOf(outcome: CommandOutcome, screen: Screen): Clauses {
  const { status, reason, node, command, reply, count, redirect, unreached } = outcome;
  const { argv, replies, hasGivenUp, isClosed, isInvalid, failedServers } = lastExchange(screen.run.notes);
  const name = argv[0]?.toUpperCase() ?? '';
  const quoted = (status === 'refused' ? '(error) ' : '') + reply.replace(/…$/, '');
  const given = replies.findLast(
    ({ from, text }) => [node, null, 'itself'].includes(from) && text.startsWith(quoted),
  );
  const hasReply = status === 'answered' || status === 'refused';
  const isCluster = screen.run.simulation.config.deployment === 'cluster';
  return {
    'that was the last command': argv.join(' ').toUpperCase().startsWith(command.replace(/…$/, '')),
    'that server gave that reply': !hasReply || given !== undefined,
    'it has no reply yet': status !== 'waiting' || (replies.length === 0 && !hasGivenUp),
    'the connection was closed': reason !== 'connectionClosed' || isClosed,
    'redis-cli rejected the line': reason !== 'badQuotes' || (isInvalid && replies.length === 0),
    'the client tried that server first': unreached === null || failedServers[0] === unreached,
    'that server is dead':
      reason !== 'serverDead' ||
      screen.run.simulation.read(({ run }) =>
        run.processes.some((one) => one.name === node && one.status === 'dead'),
      ),
    'the explanation fits the reply': explained[reason]?.test(`${name}: ${given?.text}`) ?? true,
    'so many replicas confirmed':
      !reason.endsWith('confirmed') || (reason === 'confirmed') === count >= Number(argv[1]),
    'that is the database': reason !== 'selected' || outcome.otherCount === Number(argv[1]),
    'it is a cluster': !/^(?:anyNode|publishedIn|flushedIn)/.test(reason) || isCluster,
    'it is a replica of the owner':
      !redirect?.isReplica ||
      myMaster(nodeOf(screen, redirect.by).cluster) === nodeOf(screen, redirect.to).cluster.id,
    'it was redirected there':
      !redirect ||
      screen.run.notes.some(
        (note) => note.type === 'redirected' && note.process === redirect.by && note.to === redirect.to,
      ),
    ...placementClauses(outcome, argv, screen),
  };
}

export function commandStatements(screen: Screen, keyView: KeyView | null): Statement[] {
  const { look } = screen;
  const say = (words: typeof en) => sentenceOf(look, words, { keyView, mode: 'figure' });
  const { lead, details, headline, line, tone, subject } = say(en);
  const outcome = [lead, ...details].find((fact) => fact.kind === 'command')?.data;
  if (!outcome) return [];
  const isRefused = outcome.status === 'refused' && lead.kind === 'command';
  const check = () =>
    firstFalse({
      ...clausesOf(outcome, screen),
      'a refusal is drawn at its server': !isRefused || subject.nodes[0] === outcome.node,
      'a refusal does not look like a success': !isRefused || tone === 'failed' || tone === 'redirected',
      'an outage is named':
        look.ring.every(({ blocker }) => !blocker) ||
        `${headline} ${line}`.includes(sentenceOf(look, en, { mode: 'playground' }).headline),
    });
  return [{ kind: 'command', text: (words) => `${say(words).headline} / ${say(words).line}`, check }];
}

export const commandJudge: ClaimJudge = {
  name: 'command',
  deployments: ['standalone', 'replication', 'sentinel', 'cluster'],
  kinds: ['command'],
  statements: (screen) => commandStatements(screen, null),
};
