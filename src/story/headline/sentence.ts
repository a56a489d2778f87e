// Chooses the sentence above the scene, on the page and in a figure. A sentence is a short `headline` with a
// `line` of detail below it. Its subject lists the nodes that the picture emphasises. Pure.
import type { Catalogue } from '../../i18n';
import type { KeyView } from '../../worker/key/keyView';
import { findReplyHeadline, replyHeadlineText } from './replyHeadline';
import { lostKeysHeadline } from './lostKeys';
import { keyHeadlineOf, withKeyNews } from './keyNews';
import { findRoutingHeadline } from './keyRouting';
import { keySubjects, routingSubject } from './subjects/key';
import { valueFormatterFor } from '../key/text';
import { WHOLE_WORLD_SUBJECT } from './subjects/subject';
import { findUserRedirect } from './cluster/operations';
import type { RunFacts } from '../state/facts';
import { describeOutcome, findCurrentOutcome } from '../outcome/outcome';
import type { Outcome } from '../outcome/outcome';
import { isAllServed } from '../state/run';
import { hasUrgentHeadline, headlineTraitsOf, headlineOf } from './headline';
import type { Tone } from './situations/tone';
import { withDataLossAsHeadline } from './lossFirst';
import { subjectOfAuthorText } from './subjects/authored';
import { nodesSubject, requestSubject, lookUpSubject } from './subjects/shared';
import type { SentenceWithSubject } from './subjects/shared';

interface SentenceOptions {
  /** The state of the followed key, or null if no key is followed. */
  readonly keyView: KeyView | null;
  /** The headline of a lesson's step, which is shown while nothing else is worth reporting. */
  readonly stepHeadline: string | null;
  /** Whether a lesson wrote the key, and the reader has done nothing yet. */
  readonly isScripted?: boolean;
  /**
   * Whether the world is shown beside another one. There may then be no room for the line, or for the
   * picture's labels.
   */
  readonly isCompared?: boolean;
}

/** The sentence above the scene. It has an `outcome` if it answers the user's latest action. */
export interface ChosenSentence extends SentenceWithSubject {
  readonly tone?: Tone;
  readonly outcome?: Outcome;
}

/**
 * Returns the sentence to show above the scene, with its subject. The first that applies wins: the result of
 * the user's last command, the user's lost keys, the state of the followed key, the run's situation.
 */
export function chooseSentence(facts: RunFacts, words: Catalogue, options: SentenceOptions): ChosenSentence {
  const { keyView, stepHeadline, isScripted, isCompared } = options;
  const isLessonStep = stepHeadline !== null;
  // A command must not displace the headline of a lesson's step, unless that step follows a key.
  const showsCommandResult = !isLessonStep || keyView !== null;
  const commandResult = showsCommandResult && commandResultSentence(keyView, facts, words);
  if (commandResult) return commandResult;
  const outcome = showsCommandResult ? findCurrentOutcome(facts, keyView) : null;
  if (outcome) return outcomeSentence(outcome, facts, words);

  const listsLostKeys = !isLessonStep && !isScripted && !isCompared;
  const lostKeys = listsLostKeys && keyView && lostKeysHeadline(keyView, facts, words);
  if (lostKeys) return lostKeys;

  const usual = situationSentence(facts, words, options);
  return keyView ? withFollowedKey(usual, keyView, facts, words, options) : usual;
}

/** Returns the sentence for an outcome. During an outage or a failover, its line names that. */
function outcomeSentence(outcome: Outcome, facts: RunFacts, words: Catalogue): ChosenSentence {
  const answer = { ...describeOutcome(outcome, facts, words), outcome };
  if (isAllServed(facts) && !hasUrgentHeadline(facts)) return answer;
  const trouble = headlineOf(facts, words);
  return {
    ...answer,
    line: `${trouble.headline}.`,
    subject: { ...answer.subject, ...nodesSubject(answer.subject.nodes, trouble.subject.nodes) },
  };
}

/** Returns the sentence on how the user's last command was routed, or else on its reply. Null if neither fits. */
function commandResultSentence(
  keyView: KeyView | null,
  facts: RunFacts,
  words: Catalogue,
): SentenceWithSubject | null {
  const routing = findRoutingHeadline(facts, keyView?.key ?? null);
  if (routing)
    return { ...words.key.routing[routing.type](routing), subject: routingSubject(routing, facts) };
  const reply = findReplyHeadline(keyView, facts);
  return reply && { ...replyHeadlineText(reply, words), subject: requestSubject(reply.node) };
}

/** Returns the sentence on the run's situation, or the lesson's headline if there is nothing to report. */
function situationSentence(
  facts: RunFacts,
  words: Catalogue,
  { stepHeadline, isCompared }: SentenceOptions,
): SentenceWithSubject {
  const describe = (current: RunFacts): SentenceWithSubject =>
    stepHeadline !== null && headlineTraitsOf(current).onlyDescribesWorld
      ? {
          headline: stepHeadline,
          line: '',
          subject: subjectOfAuthorText(stepHeadline, current, WHOLE_WORLD_SUBJECT),
        }
      : headlineOf(current, words);
  // A compared world may show no line, so lost data must be in its headline.
  return isCompared ? withDataLossAsHeadline(facts, describe, words) : describe(facts);
}

/**
 * Whether the user's command was just redirected because its key has migrated ahead of its slot. Only such a
 * redirect, an ASK, names its key.
 */
function wasRedirectedToMigratedKey(facts: RunFacts): boolean {
  const redirect = findUserRedirect(facts);
  return redirect?.type === 'redirected' && redirect.key !== undefined;
}

/**
 * Returns `usual` with its line, or all of it, replaced by the followed key's "news": its value, or what
 * became of the user's write. Returns `usual` unchanged if that says more.
 */
function withFollowedKey(
  usual: SentenceWithSubject,
  keyView: KeyView,
  facts: RunFacts,
  words: Catalogue,
  { isScripted }: SentenceOptions,
): SentenceWithSubject {
  const keyHeadline = keyHeadlineOf(keyView, facts, valueFormatterFor(words));
  if (!keyHeadline || wasRedirectedToMigratedKey(facts)) return usual;
  // The text for `set` begins "You set", which is false if a lesson wrote the key. `holds` only gives the value.
  const news =
    isScripted && keyHeadline.news.type === 'set'
      ? { ...keyHeadline.news, type: 'holds' as const }
      : keyHeadline.news;
  const keySubject = lookUpSubject(keySubjects, news, facts);
  const subject = keyHeadline.replacesOnlyLine
    ? { ...usual.subject, ...nodesSubject(usual.subject.nodes, keySubject.nodes) }
    : keySubject;
  return {
    ...withKeyNews(usual, { ...keyHeadline, news }, words),
    subject: { ...subject, key: keyView.key },
  };
}
