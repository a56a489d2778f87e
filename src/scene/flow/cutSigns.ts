// Chooses where on each cut link its sign goes, by the lowest cost: clear of other signs, the clients' arrows
// and the nodes, and if possible where no other link runs. Pure.
import { pointBetween, distance, gapToCircle } from '../diagram/geometry';
import type { Circle, Point } from '../diagram/geometry';
import { pathLength, pointAt } from '../diagram/paths';
import type { Path } from '../diagram/paths';
import type { LinkShape } from '../diagram/shapes';
import { clientArrowEnds } from './clients';
import type { FlowSceneRequest } from './clients';

const CANDIDATE_SHARES = Array.from({ length: 49 }, (_, step) => step / 48);

/** The cost of each px by which a sign overlaps each kind of shape. */
const costs = { sign: 40, arrow: 40, node: 6, row: 2, link: 1 };

/**
 * Returns rows of dots along the clients' steady arrows. Single requests do not count, so that a sign does
 * not move with each one.
 */
const clientArrows = ({ layout }: FlowSceneRequest): Circle[] =>
  layout.clients.flatMap(({ box, masters }) =>
    masters
      .flatMap((name) => layout.seats.get(name) ?? [])
      .flatMap((seat) =>
        CANDIDATE_SHARES.map((share) => ({ ...pointBetween(...clientArrowEnds(box, seat), share), r: 5 })),
      ),
  );

/**
 * Returns the position of each path's sign, as a share of its length from 0 to 1. A short path has the least
 * choice, so it chooses first.
 */
export function placeCutSigns(
  paths: readonly Path[],
  links: readonly LinkShape[],
  request: FlowSceneRequest,
): Map<Path, number> {
  const { layout, type } = request;
  const r = type.facts * 0.8;
  const overlap = (at: Point, circles: readonly Circle[]): number =>
    circles.reduce((most, circle) => Math.max(most, r + circle.r - distance(at, circle)), 0);
  const arrows = clientArrows(request);
  const seats = [...layout.seats.values()];
  const bars = links
    .filter(({ state }) => state === 'parted')
    .map(({ middle }) => ({ ...middle, r: r * 0.7 }));
  const nodes = [...seats, ...bars];
  const rows = layout.islands
    .flatMap((island) => island.rows)
    .flatMap(({ label, strip }) => [label, strip ?? label]);
  const lines = paths.map((path) => ({
    path,
    points: CANDIDATE_SHARES.map((share) => ({ ...pointAt(path, share), r: 3 * r })),
  }));
  const signs = [] as Circle[];
  const shares = new Map<Path, number>();
  for (const { path, points } of lines.toSorted((a, b) => pathLength(a.path) - pathLength(b.path))) {
    const others = lines.flatMap((line) => (line.path === path ? [] : line.points));
    const all = points.map(
      (at, i) =>
        costs.sign * overlap(at, signs) +
        costs.arrow * overlap(at, arrows) +
        costs.node * overlap(at, nodes) +
        costs.row * Math.max(0, ...rows.map((box) => -gapToCircle(box, { ...at, r }))) +
        costs.link * overlap(at, others) +
        Math.abs((CANDIDATE_SHARES[i] ?? 0) - 0.5),
    );
    const share = CANDIDATE_SHARES[all.indexOf(Math.min(...all))] ?? 0.5;
    shares.set(path, share);
    signs.push({ ...pointAt(path, share), r });
  }
  return shares;
}
