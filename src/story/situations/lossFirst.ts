// Makes lost data the headline, and moves the usual headline to the line below. Used where the loss is the
// result of an incident, or where there may be no room for the line. Pure.
import type { Catalogue } from '../../i18n';
import type { RunFacts } from '../state/facts';
import { dataLossSinceLastFault } from './shared/nodes';
import type { SentenceWithSubject } from '../subjects/shared';

/**
 * Returns the sentence `describe(facts)`, changed so that lost data comes first. If the latest fault has lost
 * keys or writes, the headline says how many, and the original sentence moves to the line of detail below.
 * `describe` then gets `isInHeadline`, which is true if it need not repeat the numbers of lost keys and
 * writes.
 */
export function withDataLossAsHeadline(
  facts: RunFacts,
  describe: (facts: RunFacts) => SentenceWithSubject,
  { initialKeys }: Catalogue,
): SentenceWithSubject {
  const loss = dataLossSinceLastFault(facts);
  if (!loss) return describe(facts);
  const isInHeadline = facts.atRisk === 0 && facts.keysLost === loss.keys && facts.lost === loss.writes;
  const headline = initialKeys.headline(loss);
  const sentence = describe({ ...facts, isInHeadline });
  // Some sentences have this headline already.
  if (headline === sentence.headline) return sentence;
  return { ...sentence, headline, line: `${sentence.headline}. ${sentence.line}`.trim() };
}
