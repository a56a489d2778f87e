// The headline for a user who wrote several keys: which of them are lost, and which have an older value
// again. Pure.
import { isLoss } from '../../engine/actions/notes';
import type { Catalogue } from '../../i18n';
import type { KeyView } from '../../worker/key/keyView';
import type { RunFacts } from '../state/facts';
import { headlineKindOf } from './headline';
import type { SentenceWithSubject } from './subjects/shared';
import { keyText } from '../key/text';

/**
 * Returns the headline that lists the user's lost keys. Null while requests fail, after the next fault or
 * command, and if only the followed key is lost.
 */
export function lostKeysHeadline(
  { own, key }: KeyView,
  facts: RunFacts,
  words: Catalogue,
): SentenceWithSubject | null {
  if (!own || own.lost.every((lost) => lost.key === key) || !headlineKindOf(facts).phase) return null;
  // A command during the outage does not count, since the outcome had not been shown yet.
  const repair = facts.notes.findLast(({ type }) => type === 'restarted' || type === 'promoted')?.n ?? 0;
  const since =
    facts.notes.findLast((note) => isLoss(note) || (note.type === 'command' && note.n > repair))?.n ?? 0;
  if (own.lost.every(({ n }) => n < since)) return null;
  const namesOf = (isOlder: boolean): string[] =>
    own.lost.flatMap((lost) => (lost.isOlder === isOlder ? keyText(lost.key) : []));
  const said = words.key.lostKeys({ ...own, gone: namesOf(false), older: namesOf(true) });
  return { ...said, subject: { nodes: [...new Set(own.lost.map(({ master }) => master))] } };
}
