// The answer at the field: the user's latest command, its reply, and the reason for it. It stays until the
// user's next action, or until a blocking command ends. The page and the judges get it from here. Pure.
import { isAction } from '../../engine/actions/notes.ts';
import { blockingTimeOf } from '../../engine/client/blockingTime.ts';
import { ALL_SERVERS, isTerminalName } from '../../engine/names.ts';
import { keySlot } from '../../engine/server/keyspace/slot.ts';
import type { Catalogue } from '../../i18n/index.ts';
import { sentences } from '../../i18n/formatting/sentences.ts';
import { OPERATOR, commandText, toolText } from '../../i18n/formatting/wire.ts';
import type { KeyView } from '../../worker/key/keyView.ts';
import { findCommandEnd, isConfigRewrite } from '../commands/commands.ts';
import { keyText } from '../commands/text.ts';
import { historyOf } from '../history/history.ts';
import { latestActionAmong } from '../history/latestAction.ts';
import { actorOf, scriptedInstants } from '../history/scripted.ts';
import type { RunFacts } from '../state/facts.ts';
import type { Note } from '../state/run.ts';
import { advisingReasonOf } from './advises.ts';
import type { AdvisingReason } from './advises.ts';
import { tagOf } from './commandPlacement.ts';
import { resultOf, severityOf } from './commandResult.ts';
import type { CommandResult, Severity } from './commandResult.ts';
import { changesTopology, userCommandOf } from './userCommand.ts';
import type { UserCommand } from './userCommand.ts';

/** The two lines at the field: `command → reply`, and the reason. */
export interface AnswerText {
  /** Empty for an action that is no command. */
  readonly command: string;
  readonly reply: string;
  readonly reason: string;
  readonly severity: Severity;
}

export interface Answer extends AnswerText {
  /** The number of the command's note. */
  readonly n: number;
  readonly result: CommandResult;
  /** Set if the reason advises another command, which advice.ts builds from this. */
  readonly advising: { readonly reason: AdvisingReason; readonly command: UserCommand } | undefined;
}

interface AnswerOptions {
  /** The followed key, whose history may explain the reply. */
  readonly keyView?: KeyView | null;
  /** The run's last instant (µs), while it waits there for the user to press Play. */
  readonly pausedAt?: number | null;
}

/** An upper bound on how far a paused run advances to get the reply to a typed command. */
const JUST_TYPED_US = 200_000;

/**
 * Returns the action to answer: the user's latest, or a blocking command of the field that has ended since. The
 * CONFIG REWRITE that the page adds to a press does not count.
 */
function answeredAction({ notes, run }: RunFacts): Note | undefined {
  const scripted = scriptedInstants(run);
  const isOwn = (note: Note): boolean => isAction(note) && actorOf(note, scripted) === 'you';
  const last = latestActionAmong(notes, isOwn);
  if (!last) return undefined;
  const earlier = historyOf(notes).actions.filter((note) => note.n < last.n && isOwn(note));
  const endOf = (note: Note): number => findCommandEnd(note, notes)?.n ?? 0;
  const [unblocked] = earlier
    .filter(
      (note) => note.type === 'command' && !isTerminalName(note.process) && blockingTimeOf(note.argv) > 0,
    )
    .filter((note) => endOf(note) > last.n)
    .toSorted((a, b) => endOf(b) - endOf(a));
  return unblocked ?? earlier.findLast(({ at }) => isConfigRewrite(last) && at === last.at) ?? last;
}

/** Returns the reason, with the command's way to its server as far as there is room. */
function reasonText(command: UserCommand, result: CommandResult, { commands }: Catalogue): string {
  const { reason, status, unreached, isRetrying } = result;
  const explanation = reason !== 'waiting' && commands.reasons[reason](result);
  const { note, keys, redirect } = command;
  const slots = keys.map((key) => ({ key: keyText(key), slot: keySlot(key) }));
  const stray = reason === 'crossSlot' && slots.find(({ slot }) => slot !== slots[0]?.slot);
  if (stray && slots[0]) return commands.twoSlots(slots[0], stray);
  if (!/^(?:plain|waiting|unanswered)$/.test(reason))
    return sentences(explanation, isRetrying && commands.retrying);
  const [key] = note.context?.slot === undefined || status !== 'answered' ? [] : keys;
  const tag = key === undefined || tagOf(key) === key ? null : keyText(tagOf(key));
  if (unreached !== null)
    return sentences(commands.unreached(unreached), reason === 'unanswered' ? commands.gaveUp : explanation);
  return sentences(
    key !== undefined && commands.slot({ key: keyText(key), tag, slot: keySlot(key) }),
    redirect && commands.redirect({ ...redirect, by: redirect.process }),
    redirect?.to !== result.node && explanation,
    isRetrying && commands.retrying,
  );
}

/** Returns the answer to the user's latest action, or null if that was no command. */
export function answerOf(facts: RunFacts, words: Catalogue, options: AnswerOptions = {}): Answer | null {
  const { keyView = null, pausedAt = null } = options;
  const note = answeredAction(facts);
  const command = note && userCommandOf(note, facts);
  if (!command) return null;
  // The headline tells what comes of a job, and of a command to all servers.
  const isInHeadline = note.process === OPERATOR || note.process === ALL_SERVERS;
  if (isInHeadline && pausedAt !== note.at) return null;
  const result = resultOf(command, facts, keyView);
  const { status, reason, reply } = result;
  const isJustSent = pausedAt !== null && pausedAt - note.at <= JUST_TYPED_US;
  const goesOn = !command.hasEnded || (isJustSent && reply === 'OK' && changesTopology(command));
  const { noReply } = words.commands;
  const lack = reason === 'badQuotes' ? 'unsent' : status === 'waiting' ? 'waiting' : 'unanswered';
  const paused = pausedAt !== null && goesOn && words.chapters.paused;
  const advising = advisingReasonOf(command, reason);
  return {
    n: note.n,
    result,
    advising: advising && { reason: advising, command },
    command:
      toolText(note.process, command.argv) ?? (note.type === 'typed' ? note.line : commandText(command.argv)),
    reply: command.reply ? reply : noReply[lack],
    reason: sentences(
      reasonText(command, { ...result, isRetrying: result.isRetrying && !paused }, words),
      paused,
    ),
    severity: severityOf(result),
  };
}
