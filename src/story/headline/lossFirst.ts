// Makes lost data the headline, and moves the usual sentence to the line below. Used where the loss is the
// outcome, or where the user may see nothing of a world but its headline. Pure.
import { isLoss } from '../../engine/actions/notes';
import type { Catalogue } from '../../i18n';
import type { Known } from '../state/facts';
import type { Told } from './subjects/shared';

/**
 * Returns the counts of lost keys and writes, with 0 for one that has not grown since the latest fault. Null
 * if neither has.
 */
export function newLoss({ nodes, notes, lost, keysLost }: Known) {
  const from = notes.findLast(isLoss)?.at ?? 0;
  const keys = nodes.some(({ keyLosses }) => keyLosses?.some(({ at }) => at >= from)) ? keysLost : 0;
  const writes = notes.some(({ type, at }) => type === 'writeLost' && at >= from) ? lost : 0;
  return keys + writes > 0 ? { keys, writes } : null;
}

/** Returns the sentence of `describe`, under a headline about the loss if the latest fault has lost data. */
export function withLossFirst(known: Known, say: (known: Known) => Told, { initialKeys }: Catalogue): Told {
  const loss = newLoss(known);
  if (!loss) return say(known);
  const isInHeadline = known.atRisk === 0 && known.keysLost === loss.keys && known.lost === loss.writes;
  const headline = initialKeys.headline(loss);
  const said = say({ ...known, isInHeadline });
  // Some sentences have this headline already.
  if (headline === said.headline) return said;
  return { ...said, headline, line: `${said.headline}. ${said.line}`.trim() };
}
