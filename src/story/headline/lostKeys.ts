// Builds the headline for a user who wrote several keys before a fault: which of them are gone, and which
// have an older value again. Pure.
import { isProcessOrLinkLoss } from '../../engine/actions/notes';
import type { Catalogue } from '../../i18n';
import type { KeyView } from '../../worker/key/keyView';
import type { RunFacts } from '../state/facts';
import { hasUrgentHeadline } from './headline';
import type { SentenceWithSubject } from './subjects/shared';
import { keyText } from '../key/text';

/**
 * Returns the number of the note from which a lost key is still worth a headline: the latest stop or cut, or
 * the user's latest command. A command before the last restart or promotion does not count, since the loss
 * had not been shown yet.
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
 * Returns the headline that lists the lost keys among those that the user wrote last, with their masters as
 * its subject. Null during an outage or a failover, after the next fault or command, and if no key other than
 * the followed one is lost, since that has its own headline.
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
