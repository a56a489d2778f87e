// Finds what came of a command that the user sent from the command field, a terminal or a menu. Pure.
// Boundary: commandSentence.ts puts it into words.
import { isClientName, isTerminalName } from '../../engine/names';
import { keySlot } from '../../engine/server/keyspace/slot';
import type { CommandReport, CommandTexts, PlacementReason } from '../../i18n/texts/story/commands';
import type { SituationOf } from '../../i18n/texts/story/situation';
import { printable, replyText } from '../../i18n/formatting/wire';
import type { KeyView } from '../../worker/key/keyView';
import { describeRedirect } from '../situations/cluster/operations';
import { keyNewsOf, masterCopyOf } from '../situations/keyNews';
import { commandToReadKey } from '../../worker/readCommand';
import { commandName, keyText, truncateWithEllipsis, valueText } from '../commands/text';
import type { RunFacts } from '../state/facts';
import type { Note } from '../state/run';
import { placementOf, reasonOfPlacement } from './commandPlacement';
import { reasonOfReply } from './commandReason';
import type { OutcomeFinder } from '../history/outcomeShapes';
import { userCommandOf } from './userCommand';
import type { Reply, UserCommand } from './userCommand';

export interface CommandOutcome extends CommandReport {
  readonly kind: 'command';
  readonly status: 'waiting' | 'unanswered' | 'refused' | 'answered';
  /**
   * Selects the sentence that describes the outcome. `redirected` selects the sentence about the redirect.
   * `followedKey` selects the sentence about the followed key, whose state shows what the command wrote or
   * read.
   */
  readonly reason: keyof CommandTexts['reasons'] | PlacementReason | 'redirected' | 'followedKey';
  /** In a cluster, the slots of the command's keys. */
  readonly slots: readonly number[];
  /** Whether the client tries again after a refusal. */
  readonly isRetrying: boolean;
  /** The server that the client tried in vain, if another one has answered or has the key now. */
  readonly unreached: string | null;
  /** The command's last redirect, while its target still has the slot. */
  readonly redirect: SituationOf<'redirected'> | null;
}

const MAX_REPLY_CHARS = 90;
const MAX_HEADLINE_REPLY_CHARS = 28;

/** Matches the commands whose first argument is a subcommand. */
const CONTAINER_COMMAND =
  /^(?:ACL|CLIENT|CLUSTER|COMMAND|CONFIG|DEBUG|FUNCTION|LATENCY|MEMORY|MODULE|OBJECT|PUBSUB|SCRIPT|SENTINEL|SLOWLOG|XGROUP|XINFO)$/;

/**
 * The types of the notes with which a command begins to change roles or slots. The situation describes the
 * progress of such a change.
 */
const TOPOLOGY_NOTE_TYPES: ReadonlySet<Note['type']> = new Set([
  'manualFailoverStarted',
  'failoverStarted',
  'becameReplica',
  'replicates',
  'meetStarted',
  'nodeReset',
  'slotsAssigned',
  'slotsReleased',
  'slotOpened',
  'slotClosed',
  'slotMigrationStarted',
] as const);

/**
 * Whether the headline should describe the situation instead of the command's reply. That holds for a command
 * that changes roles or slots, and for CLIENT SETNAME, since the picture shows the client's name.
 */
function isAnsweredBySituation(command: UserCommand, facts: RunFacts): boolean {
  const { note, name, argv, reply, noReplyCause } = command;
  if (reply?.type === 'error' || noReplyCause === 'badQuotes') return false;
  if (name === 'CLIENT') return reply !== null && /^setname$/i.test(argv[1] ?? '');
  if (!/^(?:CLUSTER|REPLICAOF|SLAVEOF|FAILOVER|MIGRATE)$/.test(name)) return false;
  if (!reply) return note.n >= facts.justFrom;
  if (reply.type !== 'simple') return false;
  return name !== 'CLUSTER' || facts.notes.some(({ n, type }) => n > note.n && TOPOLOGY_NOTE_TYPES.has(type));
}

/**
 * Whether a headline about the followed key can answer the command. It can if the command made the key's
 * latest write, or read the value that the key has now, or was a stale read.
 */
function isShownByKey(
  { note, argv, keys, node, reply }: UserCommand,
  view: KeyView,
  facts: RunFacts,
): boolean {
  const news =
    keys.length === 1 && keys[0] === view.key && keyNewsOf(view, facts.notes, (value) => valueText(value));
  if (!news) return false;
  if (view.write?.causes.includes(note.n)) return view.write.value !== null;
  if (news.type === 'stale') return true;
  const value = masterCopyOf(view)?.value ?? null;
  const wholeRead = commandToReadKey(view.key, value?.type);
  if (node !== view.master || argv.join(' ').toUpperCase() !== wholeRead.join(' ').toUpperCase())
    return false;
  if (reply?.type !== 'bulk') return value !== null;
  if (reply.value === null || value === null) return reply.value === value || news.type === 'expired';
  // A workload may have written the key since the read.
  return reply.value.startsWith(value.elements[0]?.[0] ?? '');
}

function chooseReason(
  command: UserCommand,
  { placement, redirect }: Pick<CommandOutcome, 'placement' | 'redirect'>,
  facts: RunFacts,
  view: KeyView | null,
): CommandOutcome['reason'] {
  const { note, reply } = command;
  const error = reply?.type === 'error' ? reply.text : null;
  const general = reasonOfReply(command, facts);
  if (error !== null && view?.write?.hasFailed && view.write.causes.includes(note.n)) return 'wrote';
  // An ASK shows a slot that is half moved, which is worth more than the reply.
  if (redirect && (error === null ? redirect.how === 'ASK' : /^(?:MOVED|ASK) /.test(error)))
    return 'redirected';
  const isPlain = ['returned', 'stored', 'deleted'].includes(general);
  if (isPlain && view && isShownByKey(command, view, facts)) return 'followedKey';
  const mayBePlaced = isPlain || error !== null || general === 'waiting';
  return (mayBePlaced && placement && reasonOfPlacement(command, placement, facts, view !== null)) || general;
}

function countsOf(argv: readonly string[], reply: Reply | null): Pick<CommandReport, 'count' | 'otherCount'> {
  if (reply?.type !== 'array')
    return { count: reply?.type === 'integer' ? reply.value : 0, otherCount: Number(argv[1]) || 0 };
  const items = reply.long ? [] : (reply.items ?? []);
  return { count: items.length, otherCount: items.filter(({ type }) => type === 'error').length };
}

function reportOf(command: UserCommand, facts: RunFacts): CommandReport {
  const { name, argv, keys, reply, node } = command;
  const text = reply === null ? '' : reply.type === 'error' ? printable(reply.text) : replyText(reply);
  const hasSubcommand = CONTAINER_COMMAND.test(name) && argv.length > 1;
  return {
    node: node ?? '',
    isReplica: facts.nodes.some((server) => server.name === node && server.master !== null),
    isInTerminal: isTerminalName(command.note.process),
    command: hasSubcommand ? `${name} ${commandName(argv.slice(1))}` : commandName(argv),
    keys: keys.map(keyText),
    reply: truncateWithEllipsis(text, MAX_REPLY_CHARS),
    shortReply: truncateWithEllipsis(text.replace(/^\(integer\) /, ''), MAX_HEADLINE_REPLY_CHARS),
    ...countsOf(argv, reply),
    placement: placementOf(command, facts),
  };
}

/**
 * Matches the values of `reason` that explain how a command was routed. A scenario's scripted commands are
 * there to show routing.
 */
const ROUTING_REASON = /^(?:redirected|placed|tagged|several|together|crossSlot|tryAgain)$/;

/** Finds what has come of a command so far. Null if the headline should describe the situation instead. */
export const findCommandOutcome: OutcomeFinder<CommandOutcome> = ({ note, isScripted }, facts, keyView) => {
  const command = userCommandOf(note, facts);
  if (!command || isAnsweredBySituation(command, facts)) return null;
  const { reply, node, hasEnded, name, unreached = null } = command;
  // A cluster client answers MULTI by itself. Any other reply needs its server in the picture.
  if (reply && node === null && (name !== 'MULTI' || reply.type === 'error')) return null;
  const report = reportOf(command, facts);
  const redirect = command.redirect && describeRedirect(facts, command.redirect, isClientName(note.process));
  const isRefused = reply?.type === 'error';
  const server = node ?? report.placement?.owner ?? unreached;
  const outcome: CommandOutcome = {
    kind: 'command',
    ...report,
    status: isRefused ? 'refused' : reply ? 'answered' : hasEnded ? 'unanswered' : 'waiting',
    reason: chooseReason(command, { ...report, redirect }, facts, keyView),
    slots: report.placement ? command.keys.map(keySlot) : [],
    isRetrying: isRefused && !hasEnded,
    unreached: unreached === server ? null : unreached,
    redirect,
  };
  if (!isScripted || ROUTING_REASON.test(outcome.reason)) return outcome;
  return redirect && note.n >= facts.recentFrom ? { ...outcome, reason: 'redirected' } : null;
};
