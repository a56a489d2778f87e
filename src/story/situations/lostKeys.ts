// Builds the headline for a user who wrote several keys before a fault: which of them are gone, and which
// have an older value again. Pure.
import { isProcessOrLinkLoss } from '../../engine/actions/notes';
import type { Catalogue } from '../../i18n';
import type { KeyView } from '../../worker/key/keyView';
import type { RunFacts } from '../state/facts';
import { hasUrgentHeadline } from './headline';
import type { SentenceWithSubject } from '../subjects/shared';
import { keyText } from '../commands/text';

/**
 * Returns the lowest note number at which the loss of a key is recent enough for a headline. It is that of
 * the latest stop, cut or user's command. A command before the last restart or promotion does not count,
 * since the loss had not been shown yet.
 */
function firstRelevantNoteNumber({ notes }: RunFacts): number {
  const recoveryNumber = notes.findLast(({ type }) => type === 'restarted' || type === 'promoted')?.n ?? 0;
  return (
    notes.findLast(
      (note) => isProcessOrLinkLoss(note) || (note.type === 'command' && note.n > recoveryNumber),
    )?.n ?? 0
  );
}

/**
 * Returns a headline that lists which of the user's recently written keys are lost, with their masters as its
 * subject. Null during an outage or a failover, and after the next fault or command. Also null if only the
 * followed key is lost, which has a headline of its own.
 */
export function lostKeysHeadline(
  { own: userKeys, key: followedKey }: KeyView,
  facts: RunFacts,
  words: Catalogue,
): SentenceWithSubject | null {
  if (!userKeys?.lost.some(({ key }) => key !== followedKey)) return null;
  if (hasUrgentHeadline(facts)) return null;
  const firstRelevant = firstRelevantNoteNumber(facts);
  if (userKeys.lost.every(({ n: lossNoteNumber }) => lossNoteNumber < firstRelevant)) return null;
  const gone = userKeys.lost.filter(({ isOlder }) => !isOlder).map(({ key }) => keyText(key));
  const older = userKeys.lost.filter(({ isOlder }) => isOlder).map(({ key }) => keyText(key));
  const masters = [...new Set(userKeys.lost.map(({ master }) => master))];
  return { ...words.key.lostKeys({ ...userKeys, gone, older }), subject: { nodes: masters } };
}
