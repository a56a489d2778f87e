// Finds the Bézier curves that an arrow may take between two nodes, and ranks them by what they cross.
// Boundary: knows only the layout, so an arrow stays where it is while the text of labels changes.
import { pointBetween, distance, touchesCircle } from './geometry';
import type { Point } from './geometry';
import { nodeFootprint } from './layout';
import type { Layout, NodePosition } from './layout';
import { pathLength, pathBetween } from './paths';
import type { Path } from './paths';

export interface Curve {
  readonly path: Path;
  /** The curve's length in px, plus penalties for what it crosses. Lower is better. */
  readonly cost: number;
}

const STEPS = 32;
/**
 * The sideways offsets that are tried for each control point. Positive is to the right; the unit grows with
 * the curve's length.
 */
const controlOffsets = [0.4, 1, 1.8, 2.8, 4, 5.5].flatMap((offset) => [offset, -offset]);
/**
 * The penalty for each px of a curve that is outside the stage, or on a node, the client, a label or another
 * shape.
 */
const costs = { outside: 60, node: 40, client: 6, label: 1.5, taken: 0.5 };

/**
 * Returns the circle at which an arrow starts or ends: a little larger than the node, to clear its suspicion
 * arcs.
 */
const arrowRimOf = (seat: NodePosition) => ({ ...seat, r: seat.r * 1.25 + 2 });

function cubicCurve(from: NodePosition, to: NodePosition, startOffset: number, endOffset: number): Path {
  const length = distance(from, to) || 1;
  const unit = Math.max(1.5 * Math.max(from.r, to.r), 34, length / 7) / length;
  const control = (share: number, offset: number): Point => {
    const { x, y } = pointBetween(from, to, share);
    return { x: x - (to.y - from.y) * offset * unit, y: y + (to.x - from.x) * offset * unit };
  };
  // A large offset moves the control point towards its node, so that the curve leaves the node sideways.
  const startControl = control(Math.max(0, 1 / 3 - Math.abs(startOffset) / 9), startOffset);
  const endControl = control(Math.min(1, 2 / 3 + Math.abs(endOffset) / 9), endOffset);
  const points = Array.from({ length: STEPS + 1 }, (_, step) => {
    const share = step / STEPS;
    const middle = pointBetween(startControl, endControl, share);
    return pointBetween(
      pointBetween(pointBetween(from, startControl, share), middle, share),
      pointBetween(middle, pointBetween(endControl, to, share), share),
      share,
    );
  });
  return pathBetween(arrowRimOf(from), points, arrowRimOf(to));
}

function costOf(path: Path, ends: readonly NodePosition[], layout: Layout): number {
  const { width, height, seats, labels, taken = [], geometry } = layout;
  const otherNodes = [...seats.values()].flatMap((seat) =>
    ends.includes(seat) ? [] : nodeFootprint(seat, seat.front),
  );
  const labelBoxes = [...labels.values()].map(({ box }) => box);
  const step = pathLength(path) / path.points.length;
  let cost = pathLength(path);
  for (const { x, y } of path.points) {
    const dot = { x, y, r: 3 };
    if (x < 4 || y < 4 || x > width - 4 || y > height - 4) cost += costs.outside * step;
    if (otherNodes.some((other) => distance(dot, other) < other.r + 7)) cost += costs.node * step;
    if (geometry && distance(dot, geometry) < geometry.client + 4) cost += costs.client * step;
    if (labelBoxes.some((box) => touchesCircle(box, dot))) cost += costs.label * step;
    if (taken.some((box) => touchesCircle(box, dot))) cost += costs.taken * step;
  }
  return cost;
}

function rankCurves(from: NodePosition, to: NodePosition, layout: Layout): Curve[] {
  const curves = controlOffsets.flatMap((startOffset) =>
    controlOffsets
      .filter((endOffset) => startOffset * endOffset > 0 && Math.abs(startOffset - endOffset) < 2.5)
      .map((endOffset) => {
        const path = cubicCurve(from, to, startOffset, endOffset);
        // Symmetric curves look calmer. Bending to the right is preferred, so that opposite arrows do not
        // overlap.
        return {
          path,
          cost:
            costOf(path, [from, to], layout) +
            8 * Math.abs(startOffset - endOffset) +
            (startOffset < 0 ? 1 : 0),
        };
      }),
  );
  const lane = layout.lane?.(from, to, layout);
  return lane ? [{ path: lane, cost: 0 }] : curves.toSorted((a, b) => a.cost - b.cost);
}

const curveCache = new WeakMap<Layout, Map<string, readonly Curve[]>>();

/**
 * Returns the curves that an arrow may take between two nodes, the best first. They are cached for each
 * layout.
 */
export function curvesBetween(from: NodePosition, to: NodePosition, layout: Layout): readonly Curve[] {
  const byNodePair = curveCache.get(layout) ?? new Map<string, readonly Curve[]>();
  const key = `${from.name} ${to.name}`;
  const curves = byNodePair.get(key) ?? rankCurves(from, to, layout);
  curveCache.set(layout, byNodePair.set(key, curves));
  return curves;
}
