// Tells the user to press Play when a paused run keeps a command from showing its effect. Pure.
import { isClientName } from '../../engine/names';
import type { Catalogue } from '../../i18n';
import { sentences } from '../../i18n/formatting/sentences';
import { actionText } from '../facts/actions/generalOutcome';
import { hasEventAfter } from '../history/laterEvents';
import { findLatestAction } from '../history/latestAction';
import { userCommandOf } from '../answer/userCommand';
import type { RunFacts } from '../state/facts';
import type { ChosenSentence } from './sentence';

/** An upper bound on how far a paused run advances to get the reply to a typed command. */
const JUST_TYPED_US = 200_000;

/**
 * Adds a hint to press Play to the sentence of a run that is paused at `now` (µs). It does so if the user's
 * latest command has not run yet, or has been answered without changing the sentence.
 */
export function withPausedHint(
  sentence: ChosenSentence,
  facts: RunFacts,
  words: Catalogue,
  now: number,
): ChosenSentence {
  const action = findLatestAction(facts);
  if (action?.note.type !== 'command' || action.isScripted) return sentence;
  const { note } = action;
  if (now - note.at > JUST_TYPED_US || hasEventAfter(note, facts)) return sentence;
  const isPending = now === note.at && !isClientName(note.process);
  const { paused } = words.chapters;
  if (sentence.outcome) return isPending ? { ...sentence, line: sentences(sentence.line, paused) } : sentence;
  const command = userCommandOf(note, facts);
  if (!isPending && !command?.hasEnded) return sentence;
  // A typed command is a note of its terminal or client, so the sentence needs the server that has answered.
  const { headline } = actionText({ ...note, process: command?.node ?? note.process }, facts, words);
  return { ...sentence, line: sentences(`${headline}.`, paused) };
}
