// Makes lost data the headline, where it is the outcome or a person may see nothing else of a world. The usual sentence moves to the line below. Pure.
import { isLoss } from '../../engine/actions/notes';
import type { Catalogue } from '../../i18n';
import type { Known } from '../state/facts';
import type { Told } from './subjects/shared';

/** The counts that have grown since the latest fault. Null if none has. */
export function newLoss({ nodes, notes, lost, keysLost }: Known) {
  const from = notes.findLast(isLoss)?.at ?? 0;
  const keys = nodes.some(({ keyLosses }) => keyLosses?.some(({ at }) => at >= from)) ? keysLost : 0;
  const writes = notes.some(({ type, at }) => type === 'writeLost' && at >= from) ? lost : 0;
  return keys + writes > 0 ? { keys, writes } : null;
}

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
