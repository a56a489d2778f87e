// Chooses the losses that show what a fix achieves. Pure.
import { isFatalRuling, judgeLoss } from '../../verdict/index.ts';
import type { Audit, Loss } from '../../verdict/index.ts';

/**
 * Returns losses as they are before and after a fix: the verdict's and `loss`. If the fix helps against neither,
 * returns one that it does help against, or none.
 */
export function effectOfFix(audit: Audit, after: Audit, loss: Loss): readonly (readonly [Loss, Loss])[] {
  const pairOf = (one: Loss) =>
    [one, { ...one, ruling: judgeLoss(after.layout, one.cases[0].names) }] as const;
  const isGain = ([before, now]: readonly [Loss, Loss]): boolean =>
    isFatalRuling(before.ruling) && !isFatalRuling(now.ruling);
  const headline = audit.verdict.type === 'fatal' && audit.verdict.loss !== loss ? [audit.verdict.loss] : [];
  const asked = [...headline, loss].map(pairOf);
  if (asked.some(isGain)) return asked;
  const single = audit.losses.filter(({ of }) => of !== 'pair');
  return single.map(pairOf).filter(isGain).slice(0, 1);
}
