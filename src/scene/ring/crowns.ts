// Turns a master's crown to the outside of the ring if a neighbouring node would hide it. Pure.
import { distance, polarPoint } from '../diagram/geometry';
import type { Circle } from '../diagram/geometry';
import type { NodeShape } from '../diagram/shapes';
import type { RingLayout } from './shapes';

type NamedCircle = Circle & Pick<NodeShape, 'name' | 'crownTurn'>;

/** Whether another of the nodes would hide this node's crown. */
export function isCrownHidden(node: NamedCircle, nodes: readonly NamedCircle[]): boolean {
  const crown = polarPoint(node, ((node.crownTurn ?? 0) * Math.PI) / 180, node.r * 1.4);
  return nodes.some((other) => other.name !== node.name && distance(other, crown) < other.r + node.r * 0.15);
}

export const withCrownInSight = (node: NodeShape, { seats, geometry }: RingLayout): NodeShape =>
  node.crowned && isCrownHidden(node, [...seats.values()])
    ? { ...node, crownTurn: node.x > geometry.x ? 90 : -90 }
    : node;
