// Puts the outcome of a command into words, and gives it its subject and tone. Pure.
import type { Catalogue, HeadlineText } from '../../i18n';
import type { PlacementReason } from '../../i18n/texts/story/commands';
import { sentences } from '../../i18n/formatting/sentences';
import type { Headline } from '../subjects/shared';
import { keyNewsOf, keyNewsSentence } from '../situations/keyNews';
import { serverOwnsSlot } from '../situations/anyDeployment/nodes';
import type { Tone } from '../chapters/tone';
import { nodesSubject, requestSubject } from '../subjects/shared';
import type { SentenceWithSubject } from '../subjects/shared';
import type { Subject } from '../subjects/subject';
import { valueFormatterFor } from '../commands/text';
import type { RunFacts } from '../state/facts';
import { isAllServed } from '../state/run';
import type { CommandOutcome } from './commandOutcome';
import type { FollowedKeyOptions } from '../history/outcomeShapes';

const isPlacementReason = (reason: string, { commands }: Catalogue): reason is PlacementReason =>
  reason in commands.placements;

function toneOf({ status, reason, otherCount }: CommandOutcome): Tone {
  if (reason === 'redirected') return 'redirected';
  if (status === 'refused' || status === 'unanswered' || reason === 'watchAbort') return 'failed';
  return reason === 'unconfirmed' || (reason === 'executed' && otherCount > 0) ? 'suspected' : 'ink';
}

/**
 * Returns the headline's subject: first the server that answered, then the servers that own or import the
 * keys' slots.
 */
function subjectOf({ node, reason, redirect, placement, slots }: CommandOutcome, facts: RunFacts): Subject {
  if (redirect && reason === 'redirected') return requestSubject(redirect.by, redirect.to);
  const holders = facts.nodes.filter((server) =>
    slots.some((slot) => serverOwnsSlot(server, slot) || server.relations.importing.includes(slot)),
  );
  const names = holders.map(({ name }) => name);
  // While all is served, a command waits only for a moment, and may not have left its client yet.
  const mayBeUnsent = reason === 'waiting' && !redirect && isAllServed(facts);
  return (mayBeUnsent ? nodesSubject : requestSubject)(node || null, placement?.owner, names, redirect?.by);
}

/**
 * Returns the headline and the line below it for the outcome's `reason`. They may not mention the redirect
 * and the reply, which `describeCommandOutcome` adds.
 */
function textOf(outcome: CommandOutcome, words: Catalogue): HeadlineText {
  const { reason, redirect, placement } = outcome;
  const { reasons, placements } = words.commands;
  if (reason === 'redirected' && redirect) return words.situations.redirected(redirect);
  if (isPlacementReason(reason, words))
    return placement ? placements[reason]({ ...outcome, ...placement }) : reasons.returned(outcome);
  return reason === 'redirected' || reason === 'followedKey'
    ? reasons.returned(outcome)
    : reasons[reason](outcome);
}

function followedKeySentence(
  facts: RunFacts,
  words: Catalogue,
  { keyView, isScripted }: FollowedKeyOptions,
): SentenceWithSubject | null {
  const news = keyView && keyNewsOf(keyView, facts.notes, valueFormatterFor(words));
  return news && keyNewsSentence(news, keyView.key, facts, words, isScripted);
}

/**
 * Whether the reply must be added to the line below the headline, because the sentence only says where the
 * key is, or what it holds.
 */
function lacksReply({ status, reason, reply, command }: CommandOutcome, words: Catalogue): boolean {
  if (status !== 'answered' || reply === 'OK') return false;
  if (reason === 'followedKey') return !/^(?:GET|HGETALL|SMEMBERS|[LXZ]RANGE)$/.test(command);
  return reason === 'redirected' || isPlacementReason(reason, words);
}

/**
 * Returns the `Headline` for a command's outcome. The result comes first, and a redirect is mentioned in the
 * line below the headline.
 */
export function describeCommandOutcome(
  outcome: CommandOutcome,
  facts: RunFacts,
  words: Catalogue,
  options: FollowedKeyOptions,
): Headline {
  const { reason, redirect, reply, isRetrying, unreached } = outcome;
  const { commands } = words;
  const sentence = (reason === 'followedKey' && followedKeySentence(facts, words, options)) || {
    ...textOf(outcome, words),
    subject: subjectOf(outcome, facts),
  };
  const redirectLine = redirect && reason !== 'redirected' && commands.redirect(redirect);
  // A quoted reply has no full stop, so it comes last.
  const endsWithReply = reply !== '' && sentence.line.endsWith(reply);
  // A third sentence would not fit on a phone. The picture shows the redirect, but not the failed attempt.
  const hasRoomForRedirect = reason !== 'followedKey' || unreached === null;
  const notes = sentences(
    unreached !== null && commands.unreached(unreached),
    hasRoomForRedirect && redirectLine,
    isRetrying && commands.retrying,
  );
  const line = endsWithReply
    ? sentences(notes, sentence.line)
    : sentences(sentence.line, notes, lacksReply(outcome, words) && commands.answer(outcome));
  return { ...sentence, line, tone: toneOf(outcome) };
}
