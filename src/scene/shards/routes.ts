// Chooses the ports of the lines in the Shards view. Lines run in the gaps between cards, so they cross no text:
// ribbons left of a column, and replication right of it.
// Boundary: diagram/lines.ts draws the line between two ports.
import { centreOf, overlaps, padBox, unionBox } from '../diagram/geometry.ts';
import type { Box, Point } from '../diagram/geometry.ts';
import type { NodePosition } from '../diagram/layout.ts';
import { gateAt, lineBetween, portOf } from '../diagram/lines.ts';
import type { Port } from '../diagram/lines.ts';
import { measurePath, reversedPath } from '../diagram/paths.ts';
import type { Path } from '../diagram/paths.ts';
import { cardOf } from './cards.ts';
import { SENTINEL_GAP_EM } from './plan.ts';
import type { NodeCard, ShardsLayout } from './shapes.ts';

/** Whether another card than these lies in an area. */
const isTaken = (area: Box, own: readonly NodeCard[], { cards }: ShardsLayout): boolean =>
  cards.some(({ box }) => own.every((card) => card.box !== box) && overlaps(box, area));

/** Returns the width of the gap left of a card. That of the first column ends at the stage's edge. */
export const gapLeftOf = (left: number, { gap }: ShardsLayout): number => Math.min(gap.x, left);

/** Returns the x nearest to `x` at which a line can come down to an edge and pass these boxes, or else `x`. */
export function xBeside(boxes: readonly Box[], x: number, edge: Box, clearance: number): number {
  const spans = boxes.map((box) => padBox(box, clearance));
  const isFree = (at: number): boolean =>
    at > edge.left && at < edge.right && spans.every(({ left, right }) => at <= left || at >= right);
  const candidates = [x, ...spans.flatMap(({ left, right }) => [left, right])];
  return candidates.toSorted((a, b) => Math.abs(a - x) - Math.abs(b - x)).find(isFree) ?? x;
}

/**
 * Returns the line from a port above the cards down to a card: to its top, at `x` or in the middle, if nothing is
 * in the way, or else to its side.
 */
export function lineToCard(from: Port, card: NodeCard, layout: ShardsLayout, x?: number): Path {
  const { entry, em, zones, hasZoneNamesAbove } = layout;
  const { box } = card;
  const meetsName = hasZoneNamesAbove && card.column === 0;
  const top = portOf(box, 'top', meetsName && !card.isGrouped ? box.right - 1.6 * em : x);
  const above = { left: top.x - em / 2, right: top.x + em / 2, top: entry, bottom: box.top };
  if (box.top - entry < 1) return lineBetween(from, top);
  const passesName = meetsName && card.row > (zones[0]?.last ?? 0);
  if (!passesName && !isTaken(above, [card], layout))
    return lineBetween(from, top, { via: [gateAt(top.x, entry)] });
  const left = Math.min(
    box.left,
    ...layout.cards.flatMap((other) => (overlaps(other.box, above) ? other.box.left : [])),
  );
  const side = portOf(box, 'left', layout.positions.get(card.name)?.y);
  return lineBetween(from, side, {
    via: [gateAt(left - Math.min(gapLeftOf(left, layout) * 0.45, 0.8 * em), entry)],
  });
}

type End = NodeCard & Point;

/** Returns the x at which a line meets the top or bottom of a card, on the side towards `other`. */
function portX({ box, x, isGrouped }: End, other: End, share: number): number {
  const middle = centreOf(box).x;
  if (isGrouped) return box === other.box ? x : middle;
  return middle + Math.sign(centreOf(other.box).x - middle) * share * (box.right - box.left);
}

function lineInRow(from: End, to: End, isLink: boolean, layout: ShardsLayout): Path {
  const [first, last] = from.x < to.x ? [from, to] : [to, from];
  const between = { ...first.cell, left: first.box.right, right: last.box.left };
  if (isLink && from.box !== to.box && !isTaken(between, [from, to], layout)) {
    const sideOf = (end: End): Port =>
      portOf(end.box, end === first ? 'right' : 'left', Math.min(from.y, to.y));
    return lineBetween(sideOf(from), sideOf(to));
  }
  const { cards, gap, lane } = layout;
  const isLast = cards.every(({ box }) => box.top <= from.cell.bottom);
  const side = isLast && lane === 0 && from.row > 0 ? 'top' : 'bottom';
  const depth = Math.max(from.cell.bottom, to.cell.bottom) - Math.max(from.box.bottom, to.box.bottom);
  const reach =
    side === 'top' ? gap.y / 2 : depth + (isLast ? Math.max(3, lane * 0.55) : gap.y * (isLink ? 0.35 : 0.5));
  const portAt = (end: End, other: End): Port => portOf(end.box, side, portX(end, other, 0.25));
  return lineBetween(portAt(from, to), portAt(to, from), { reach });
}

function lineDown(upper: End, lower: End, isLink: boolean, layout: ShardsLayout): Path {
  const { gap, em, hasZoneNamesAbove } = layout;
  const between = {
    ...unionBox(upper.box, lower.box),
    top: upper.cell.bottom + 1,
    bottom: lower.box.top - 1,
  };
  const isBlocked = isTaken(between, [upper, lower], layout);
  if (upper.column === lower.column) {
    const sideOf = ({ box, y }: End): Port => portOf(box, 'right', y);
    const reach = Math.min(0.75 * em, 0.6 * Math.min(gap.x, layout.width - upper.box.right));
    if (isBlocked) return lineBetween(sideOf(upper), sideOf(lower), { reach });
    // The names of zones may be between the rows, at the left.
    const x =
      isLink && !hasZoneNamesAbove
        ? upper.x
        : upper.box.right - Math.min(2.6 * em, (upper.box.right - upper.box.left) / 4);
    return lineBetween(portOf(upper.box, 'bottom', x), portOf(lower.box, 'top', x));
  }
  const from = portOf(upper.box, 'bottom', portX(upper, lower, 0));
  const via = upper.box.bottom < upper.cell.bottom ? [gateAt(from.x, upper.cell.bottom)] : [];
  if (!isBlocked) return lineBetween(from, portOf(lower.box, 'top', portX(lower, upper, 0.1)), { via });
  const side = portOf(lower.box, upper.x < lower.x ? 'left' : 'right', lower.y);
  const gate = gateAt(side.x + side.dx * Math.min(gap.x / 2, em), upper.cell.bottom + gap.y);
  return lineBetween(from, side, { via: [...via, gate] });
}

/** Returns the line between two cards. A link, such as replication, takes the shortest way; a message needs room for words. */
export function lineBetweenCards(from: End, to: End, isLink: boolean, layout: ShardsLayout): Path {
  if (from.row === to.row || (from.box.top < to.cell.bottom && to.box.top < from.cell.bottom))
    return lineInRow(from, to, isLink, layout);
  // The lines of sentinels beside the servers meet in the gap between the two.
  const sideOf = ({ box, y }: End): Port =>
    box.left > layout.grid.right ? portOf(box, 'left') : portOf(box, 'right', y - 0.7 * layout.em);
  if (
    from.box.left > layout.grid.right !== to.box.left > layout.grid.right &&
    Math.min(from.box.right, to.box.right) > layout.grid.right - 1
  ) {
    const x = layout.grid.right + (SENTINEL_GAP_EM - 0.8) * layout.em;
    return lineBetween(sideOf(from), sideOf(to), {
      via: [{ x, y: (from.y + to.y) / 2, dx: 0, dy: Math.sign(to.y - from.y) }],
    });
  }
  return from.y < to.y
    ? lineDown(from, to, isLink, layout)
    : reversedPath(lineDown(to, from, isLink, layout));
}

export function lineBetweenNodes(
  from: NodePosition,
  to: NodePosition,
  isLink: boolean,
  layout: ShardsLayout,
): Path {
  const [a, b] = [cardOf(from.name, layout), cardOf(to.name, layout)];
  return a && b
    ? lineBetweenCards({ ...a, ...from }, { ...b, ...to }, isLink, layout)
    : measurePath([from, to]);
}

export const linkBetween = (from: NodePosition, to: NodePosition, layout: ShardsLayout): Path =>
  lineBetweenNodes(from, to, true, layout);

/** Whether a server is only a disc in a narrow column, which has no room for lines. */
export const isInNarrowColumn = (name: string, layout: ShardsLayout): boolean =>
  cardOf(name, layout)?.isGrouped === true && (layout.positions.get(name)?.shard ?? -1) >= 0;

export const arrowLinesBetween = (from: NodePosition, to: NodePosition, layout: ShardsLayout): Path[] =>
  [from, to].some(({ name }) => isInNarrowColumn(name, layout))
    ? []
    : [lineBetweenNodes(from, to, false, layout)];
