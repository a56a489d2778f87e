// Chooses the sentence above the scene, on the page and in a figure: the answer to a command, news of the
// followed key, or the usual headline.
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
import { headlineKindOf, headlineOf } from './headline';
import { withLossFirst } from './lossFirst';
import { authoredSubject } from './subjects/authored';
import { nodesSubject, requestSubject, lookUpSubject } from './subjects/shared';
import type { SentenceWithSubject } from './subjects/shared';

interface SentenceOptions {
  readonly keyView: KeyView | null;
  /** The headline of a lesson's step, which is shown while nothing else is worth reporting. */
  readonly ofStep: string | null;
  /** Whether a lesson wrote the key, and the reader has done nothing yet. */
  readonly isScripted?: boolean;
  /**
   * Whether the world is shown beside another one. There may then be no room for the line, or for the
   * picture's labels.
   */
  readonly isCompared?: boolean;
}

/**
 * Whether the user's command was just redirected because its key has moved ahead of its slot. That says more
 * than the key's value.
 */
function isKeyRedirectedByAsk(facts: RunFacts): boolean {
  const redirect = findUserRedirect(facts);
  return redirect?.type === 'redirected' && redirect.key !== undefined;
}

/** Returns the sentence to show above the scene, with its subject. */
export function chooseSentence(
  facts: RunFacts,
  words: Catalogue,
  options: SentenceOptions,
): SentenceWithSubject {
  const { keyView, ofStep, isScripted, isCompared } = options;
  const showsReply = keyView !== null || ofStep === null;
  const routing = showsReply ? findRoutingHeadline(facts, keyView?.key ?? null) : null;
  if (routing)
    return { ...words.key.routing[routing.type](routing), subject: routingSubject(routing, facts) };
  const answer = showsReply ? findReplyHeadline(keyView, facts) : null;
  if (answer) return { ...replyHeadlineText(answer, words), subject: requestSubject(answer.node) };
  const lostKeys =
    keyView && ofStep === null && !isScripted && !isCompared && lostKeysHeadline(keyView, facts, words);
  if (lostKeys) return lostKeys;
  const describe = (current: RunFacts): SentenceWithSubject =>
    ofStep !== null && headlineKindOf(current).isNoNews
      ? { headline: ofStep, line: '', subject: authoredSubject(ofStep, current, WHOLE_WORLD_SUBJECT) }
      : headlineOf(current, words);
  const usual = isCompared ? withLossFirst(facts, describe, words) : describe(facts);
  const found = keyView && keyHeadlineOf(keyView, facts, valueFormatterFor(words));
  if (!found || isKeyRedirectedByAsk(facts)) return usual;
  const news =
    isScripted && found.news.type === 'set' ? { ...found.news, type: 'holds' as const } : found.news;
  const keySubject = lookUpSubject(keySubjects, news, facts);
  const subject = found.isAside
    ? { ...usual.subject, ...nodesSubject(usual.subject.nodes, keySubject.nodes) }
    : keySubject;
  return { ...withKeyNews(usual, { ...found, news }, words), subject: { ...subject, key: keyView.key } };
}
