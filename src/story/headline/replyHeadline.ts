// Finds the headline that quotes a server's reply to the user's command, if that is an error or the command
// names no key. The state of the followed key cannot show the result of such a command. Pure.
import { isClientName } from '../../engine/names';
import type { Catalogue, HeadlineText } from '../../i18n';
import type { QuotedReply } from '../../i18n/key';
import { printable, replyText } from '../../i18n/wire';
import type { KeyView } from '../../worker/key/keyView';
import { findCommandEnd, latestActionOrPromotion } from '../key/commands';
import { isAllServed } from '../state/run';
import type { RunFacts } from '../state/facts';
import { headlineTraitsOf } from './headline';
import { commandName, truncateWithEllipsis } from '../key/text';

const MAX_REPLY_CHARS = 90;

/**
 * Returns the reply to quote in the headline, or null. `view` is the followed key, if there is one. A reply
 * never replaces the headline of an outage. Unless it is an error, it also leaves the headline of a state
 * that the command may have caused, such as an open slot.
 */
export function findReplyHeadline(view: KeyView | null, facts: RunFacts): QuotedReply | null {
  const commandNote = latestActionOrPromotion(facts.notes);
  if (commandNote?.type !== 'command' || !isClientName(commandNote.process)) return null;
  const isKeyless = commandNote.context?.isKeyless === true;
  const namesFollowedKey = view !== null && commandNote.argv.includes(view.key, 1);
  if (!isKeyless && !namesFollowedKey) return null;
  const end = findCommandEnd(commandNote, facts.notes);
  if (end?.type !== 'reply' || !facts.nodes.some(({ name }) => name === end.from)) return null;
  // A headline without a phase is urgent, such as a failover in progress.
  const phase = isAllServed(facts) && headlineTraitsOf(facts).phase;
  if (!phase) return null;
  const { from: node, reply } = end;
  const command = commandName(commandNote.argv);
  if (reply.type === 'error') {
    const hasScriptWritten = view?.write?.hasFailed && view.write.causes.includes(commandNote.n);
    const type = hasScriptWritten ? 'wrote' : 'error';
    return { type, node, command, reply: truncateWithEllipsis(printable(reply.text), MAX_REPLY_CHARS) };
  }
  // The client's card in the picture already shows its new name.
  if (command === 'CLIENT' && /^setname$/i.test(commandNote.argv[1] ?? '')) return null;
  // If a command such as FLUSHALL has deleted the followed key, the key's own headline says so.
  const hasChangedFollowedKey = phase === 'calm' && view?.write?.causes.includes(commandNote.n);
  const isHeadlineReplaceable = phase === 'calm' || phase === 'outcome';
  if (!isKeyless || hasChangedFollowedKey || !isHeadlineReplaceable) return null;
  const typeInCluster = command === 'PUBLISH' ? 'published' : 'anyNode';
  const type = facts.run.config.deployment === 'cluster' ? typeInCluster : 'keyless';
  return { type, node, command, reply: truncateWithEllipsis(replyText(reply), MAX_REPLY_CHARS) };
}

/** Returns the headline and its line for a reply, in the catalogue's language. */
export const replyHeadlineText = (reply: QuotedReply, { key }: Catalogue): HeadlineText =>
  key.answers[reply.type](reply);
