// Makes sure that the last sentence of a figure names all lost data. A figure may end at any instant, under
// any sentence. Pure.
import type { Catalogue, Said } from '../../i18n';
import type { Loss } from '../../i18n/situation';
import type { Known } from '../state/facts';

/**
 * Returns the losses that the sentence of `describe` does not mention, or null. A sentence mentions a count
 * if its text changes when that count changes.
 */
export function unsaidLoss(known: Known, writesLost: number, say: (known: Known) => Said): Loss | null {
  const said = JSON.stringify(say(known));
  const unsaid = (count: 'lost' | 'keysLost' | 'atRisk', all = known[count]): number =>
    all > 0 && JSON.stringify(say({ ...known, [count]: known[count] + 1 })) === said ? all : 0;
  // A sentence about writes at risk or initial keys does not mention the writes that an earlier incident
  // lost. Nor does one that would be the same without them.
  const isSilent = (): boolean =>
    known.atRisk + known.keysLost > 0 || JSON.stringify(say({ ...known, earlierLoss: false })) === said;
  const lost = known.lost === 0 && writesLost > 0 && isSilent() ? writesLost : unsaid('lost', writesLost);
  const keysLost = unsaid('keysLost');
  const atRisk = unsaid('atRisk');
  if (lost + keysLost + atRisk === 0) return null;
  return { lost, keysLost, atRisk, earlierLoss: false, earlierOutage: false };
}

/** Appends a loss to the sentence's line. It comes last, since the line may continue the headline. */
export const withLoss = <S extends Said>(said: S, loss: Loss | null, { embed }: Catalogue): S =>
  loss ? { ...said, line: `${said.line} ${embed.loss(loss)}`.trim() } : said;
