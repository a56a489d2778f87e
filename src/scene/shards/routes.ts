// Computes the paths between two cards of the Shards view. They run in the gaps between cards, so they cross
// no text.
// Boundary: points only.
import { pointBetween, distance, pathThrough, pointTowards } from '../diagram/geometry';
import type { Box, Point } from '../diagram/geometry';
import type { NodePosition } from '../diagram/layout';
import { arrowHead, measurePath } from '../diagram/paths';
import type { Path } from '../diagram/paths';
import type { CardArrowShape, NodeCard, ShardsLayout } from './shapes';

const CORNER_RADIUS_PX = 7;
/** The least distance between a line and the stage's left edge, which would clip it. */
const MIN_EDGE_DISTANCE_PX = 1.5;

/** Returns a polyline with its corners rounded. */
export const withRoundCorners = (points: readonly Point[]): Point[] =>
  points.flatMap((corner, at) => {
    const before = points[at - 1];
    const after = points[at + 1];
    if (!before || !after) return corner;
    const near = (end: Point): Point =>
      pointTowards(corner, end, Math.min(CORNER_RADIUS_PX, distance(corner, end) / 2));
    return [0, 0.33, 0.67, 1].map((share) =>
      pointBetween(
        pointBetween(near(before), corner, share),
        pointBetween(corner, near(after), share),
        share,
      ),
    );
  });

export function roundedBoxPath({ left, right, top, bottom }: Box): string {
  const start = { x: (left + right) / 2, y: top };
  const corners = [
    { x: right, y: top },
    { x: right, y: bottom },
    { x: left, y: bottom },
    { x: left, y: top },
  ];
  return `${pathThrough(withRoundCorners([start, ...corners, start]))}Z`;
}

export const cardOf = (name: string, { cards }: ShardsLayout): NodeCard | undefined =>
  cards.find((card) => card.name === name);

/**
 * Whether no other card in this card's column lies between it and row `targetRow`. Row -1 is the top of the
 * grid.
 */
export const isClearTo = ({ column, row }: NodeCard, targetRow: number, { cards }: ShardsLayout): boolean =>
  !cards.some((other) => other.column === column && (other.row - row) * (other.row - targetRow) < 0);

type CardEndpoint = NodeCard & NodePosition;

function routeWithinColumn(from: CardEndpoint, to: CardEndpoint, layout: ShardsLayout): Point[] {
  if (isClearTo(from, to.row, layout)) {
    // The names of zones may be between the rows, at the left.
    const isNamedAbove = layout.zones.some(({ box }) => layout.grid.left - box.left < layout.gap.x);
    const x = isNamedAbove ? from.box.right - layout.gap.x * 1.5 : from.x;
    const ends = from.row < to.row ? [from.box.bottom, to.box.top] : [from.box.top, to.box.bottom];
    return ends.map((y) => ({ x, y }));
  }
  // Sentinels use their right side, because the lines to their master are on the left.
  const [edge, side] = from.shard < 0 ? [from.box.right, 1] : [from.box.left, -1];
  const x = Math.max(MIN_EDGE_DISTANCE_PX, edge + side * layout.gap.x * 0.6);
  return [
    { x: edge, y: from.y },
    { x, y: from.y },
    { x, y: to.y },
    { x: edge - side * 5, y: to.y },
  ];
}

/**
 * Routes a line between two columns: out of a card's upper or lower edge, along the gap between two rows, and
 * into the nearest edge of the other card.
 */
function routeBetweenColumns(from: CardEndpoint, to: CardEndpoint, layout: ShardsLayout): Point[] {
  const { gap, grid, height } = layout;
  const side = Math.sign(to.column - from.column);
  const portOf = ({ box }: NodeCard, toward: number): number =>
    box.left + (box.right - box.left) * (0.5 + toward * 0.2);
  const isUp = to.row < from.row;
  const start = { x: portOf(from, side), y: isUp ? from.box.top : from.box.bottom };
  const depth = to.row === from.row ? Math.min(gap.y * 0.7, height - grid.bottom - 8) : gap.y * 0.35;
  const y = start.y + (isUp ? -depth : depth);
  if (isClearTo(to, from.row, layout)) {
    const x = portOf(to, -side);
    return [start, { ...start, y }, { x, y }, { x, y: to.row > from.row ? to.box.top : to.box.bottom }];
  }
  const edge = side > 0 ? to.box.left : to.box.right;
  const x = edge - (side * gap.x) / 2;
  return [start, { ...start, y }, { x, y }, { x, y: to.y }, { x: edge + side * 5, y: to.y }];
}

/**
 * Routes a line between a sentinel and a server in adjacent columns. The lines of all sentinels merge in the
 * gap between them.
 */
function routeSideways(from: CardEndpoint, to: CardEndpoint): Point[] {
  const [start, end] =
    from.column < to.column ? [from.box.right, to.box.left] : [from.box.left, to.box.right];
  const x = (start + end) / 2;
  const corners =
    from.row === to.row
      ? []
      : [
          { x, y: from.y },
          { x, y: to.y },
        ];
  return [{ x: start, y: from.y }, ...corners, { x: end + Math.sign(end - start) * 5, y: to.y }];
}

export function routeBetweenCards(from: NodePosition, to: NodePosition, layout: ShardsLayout): Path {
  const a = cardOf(from.name, layout);
  const b = cardOf(to.name, layout);
  if (!a || !b) return measurePath([from, to]);
  const isWatched = Math.min(from.shard, to.shard) < 0 && Math.abs(a.column - b.column) === 1;
  const routeOf = a.column === b.column ? routeWithinColumn : isWatched ? routeSideways : routeBetweenColumns;
  return measurePath(withRoundCorners(routeOf({ ...from, ...a }, { ...to, ...b }, layout)));
}

/** Returns the SVG paths of an arrow along these points, with a head of `size` px, or none if that is 0. */
export function arrowAlong(points: readonly Point[], size: number): Pick<CardArrowShape, 'path' | 'head'> {
  const [before, tip] = points.slice(-2);
  if (!before || !tip || size === 0) return { path: pathThrough(points), head: '' };
  const neck = pointTowards(tip, before, Math.min(size / 2, distance(tip, before)));
  return { path: pathThrough([...points.slice(0, -1), neck]), head: arrowHead(tip, before, size) };
}
