// Makes sure that the last sentence of a figure names all lost data. A figure may end at any instant, under
// any sentence. Pure.
import type { Catalogue, HeadlineText } from '../../i18n';
import type { Loss } from '../../i18n/texts/story/situation';
import type { RunFacts } from '../state/facts';

/**
 * Returns the numbers of lost writes, lost keys and writes at risk that the sentence `describe(facts)` leaves
 * out, or null if it leaves out none. A number counts as mentioned if changing it changes the text.
 * `writesLost` covers the whole run, and `facts.lost` only the last incident.
 */
export function findUnmentionedLoss(
  facts: RunFacts,
  writesLost: number,
  describe: (facts: RunFacts) => HeadlineText,
): Loss | null {
  const sentence = JSON.stringify(describe(facts));
  const countIfUnmentioned = (count: 'lost' | 'keysLost' | 'atRisk', total = facts[count]): number =>
    total > 0 && JSON.stringify(describe({ ...facts, [count]: facts[count] + 1 })) === sentence ? total : 0;
  // A sentence about writes at risk or initial keys does not mention the writes that an earlier incident
  // lost. Nor does one that would be the same without them.
  const omitsEarlierLoss = (): boolean =>
    facts.atRisk + facts.keysLost > 0 ||
    JSON.stringify(describe({ ...facts, earlierLoss: false })) === sentence;
  const lost =
    facts.lost === 0 && writesLost > 0 && omitsEarlierLoss()
      ? writesLost
      : countIfUnmentioned('lost', writesLost);
  const keysLost = countIfUnmentioned('keysLost');
  const atRisk = countIfUnmentioned('atRisk');
  if (lost + keysLost + atRisk === 0) return null;
  return { lost, keysLost, atRisk, earlierLoss: false, earlierOutage: false };
}

/**
 * Appends a sentence about lost data to the line of detail. It goes at the end, since the start of the line
 * may continue the headline.
 */
export const appendLoss = <S extends HeadlineText>(sentence: S, loss: Loss | null, { embed }: Catalogue): S =>
  loss ? { ...sentence, line: `${sentence.line} ${embed.loss(loss)}`.trim() } : sentence;
