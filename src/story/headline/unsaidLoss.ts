// A figure may end at any instant, under any sentence. Its last sentence still has to name what was lost. Pure.
import type { Catalogue, Said } from '../../i18n';
import type { Loss } from '../../i18n/situation';
import type { Known } from '../state/facts';

/** The losses that a sentence leaves out, or null. A sentence names a count if its text changes with that count. */
export function unsaidLoss(known: Known, writesLost: number, say: (known: Known) => Said): Loss | null {
  const said = JSON.stringify(say(known));
  const unsaid = (count: 'lost' | 'keysLost' | 'atRisk', all = known[count]): number =>
    all > 0 && JSON.stringify(say({ ...known, [count]: known[count] + 1 })) === said ? all : 0;
  // A sentence about writes at risk or initial keys is silent about the writes that an earlier incident lost.
  // So is one that would be the same without them.
  const isSilent = (): boolean =>
    known.atRisk + known.keysLost > 0 || JSON.stringify(say({ ...known, earlierLoss: false })) === said;
  const lost = known.lost === 0 && writesLost > 0 && isSilent() ? writesLost : unsaid('lost', writesLost);
  const keysLost = unsaid('keysLost');
  const atRisk = unsaid('atRisk');
  if (lost + keysLost + atRisk === 0) return null;
  return { lost, keysLost, atRisk, earlierLoss: false, earlierOutage: false };
}

/** The loss comes last, since the line may go on from the headline. */
export const withLoss = <S extends Said>(said: S, loss: Loss | null, { embed }: Catalogue): S =>
  loss ? { ...said, line: `${said.line} ${embed.loss(loss)}`.trim() } : said;
