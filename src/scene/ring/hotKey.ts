// Computes the triangle and text that mark the slot of a hot key, inside the ring. Pure.
import { polar, slotAngle } from '../diagram/geometry';
import { arrowHead } from '../diagram/paths';
import type { StageInput } from '../diagram/stage';
import type { HotShape } from './dataShapes';
import type { Drawn } from './pill';

export function hotShape(
  { data }: StageInput,
  { layout: { geometry }, texts, type, measure }: Drawn,
): HotShape | null {
  if (!data?.hot) return null;
  const { ring, ringInner, client } = geometry;
  const angle = slotAngle(data.hot.slot + 0.5);
  const size = Math.max(8, ring * 0.06);
  const halfTextWidth = measure(texts.data.hot, 'strong', type.mono) / 2;
  const radialExtent =
    Math.abs(Math.sin(angle)) * halfTextWidth + Math.abs(Math.cos(angle)) * type.mono * 0.6;
  const textRadius = ringInner - size - 6 - radialExtent;
  return {
    path: arrowHead(polar(geometry, angle, ringInner - 2), geometry, size),
    text: textRadius - radialExtent > client ? texts.data.hot : '',
    ...polar(geometry, angle, textRadius),
  };
}
