// The headline that shows the reply to a client's command which got an error or names no key. The followed
// key cannot describe those. Pure.
import { isClientName } from '../../engine/names';
import type { Catalogue, HeadlineText } from '../../i18n';
import type { Answer } from '../../i18n/key';
import { printable, replyText } from '../../i18n/wire';
import type { KeyView } from '../../worker/key/keyView';
import { findCommandEnd, latestActionOrPromotion } from '../key/commands';
import { isAllServed } from '../state/run';
import type { RunFacts } from '../state/facts';
import { headlineKindOf } from './headline';
import { commandName, truncateWithEllipsis } from '../key/text';

const MAX_REPLY_CHARS = 90;

/**
 * Returns the reply to show as the headline, or null. It never replaces the headline of an outage, or of a
 * state that the command may have caused, such as an open slot.
 */
export function findReplyHeadline(view: KeyView | null, facts: RunFacts): Answer | null {
  const sent = latestActionOrPromotion(facts.notes);
  if (sent?.type !== 'command' || !isClientName(sent.process)) return null;
  const isKeyless = sent.context?.isKeyless === true;
  if (!isKeyless && !(view && sent.argv.includes(view.key, 1))) return null;
  const end = findCommandEnd(sent, facts.notes);
  if (end?.type !== 'reply' || !facts.nodes.some(({ name }) => name === end.from)) return null;
  const phase = isAllServed(facts) && headlineKindOf(facts).phase;
  if (!phase) return null;
  const { from: node, reply } = end;
  const command = commandName(sent.argv);
  if (reply.type === 'error') {
    const hasWritten = view?.write?.hasFailed && view.write.causes.includes(sent.n);
    const type = hasWritten ? 'wrote' : 'error';
    return { type, node, command, reply: truncateWithEllipsis(printable(reply.text), MAX_REPLY_CHARS) };
  }
  if (command === 'CLIENT' && /^setname$/i.test(sent.argv[1] ?? '')) return null; // the card shows it
  const isKeyNews = phase === 'calm' && view?.write?.causes.includes(sent.n); // a flush has deleted the key
  if (!isKeyless || isKeyNews || (phase !== 'calm' && phase !== 'outcome')) return null;
  const inCluster = command === 'PUBLISH' ? 'published' : 'anyNode';
  const type = facts.run.config.deployment === 'cluster' ? inCluster : 'keyless';
  return { type, node, command, reply: truncateWithEllipsis(replyText(reply), MAX_REPLY_CHARS) };
}

export const replyHeadlineText = (answer: Answer, { key }: Catalogue): HeadlineText =>
  key.answers[answer.type](answer);
