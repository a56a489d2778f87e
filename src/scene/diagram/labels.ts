// The position of a label beside its node.
// Boundary: each view's layout finds the positions, and the scene has the text.
import type { Box, Circle } from './geometry';

export type TextAnchor = 'start' | 'middle' | 'end';

export interface LabelPosition {
  readonly anchor: TextAnchor;
  /**
   * Whether the label is left or right of its node. It then keeps its distance when the node changes size.
   */
  readonly beside: boolean;
  /** The x at which the label's lines start, are centred or end, depending on `anchor`. */
  readonly x: number;
  /** The y of the middle of all lines. */
  readonly y: number;
  /** The maximum width of a line before it touches something, px. */
  readonly extent: number;
  /** How many lines fit: one or two. */
  readonly lines: number;
  readonly box: Box;
}

/**
 * Returns the distance between a node of this radius and its label, px. The suspicion arcs need that room.
 */
export const labelGapFor = (r: number): number => Math.max(13, 8 + r * 0.2);

/**
 * Returns where to put a label's text of this size. The reserved box fits the longest text, so a shorter one
 * moves to the part of the box that is nearest to the node.
 */
export function alignLabelToNode(
  { anchor, beside, x, box }: LabelPosition,
  seat: Circle,
  { width, height }: { readonly width: number; readonly height: number },
): Pick<LabelPosition, 'anchor' | 'x' | 'y'> {
  const y = Math.min(Math.max(seat.y, box.top + height / 2), box.bottom - height / 2);
  if (beside)
    return { anchor, y, x: seat.x + (anchor === 'start' ? 1 : -1) * (seat.r + labelGapFor(seat.r)) };
  const isStacked = box.left < seat.x && seat.x < box.right;
  if (!isStacked || width > box.right - box.left) return { anchor, x, y };
  return { anchor: 'middle', y, x: Math.min(Math.max(seat.x, box.left + width / 2), box.right - width / 2) };
}
