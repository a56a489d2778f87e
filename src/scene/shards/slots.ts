// The place of a slot on the bar, and its owner. Pure.
import { SLOTS } from '../diagram/geometry';
import type { Box } from '../diagram/geometry';
import type { Segment } from '../diagram/stage';

export const slotX = ({ left, right }: Box, slot: number): number => left + ((right - left) * slot) / SLOTS;

export const segmentAt = (ring: readonly Segment[], slot: number): Segment | undefined =>
  ring.find(({ first, last }) => first <= slot && slot <= last);

/** -1 if the slot has no owner. */
export function shardAt(ring: readonly Segment[], slot: number): number {
  const segment = segmentAt(ring, slot);
  return segment?.owner ? segment.shard : -1;
}
