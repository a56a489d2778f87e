// Lost data as the headline, where a person may see nothing else of a world. What was the headline begins the quiet line. Pure.
import { isLoss } from '../../engine/actions/notes';
import type { Catalogue, Said } from '../../i18n';
import type { Known } from './facts';

/** The counts that have grown since the latest fault. Null if none has. */
export function newLoss({ nodes, notes, lost, keysLost }: Known) {
  const from = notes.findLast(isLoss)?.at ?? 0;
  const keys = nodes.some(({ keyLosses }) => keyLosses?.some(({ at }) => at >= from)) ? keysLost : 0;
  const writes = notes.some(({ type, at }) => type === 'writeLost' && at >= from) ? lost : 0;
  return keys + writes > 0 ? { keys, writes } : null;
}

export function withLossFirst<S extends Said>(said: S, known: Known, { initialKeys }: Catalogue): S {
  const loss = newLoss(known);
  const headline = loss && initialKeys.headline(loss);
  if (!headline || headline === said.headline) return said;
  // The line need not count them again, unless it has more to tell.
  const isAllTold = known.atRisk === 0 && known.keysLost === loss.keys && known.lost === loss.writes;
  const line = isAllTold ? said.line.replace(initialKeys.lost(known), '') : said.line;
  return { ...said, headline, line: `${said.headline}. ${line}`.trim() };
}
