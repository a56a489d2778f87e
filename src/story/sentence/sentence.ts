// Chooses the sentence above the scene, on the page and in a figure. A sentence is a short `headline` with a
// `line` of detail below it. Its subject lists the nodes that the picture emphasises. Pure.
import { isAction } from '../../engine/actions/notes';
import type { Catalogue } from '../../i18n';
import type { KeyNews } from '../../i18n/texts/story/key';
import { sentences } from '../../i18n/formatting/sentences';
import type { KeyView } from '../../worker/key/keyView';
import { withTerminalCommands } from '../history/terminalCommands';
import { keyText, valueFormatterFor } from '../commands/text';
import { findBackgroundJob } from '../facts/actions/jobOutcome';
import { hasEventAfter } from '../history/laterEvents';
import { describeOutcome, findCurrentOutcome } from '../facts/actions/outcome';
import type { Outcome } from '../facts/actions/outcome';
import type { FollowedKeyOptions } from '../history/outcomeShapes';
import { incidentCostOf, isPromotion } from '../state/facts';
import type { RunFacts } from '../state/facts';
import { isAllServed } from '../state/run';
import { keyPlacesAfterGrowth } from '../situations/growth';
import { hasUrgentHeadline, headlineOf, headlineTraitsOf } from '../situations/headline';
import { isMereValue, keyHeadlineOf, keyNewsSentence } from '../situations/keyNews';
import { withDataLossAsHeadline } from '../situations/lossFirst';
import { lostKeysHeadline } from '../situations/lostKeys';
import { isStrained } from '../situations/shared/load';
import { dataLossSinceLastFault } from '../situations/shared/nodes';
import type { Tone } from '../chapters/tone';
import { subjectOfAuthorText } from '../subjects/authored';
import { nodesSubject } from '../subjects/shared';
import type { SentenceWithSubject } from '../subjects/shared';
import { WHOLE_WORLD_SUBJECT } from '../subjects/subject';

interface SentenceOptions extends FollowedKeyOptions {
  /** The headline of a lesson's step, which is shown while nothing else is worth reporting. */
  readonly stepHeadline: string | null;
  /**
   * Whether the world is shown beside another one. There may then be no room for the line of detail, or for
   * the picture's labels.
   */
  readonly isCompared?: boolean;
  /** A typed command that the page has refused to send since the latest action. */
  readonly unsentLine?: UnsentLine | null;
}

/**
 * A typed command that was not sent because of a quoting mistake. It makes no note, so `after` gives its
 * place in time: the latest note when it was typed.
 */
export interface UnsentLine {
  readonly mistake: 'quotes' | 'curlyQuotes';
  readonly after: Readonly<Record<'n' | 'at', number>>;
}

/** The sentence above the scene. It has an `outcome` if it answers the user's latest action. */
export interface ChosenSentence extends SentenceWithSubject {
  readonly tone?: Tone;
  readonly outcome?: Outcome;
}

/**
 * Returns the sentence to show above the scene, with its subject. The sentence tells the outcome of the
 * user's latest action, unless a failure, a promotion, a recovery or a loss is newer. Otherwise it names the
 * user's lost keys, or else describes the run's situation and its effect on the user's keys. A typed command
 * that was not sent counts as an action.
 */
export function chooseSentence(facts: RunFacts, words: Catalogue, options: SentenceOptions): ChosenSentence {
  const { keyView, stepHeadline, isScripted, isCompared, unsentLine } = options;
  const isUnsent = unsentLine && stepHeadline === null && !hasEventAfter(unsentLine.after, facts, keyView);
  if (isUnsent && !isInTrouble(facts) && !isCompared)
    return {
      headline: words.commands.unsent,
      line: words.key.field[unsentLine.mistake],
      subject: nodesSubject(),
    };

  const outcome = isUnsent ? null : findCurrentOutcome(facts, keyView);
  if (outcome && hasRoomFor(outcome, facts, options)) return outcomeSentence(outcome, facts, words, options);

  const listsOwnKeys = stepHeadline === null && !isScripted && !isCompared;
  const lostKeys = listsOwnKeys && keyView && lostKeysHeadline(keyView, facts, words);
  if (lostKeys) return lostKeys;

  const usual = situationSentence(facts, words, options);
  const places = listsOwnKeys && keyView && keyPlacesAfterGrowth(facts, keyView);
  if (places) return { ...usual, line: sentences(usual.line, words.growth.keyPlaces(places)) };
  const sentence = keyView ? withFollowedKey(usual, keyView, facts, words, options) : usual;
  const job = stepHeadline === null && !isCompared && findBackgroundJob(facts);
  return job
    ? { ...sentence, line: sentences(sentence.line, words.actionOutcomes.job.meanwhile[job]) }
    : sentence;
}

const isInTrouble = (facts: RunFacts): boolean => !isAllServed(facts) || hasUrgentHeadline(facts);

/**
 * Whether the outcome of the user's action may replace the headline. In a comparison or a lesson it may not
 * during an outage. Nor may it after a loss in a comparison, which may show only the headline. In a lesson's
 * step, the outcome must be a command that was redirected or, if the step follows a key, one that names that
 * key or comes from the reader.
 */
function hasRoomFor(outcome: Outcome, facts: RunFacts, options: SentenceOptions): boolean {
  const { keyView, stepHeadline, isScripted, isCompared } = options;
  if (stepHeadline === null && !isCompared) return true;
  if (isInTrouble(facts) || (isCompared && dataLossSinceLastFault(facts))) return false;
  if (stepHeadline === null) return true;
  if (outcome.kind !== 'command') return false;
  if (outcome.redirect) return true;
  const concernsReader = keyView !== null && (!isScripted || outcome.keys.includes(keyText(keyView.key)));
  return concernsReader && outcome.reason !== 'waiting';
}

/**
 * Returns the sentence for the outcome of the user's action. During an outage, a failover, an overload or
 * evictions, the line of detail also names that trouble.
 */
function outcomeSentence(
  outcome: Outcome,
  facts: RunFacts,
  words: Catalogue,
  options: SentenceOptions,
): ChosenSentence {
  const answer = { ...describeOutcome(outcome, facts, words, options), outcome };
  if (!isInTrouble(facts) && !isStrained(facts)) return answer;
  const trouble = headlineOf(facts, words);
  if (trouble.headline === answer.headline) return answer;
  // The explanation may refer to the headline, so it comes first. A quoted reply may be cut off, so it is last.
  const quote = outcome.kind === 'command' ? words.commands.answer(outcome) : '';
  const ending = answer.line.endsWith(quote) ? quote : '';
  const explanation = answer.line.slice(0, answer.line.length - ending.length).trim();
  return {
    ...answer,
    line: sentences(explanation.replace(/[^.…]$/, '$&.'), `${trouble.headline}.`, ending),
    essential: `${answer.headline}. ${trouble.headline}.`,
    subject: { ...answer.subject, ...nodesSubject(answer.subject.nodes, trouble.subject.nodes) },
  };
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

/** Whether the latest event is the promotion of a master that lacks what the user's last command wrote. */
function isPromotedWithoutWrite(news: KeyNews, { write }: KeyView, { notes }: RunFacts): boolean {
  if (news.type !== 'lost' && news.type !== 'missed') return false;
  const latest = notes.findLast((note) => isPromotion(note) || isAction(note));
  const command = withTerminalCommands(notes).findLast(
    ({ type, context }) => type === 'command' && !context?.isKeyless,
  );
  const isNewMaster = latest !== undefined && isPromotion(latest) && latest.process === news.master;
  return isNewMaster && command !== undefined && write?.causes.includes(command.n) === true;
}

/**
 * Returns a sentence about other data that is lost or at risk, if the user's key has survived a failover or a
 * restart. Returns '' otherwise, or if the headline already names the loss.
 */
function lossBesideSurvival({ type }: KeyNews, facts: RunFacts, words: Catalogue): string {
  const hasSurvived = type === 'promoted' || type === 'loaded';
  if (!hasSurvived || facts.lost + facts.keysLost + facts.atRisk === 0) return '';
  const isInHeadline = headlineTraitsOf(facts).yieldsToLoss && dataLossSinceLastFault(facts);
  return isInHeadline ? '' : words.embed.loss(incidentCostOf(facts));
}

/**
 * Returns the sentence `usual` with a fact about the followed key: what became of the user's write or, in a
 * lesson, the key's value. The fact replaces the line of detail or the whole sentence. Returns `usual`
 * unchanged if it matters more than the fact.
 */
function withFollowedKey(
  usual: SentenceWithSubject,
  keyView: KeyView,
  facts: RunFacts,
  words: Catalogue,
  { stepHeadline, isScripted, isCompared }: SentenceOptions,
): SentenceWithSubject {
  const keyHeadline = keyHeadlineOf(keyView, facts, valueFormatterFor(words));
  const isLesson = stepHeadline !== null || isScripted;
  if (!keyHeadline || (isMereValue(keyHeadline.news) && !isLesson)) return usual;
  const { news, replacesOnlyLine } = keyHeadline;
  const sentence = keyNewsSentence(news, keyView.key, facts, words, isScripted);
  if (!replacesOnlyLine) return sentence;
  const namesLostWrite = !isLesson && !isCompared && isPromotedWithoutWrite(news, keyView, facts);
  const loss = isLesson || isCompared ? '' : lossBesideSurvival(news, facts, words);
  return {
    headline: namesLostWrite ? words.key.promotedWithoutWrite(news.master) : usual.headline,
    line: sentence.aside === undefined ? usual.line : sentences(sentence.aside, loss),
    ...(sentence.essential !== undefined && { essential: sentence.essential }),
    subject: {
      ...usual.subject,
      ...nodesSubject(usual.subject.nodes, sentence.subject.nodes),
      key: keyView.key,
    },
  };
}
