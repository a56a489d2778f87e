// The lines of the sentinels: to the master that each watches, from a voter to its leader, and from the leader to the replica that
// it promotes. Each shows what that sentinel knows. Pure.
import { pathThrough } from '../diagram/geometry';
import type { Box, Point } from '../diagram/geometry';
import { arrowHead } from '../diagram/paths';
import { isSentinel } from '../diagram/servers';
import type { WallShape } from '../diagram/shapes';
import type { StatusContext } from '../diagram/status';
import { tieTones, tiesOf } from '../diagram/ties';
import type { Tie } from '../diagram/ties';
import type { FlowRequest } from './clients';
import { portOf, route } from './routes';
import type { WatchLine } from './shapes';

const order = Object.keys(tieTones);

/** A line goes on into its server's row, until something is in its way. */
function tipOf(port: Point, taken: readonly Box[], air: number): Point {
  const inWay = taken.filter(
    ({ left, top, bottom }) => left < port.x && top - 2 < port.y && port.y < bottom + 2,
  );
  return {
    x: Math.min(port.x - 1, inWay.length > 0 ? Math.max(...inWay.map(({ right }) => right)) + air : Infinity),
    y: port.y,
  };
}

/** `taken` is what the rows show. A cut link is drawn as a wall up to the row, so only the rest of its line is here. */
export function watchLines(
  { input, layout, type }: FlowRequest,
  world: StatusContext,
  walls: readonly WallShape[],
  taken: readonly Box[],
): WatchLine[] {
  const cutLinks = walls.flatMap(({ kind, names }) => (kind === 'link' ? [names] : []));
  const ties = input.nodes.filter(isSentinel).flatMap((sentinel): Tie[] => {
    const from = sentinel.name;
    const cutFrom = cutLinks.flatMap((names) => (names.includes(from) ? names : []));
    return [
      ...tiesOf(sentinel, world).filter(({ to }) => !cutFrom.includes(to)),
      ...cutFrom
        .filter((to) => world.nodes.get(to)?.role !== 'sentinel')
        .map((to): Tie => ({ kind: 'cut', from, to })),
    ];
  });
  return ties
    .filter(
      ({ kind, to }) => kind !== 'cut' || ties.every((other) => other.kind === 'cut' || other.to !== to),
    )
    .toSorted((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind))
    .flatMap((tie) => {
      const [from, to] = [layout.seats.get(tie.from), layout.seats.get(tie.to)];
      if (!from || !to) return [];
      // All begin at their tip, so that the dots of several lines fall on each other.
      const way = tie.kind === 'cut' ? [portOf(to, layout)] : route(to, from, layout).points;
      const points = tie.kind === 'vote' ? way : [tipOf(portOf(to, layout), taken, type.facts * 0.7), ...way];
      const [tip = to] = points;
      const [size, back] = [type.facts * 0.65, { x: tip.x + (tie.kind === 'vote' ? -1 : 1), y: tip.y }];
      const head = tie.kind === 'cut' ? '' : arrowHead(tip, back, size);
      return { ...tie, tone: tieTones[tie.kind], path: pathThrough(points), head };
    });
}
