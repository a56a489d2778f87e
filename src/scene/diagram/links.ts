// Replication arrows: along the circle of the nodes to a neighbour, inside it past the others. A dotted line follows, a gap with
// a mark is behind, a solid part has been copied, a bar across the line is a broken link. Boundary: pure.
import { pathThrough, polar, turnTo } from './geometry';
import type { Geometry } from './geometry';
import { isStale } from '../../i18n/stage';
import { statedLag } from './lag';
import { metricsOf } from './metrics';
import type { Layout } from './layout';
import { arrowHead, lengthOf, pathBetween, pointAt, stretch } from './paths';
import type { Path } from './paths';
import { linkName } from './picked';
import type { Seat } from './seating';
import type { LinkShape } from './shapes';
import type { ServerView, StageInput } from './stage';
import { cutTest } from './cuts';

const smooth = (share: number) => share * share * (3 - 2 * share);

/** The gap between an arrow and the nodes at both ends, px. */
const inset = 6;
/** And the least one to the nodes that it passes. */
const clearance = 3;

/** The link between two nodes; the same in both directions. */
export function linkPath(from: Seat, to: Seat, geometry: Geometry): Path {
  const shorter = turnTo(from.angle, to.angle);
  const turn = Math.abs(shorter) < Math.PI - 1e-6 ? shorter : from.angle < to.angle ? Math.PI : -Math.PI;
  const { nodes, road, lane, masterRadius } = geometry;
  const passing = Math.min((road + lane + nodes - masterRadius) / 2, nodes - masterRadius - clearance);
  const inside = from.beside.includes(to.name) ? nodes : passing;
  const ramp = Math.min(Math.abs(turn) / 2, (2 * masterRadius) / nodes);
  const steps = Math.ceil(12 + Math.abs(turn) * (inside === nodes ? 20 : 60));
  const points = Array.from({ length: steps + 1 }, (_, step) => {
    const along = (Math.abs(turn) * step) / steps;
    const sunk = smooth(Math.min(1, along / ramp, (Math.abs(turn) - along) / ramp));
    return polar(geometry, from.angle + Math.sign(turn) * along, nodes + (inside - nodes) * sunk);
  });
  return pathBetween({ ...from, r: from.r + inset }, points, { ...to, r: to.r + inset });
}

/** The part of a line between two shares of its length. */
const partOf = (path: Path, from: number, to: number): string =>
  to <= from ? '' : pathThrough(stretch(path, from, to));

function stateOf(node: ServerView, behind: number | null, isCut: boolean): LinkShape['state'] {
  if (node.awaitsCopy || (node.copying !== null && !isCut)) return 'copying';
  if (!node.linkUp || isCut) return 'parted';
  return isStale(behind) ? 'behind' : 'follows';
}

/** A dead master or a dead replica has no arrow. */
export function linkShapes(
  { nodes, cuts, metrics, selection, texts }: StageInput,
  { seats, geometry, route }: Layout,
  head: number,
): LinkShape[] {
  const isCut = cutTest(cuts);
  const running = new Set(nodes.filter(({ process }) => process !== 'dead').map(({ name }) => name));
  const byName = new Map(nodes.map((node) => [node.name, node]));
  return nodes.flatMap((node) => {
    if (node.role !== 'replica' || node.master === null) return [];
    const { name, master, shard } = node;
    const [from, to] = [seats.get(master), seats.get(name)];
    if (!from || !to) return [];
    if (!running.has(name) || !running.has(master)) return [];
    const path = route?.(from, to) ?? linkPath(from, to, geometry);
    const length = lengthOf(path);
    const size = Math.min(head, length * 0.5);
    const end = Math.max(0, 1 - (size * 0.8) / length);
    const { behind } = statedLag(node, metricsOf(node, metrics), (other) => byName.get(other));
    const state = stateOf(node, behind, isCut(master, name));
    const gap = state === 'behind' || state === 'parted' ? Math.min(0.3, 11 / length) : 0;
    const copied = state === 'copying' ? (node.copying ?? 0) * end : 0;
    const [middle, before] = [pointAt(path, 0.5), pointAt(path, 0.46)];
    const picked = linkName(master, name);
    return [
      {
        key: name,
        master,
        name: picked,
        shard,
        state,
        spoken: texts.link(master, name),
        selected: selection === picked || selection === linkName(name, master),
        way: pathThrough(path.points),
        shaft:
          gap > 0 ? partOf(path, 0, 0.5 - gap) + partOf(path, 0.5 + gap, end) : partOf(path, copied, end),
        copied: copied > 0 ? partOf(path, 0, copied) : '',
        head: arrowHead(path.points.at(-1) ?? middle, pointAt(path, end * 0.97), size),
        middle: { ...middle, turn: (Math.atan2(middle.y - before.y, middle.x - before.x) * 180) / Math.PI },
      },
    ];
  });
}
