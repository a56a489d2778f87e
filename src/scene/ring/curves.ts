// Chooses the ports of an arrow between two nodes of the ring, and ranks the curves by what they cross.
// Boundary: knows only the layout, so an arrow stays where it is while the text of labels changes.
import { distance, touchesCircle, turnTo } from '../diagram/geometry.ts';
import type { Point, RingGeometry } from '../diagram/geometry.ts';
import { nodeFootprint } from '../diagram/layout.ts';
import type { Layout, NodePosition } from '../diagram/layout.ts';
import { lineBetween, portOnRim } from '../diagram/lines.ts';
import type { Port } from '../diagram/lines.ts';
import { pathLength } from '../diagram/paths.ts';
import type { Path } from '../diagram/paths.ts';

/** How far a port is turned away from the straight way, in radians, and how far the curve swings out, as a share of it. */
const BENDS = [0.06, 0.2, 0.45, 0.6, 0.75, 0.9, 1.05, 1.3, 1.7];
const REACHES = [0.33, 0.42, 0.55];
/**
 * The penalty for each px of a curve that is outside the stage, on or near the slots, or on a node, the
 * client, a label or another shape.
 */
const costs = { outside: 60, node: 40, client: 6, slots: 4, nearSlots: 1, label: 1.5, taken: 0.5 };

/** Returns the port of a node, turned away from `other`. It is a little outside the node, to clear its suspicion arcs. */
const portTowards = ({ x, y, r }: NodePosition, other: Point, bend: number): Port =>
  portOnRim({ x, y, r: r * 1.25 + 2 }, Math.atan2(other.x - x, y - other.y) + bend);

/** The ways along the ring: their distance in ring radii, and the share of the way at which their ports point. */
const DETOURS = [0.25, 0.14, 0.04].flatMap((aim) => [1.13, 1.22].map((radius) => ({ aim, radius })));
/** One arc looks calmer than such a way. */
const DETOUR_PENALTY = 1.2;

/** Returns the curves that pass between the ring and the labels or ballots below their nodes. */
function curvesAlongRing(from: NodePosition, to: NodePosition, ring: RingGeometry): Path[] {
  const angleOf = ({ x, y }: Point): number => Math.atan2(x - ring.x, ring.y - y);
  const turn = turnTo(angleOf(from), angleOf(to));
  return DETOURS.map(({ aim, radius }) => {
    const at = (share: number): Port =>
      portOnRim({ ...ring, r: radius * ring.ring }, angleOf(from) + turn * share);
    const { x, y, dx, dy } = at(0.5);
    const gate = { x, y, dx: -dy * Math.sign(turn), dy: dx * Math.sign(turn) };
    return lineBetween(portTowards(from, at(aim), 0), portTowards(to, at(1 - aim), 0), { via: [gate] });
  });
}

/** The radius within which an arrow seems to touch the ring, in ring radii. */
const GRAZING_RADIUS = 1.07;

/** Returns a function that gives the cost of a path between two nodes. */
function createPathCost(ends: readonly NodePosition[], layout: Layout): (path: Path) => number {
  const { width, height, positions, labels, taken = [], geometry } = layout;
  const otherNodes = [...positions.values()].flatMap((position) =>
    ends.includes(position) ? [] : nodeFootprint(position, position.front),
  );
  const labelBoxes = [...labels.values()].map(({ box }) => box);
  return (path) => {
    const step = pathLength(path) / path.points.length;
    let cost = pathLength(path);
    for (const { x, y } of path.points) {
      const dot = { x, y, r: 3 };
      if (x < 4 || y < 4 || x > width - 4 || y > height - 4) cost += costs.outside * step;
      if (otherNodes.some((other) => (other.x - x) ** 2 + (other.y - y) ** 2 < (other.r + 7) ** 2))
        cost += costs.node * step;
      if (geometry) {
        const radius = distance(dot, geometry);
        const isOnBandUpTo = (outer: number) => radius > geometry.ringInner - dot.r && radius < outer + dot.r;
        if (radius < geometry.client + 4) cost += costs.client * step;
        if (isOnBandUpTo(geometry.ring)) cost += costs.slots * step;
        if (isOnBandUpTo(geometry.ring * GRAZING_RADIUS)) cost += costs.nearSlots * step;
      }
      if (labelBoxes.some((box) => touchesCircle(box, dot))) cost += costs.label * step;
      if (taken.some((box) => touchesCircle(box, dot))) cost += costs.taken * step;
    }
    return cost;
  };
}

function rankCurves(from: NodePosition, to: NodePosition, layout: Layout): Path[] {
  const costOf = createPathCost([from, to], layout);
  const curveWith = (start: number, end: number, share: number) => {
    const reach = Math.max(distance(from, to) * share, from.r * Math.abs(start) * 2);
    const path = lineBetween(portTowards(from, to, start), portTowards(to, from, -end), {
      reach: Math.abs(start) < 0.5 ? 0 : reach,
    });
    // Symmetric curves look calmer. Bending to the right is preferred, so that opposite arrows do not overlap.
    return { path, cost: costOf(path) + 30 * Math.abs(start - end) + (start < 0 ? 1 : 0) };
  };
  const arcs = BENDS.flatMap((start, at) =>
    BENDS.slice(Math.max(0, at - 1), at + 2).flatMap((end) =>
      REACHES.slice(0, start < 0.5 ? 1 : Infinity).flatMap((share) => [
        curveWith(start, end, share),
        curveWith(-start, -end, share),
      ]),
    ),
  );
  const detours = (layout.geometry ? curvesAlongRing(from, to, layout.geometry) : []).map((path) => ({
    path,
    cost: costOf(path) * DETOUR_PENALTY,
  }));
  return [...arcs, ...detours].toSorted((a, b) => a.cost - b.cost).map(({ path }) => path);
}

const curveCache = new WeakMap<Layout, Map<string, readonly Path[]>>();

/**
 * Returns the curves that an arrow may take between two nodes, the best first. They are cached for each
 * layout.
 */
export function curvesBetween(from: NodePosition, to: NodePosition, layout: Layout): readonly Path[] {
  const byNodePair = curveCache.get(layout) ?? new Map<string, readonly Path[]>();
  const key = `${from.name} ${to.name}`;
  const curves = byNodePair.get(key) ?? rankCurves(from, to, layout);
  curveCache.set(layout, byNodePair.set(key, curves));
  return curves;
}
