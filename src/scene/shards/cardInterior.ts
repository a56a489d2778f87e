// Computes the places inside a card of the Shards view: its node, label, gauge, key names and squares. Pure.
import { shardOf } from '../../story/state/servers.ts';
import { centreOf } from '../diagram/geometry.ts';
import type { Box, Point } from '../diagram/geometry.ts';
import type { NodeView } from '../diagram/input.ts';
import type { LabelPosition } from '../diagram/labels.ts';
import type { NodePosition, ViewLayoutRequest } from '../diagram/layout.ts';
import {
  CROWN_TOP_RADII,
  LABEL_LINE_EM,
  cardPadding,
  gaugeHeights,
  headerHeight,
  leastRadius,
} from './cardSize.ts';
import type { CardHeader } from './cardSize.ts';
import { hasGauges } from './contents.ts';
import type { Heights } from './plan.ts';
import type { NodeCard } from './shapes.ts';

/** Returns the position of a node with a master's radius `r`, px. */
export function nodePositionAt({ x, y }: Point, node: NodeView, r: number, em: number): NodePosition {
  const front = node.role === 'master';
  return {
    name: node.name,
    shard: shardOf(node),
    front,
    beside: [],
    x,
    y,
    r: Math.max(leastRadius(node.name) * em, front ? r : r * 0.8),
  };
}

/** Returns the middle of a card's node, and the place of its label. */
export function headerIn(card: Box, { r, isStacked, lines }: CardHeader, em: number) {
  // A timer's ring keeps away from the card's edge.
  const inset = Math.max(0.35, cardPadding((card.right - card.left) / em) - 0.25) + r * 1.05;
  const middle = {
    x: isStacked ? centreOf(card).x : card.left + inset * em,
    y: card.top + (0.25 + r * CROWN_TOP_RADII) * em,
  };
  const half = (lines * LABEL_LINE_EM * em) / 2;
  const y = middle.y + (isStacked ? r * 1.25 * em + half : 0);
  const left = isStacked ? card.left + 1 : middle.x + r * 1.45 * em;
  const box = { left, right: card.right - 3, top: y - half, bottom: y + half };
  const [anchor, x] = isStacked ? (['middle', middle.x] as const) : (['start', left] as const);
  const label: LabelPosition = { anchor, x, y, box, lines, beside: !isStacked, extent: box.right - left };
  return { middle, label };
}

/** Returns the rows below a card's header: the gauge, then the keys' names, and the squares at the bottom. */
export function cardInterior(
  box: Box,
  { head, gauges, keyLines, squares }: Heights,
  at: 0 | 1,
  { input, type: { facts: em } }: ViewLayoutRequest,
): Pick<NodeCard, 'gauge' | 'keys' | 'lines' | 'squares'> {
  const padding = cardPadding((box.right - box.left) / em + 0.001) * em;
  const inner = { left: box.left + padding, right: box.right - padding };
  const top = box.top + headerHeight(head) * em;
  const keysTop = top + (hasGauges(input) ? gaugeHeights[gauges[at]] * em : 0);
  const half = ((squares?.columns ?? 0) * (squares?.pitch ?? 0) * em) / 2;
  const { x } = centreOf(box);
  const bottom = box.bottom - padding / 2 - 0.3 * em;
  return {
    gauge: hasGauges(input) ? { box: { ...inner, top, bottom: keysTop }, size: gauges[at] } : null,
    keys: { ...inner, top: keysTop, bottom: box.bottom },
    lines: keyLines[at],
    squares: squares && {
      left: x - half,
      right: x + half,
      top: bottom - squares.rows * squares.pitch * em,
      bottom,
    },
  };
}
