// The place of a label beside its node. Boundary: each view finds the places, and the scene has the words.
import type { Box, Circle } from './geometry';

export type Anchor = 'start' | 'middle' | 'end';

export interface Label {
  readonly anchor: Anchor;
  /** The label keeps its distance when its node changes size. */
  readonly beside: boolean;
  /** Where its lines begin, are centred or end; and the middle of all lines. */
  readonly x: number;
  readonly y: number;
  /** How wide a line may be before it touches something. */
  readonly extent: number;
  /** One, or two. */
  readonly lines: number;
  readonly box: Box;
}

/** Px between a node and its label. The ring of suspicion needs that room. */
export const gapOf = (r: number): number => Math.max(13, 8 + r * 0.2);

/** A place has room for the longest label. Words that need less stand in the part of it that is nearest to the node. */
export function nearest(
  { anchor, beside, x, box }: Label,
  seat: Circle,
  { width, height }: { readonly width: number; readonly height: number },
): Pick<Label, 'anchor' | 'x' | 'y'> {
  const y = Math.min(Math.max(seat.y, box.top + height / 2), box.bottom - height / 2);
  if (beside) return { anchor, y, x: seat.x + (anchor === 'start' ? 1 : -1) * (seat.r + gapOf(seat.r)) };
  const isStacked = box.left < seat.x && seat.x < box.right;
  if (!isStacked || width > box.right - box.left) return { anchor, x, y };
  return { anchor: 'middle', y, x: Math.min(Math.max(seat.x, box.left + width / 2), box.right - width / 2) };
}
