// What stands out among the slots: a spike of keys, and a hot key. Pure.
import type { DataView } from '../run';
import { SLOTS } from './geometry';
import type { StageTexts } from './stage';

export const BARS = 256;

/** Evenly spread keys fill this part of the highest bar, so that a spike stands out. */
export const EVEN = 1 / 6;

export const meanOf = (bins: readonly number[]): number => bins.reduce((sum, keys) => sum + keys, 0) / BARS;

/** Fewer keys can share a bar by chance. */
const LEAST_SPIKE = 10;

export interface RingFact {
  readonly kind: 'spike' | 'hotKey';
  readonly slot: number;
  readonly text: string;
}

/** What stands out on the ring, in words. */
export function ringFacts({ bins, hot }: DataView, { data: texts }: StageTexts): RingFact[] {
  const peak = Math.max(0, ...bins);
  const slot = bins.indexOf(peak) * (SLOTS / BARS);
  const facts: RingFact[] = [];
  if (peak >= Math.max(LEAST_SPIKE, meanOf(bins) / EVEN))
    facts.push({ kind: 'spike', slot, text: texts.spike(peak, slot, slot + SLOTS / BARS - 1) });
  if (hot)
    facts.push({
      kind: 'hotKey',
      slot: hot.slot,
      text: texts.hotKey(hot.key, hot.slot, Math.round(hot.share * 100)),
    });
  return facts;
}
