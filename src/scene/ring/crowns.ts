// Turns a master's crown to the outside of the ring if a neighbouring node would hide it. Pure.
import { distance, polarPoint } from '../diagram/geometry';
import type { Circle } from '../diagram/geometry';
import type { NodeShape } from '../diagram/shapes';
import type { RingLayout } from './shapes';

const crownOf = (node: NodeShape): Circle => ({
  ...polarPoint(node, ((node.crownTurn ?? 0) * Math.PI) / 180, node.r * 1.4),
  r: node.r * 0.3,
});

export function withCrownInSight(node: NodeShape, { seats, geometry }: RingLayout): NodeShape {
  if (!node.crowned) return node;
  const crown = crownOf(node);
  const isHidden = [...seats.values()].some(
    (seat) => seat.name !== node.name && distance(seat, crown) < seat.r + crown.r / 2,
  );
  return isHidden ? { ...node, crownTurn: node.x > geometry.x ? 90 : -90 } : node;
}
