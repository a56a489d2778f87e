// Makes lost data the headline, and moves the usual sentence to the line below. Used where the loss is the
// outcome, or where the user may see nothing of a world but its headline. Pure.
import type { Catalogue } from '../../i18n';
import type { RunFacts } from '../state/facts';
import { lossSinceLastFault } from './situations/nodes';
import type { SentenceWithSubject } from './subjects/shared';

/** Returns the sentence of `describe`, under a headline about the loss if the latest fault has lost data. */
export function withLossFirst(
  facts: RunFacts,
  describe: (facts: RunFacts) => SentenceWithSubject,
  { initialKeys }: Catalogue,
): SentenceWithSubject {
  const loss = lossSinceLastFault(facts);
  if (!loss) return describe(facts);
  const isInHeadline = facts.atRisk === 0 && facts.keysLost === loss.keys && facts.lost === loss.writes;
  const headline = initialKeys.headline(loss);
  const sentence = describe({ ...facts, isInHeadline });
  // Some sentences have this headline already.
  if (headline === sentence.headline) return sentence;
  return { ...sentence, headline, line: `${sentence.headline}. ${sentence.line}`.trim() };
}
