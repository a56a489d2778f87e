// A cut in the network: a line between the sides, with a gap in the track if nothing passes; and a fence around the client,
// towards the servers that it cannot reach. Source: the notes `cut` and `healed`. Boundary: pure.
import { TURN, normal, pathThrough, polar, turnTo } from './geometry';
import type { Geometry, Point } from './geometry';
import type { Layout } from './layout';
import type { Seat } from './seating';
import { isServer } from './servers';
import type { FenceShape, WallShape } from './shapes';
import type { NodeView, Note, ServerView, StageTexts } from './stage';

interface Cut {
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly oneWay: boolean;
  /** Pairs that are still apart, as `n1 n2`. */
  readonly isolated: ReadonlySet<string>;
}

/** Cuts in which at least one pair is still apart. */
function activeCuts(notes: readonly Note[]): Cut[] {
  const cuts: { cut: Omit<Cut, 'isolated'>; isolated: Set<string> }[] = [];
  for (const note of notes) {
    if (note.type === 'cut') {
      const { from, to, oneWay } = note;
      const isolated = new Set(from.flatMap((a) => to.map((b) => `${a} ${b}`)));
      cuts.push({ cut: { from, to, oneWay }, isolated });
    } else if (note.type === 'healed') {
      const everything = note.from.length === 0 && note.to.length === 0;
      for (const { isolated } of cuts) {
        if (everything) isolated.clear();
        for (const a of note.from)
          for (const b of note.to) [`${a} ${b}`, `${b} ${a}`].forEach((pair) => isolated.delete(pair));
      }
    }
  }
  return cuts.filter(({ isolated }) => isolated.size > 0).map(({ cut, isolated }) => ({ ...cut, isolated }));
}

export interface Side {
  readonly names: ReadonlySet<string>;
  readonly oneWay: boolean;
  /** In a cut of one direction: whether the other side still hears this one. */
  readonly isHeard: boolean;
}

/** Whether only the line between a replica and its master is cut. The arrow between them shows that, and no wall is needed. */
export const isLineCut = (
  { name, master }: Pick<ServerView, 'name' | 'master'>,
  notes: readonly Note[],
): boolean => master !== null && activeCuts(notes).some(({ from, to }) => isPair(from, to, [name, master]));

const isPair = (from: readonly string[], to: readonly string[], pair: readonly string[]): boolean =>
  from.length === 1 && to.length === 1 && pair.includes(from[0] ?? '') && pair.includes(to[0] ?? '');

/**
 * The smaller side of each cut. Clients have no place on the circle, so a server that only they cannot reach gets a fence. Nobody
 * is cut off by a line between two servers of one shard, also after the replica has taken over.
 */
export function sidesOf(
  notes: readonly Note[],
  seated: (name: string) => boolean,
  nodes: readonly NodeView[] = [],
): Side[] {
  const shards = new Map(nodes.filter(isServer).map(({ name, shard }) => [name, shard]));
  const isArrow = ([a = '', ...others]: readonly string[], [b = '', ...rest]: readonly string[]) =>
    others.length + rest.length === 0 && shards.has(a) && shards.get(a) === shards.get(b);
  return activeCuts(notes).flatMap(({ from, to, oneWay, isolated }) => {
    if (isArrow(from, to)) return [];
    const isIsolated = (a: string, b: string) =>
      seated(a) && seated(b) && (isolated.has(`${a} ${b}`) || isolated.has(`${b} ${a}`));
    const known = (names: readonly string[], others: readonly string[]) =>
      new Set(names.filter((name) => others.some((other) => isIsolated(name, other))));
    const [ours, theirs] = [known(from, to), known(to, from)];
    if (ours.size === 0) return [];
    const isOurs = ours.size <= theirs.size;
    return [{ names: isOurs ? ours : theirs, oneWay, isHeard: !isOurs }];
  });
}

/** The length of a line from the middle to the edge of the stage, or to the circle of the nodes. */
function reachOf(angle: number, { geometry, width, height }: Layout): number {
  const [across, down] = [Math.sin(angle), -Math.cos(angle)];
  const toSide = (across > 0 ? width - geometry.x : geometry.x) / Math.max(1e-6, Math.abs(across));
  const toEnd = (down > 0 ? height - geometry.y : geometry.y) / Math.max(1e-6, Math.abs(down));
  return Math.min(geometry.nodes + geometry.masterRadius, toSide - 8, toEnd - 8);
}

/** The middle of a wall's words. */
export const wordsOfWall = ({ angle }: Pick<WallShape, 'angle'>, geometry: Geometry): Point =>
  polar(geometry, angle, geometry.nodes + geometry.masterRadius * 1.3 + 10);

/** Walls stand between neighbours of which only one is behind the cut. */
export function wallsOf(sides: readonly Side[], layout: Layout, texts: StageTexts): WallShape[] {
  const { geometry, seats } = layout;
  const round = [...seats.values()].toSorted((a, b) => a.angle - b.angle);
  const drawn = new Map<string, WallShape>();
  for (const { names, oneWay, isHeard } of sides) {
    round.forEach((seat, place) => {
      const next = round[(place + 1) % round.length] ?? seat;
      if (names.has(seat.name) === names.has(next.name)) return;
      const angle = normal(seat.angle + normal(turnTo(seat.angle, next.angle)) / 2);
      // Messages pass out of the side that is heard, or into the one that is not.
      const forward = names.has(seat.name) === isHeard;
      drawn.set(`${seat.name}|${next.name}`, {
        key: `${seat.name}|${next.name}`,
        angle,
        from: polar(geometry, angle, geometry.ring * 1.05),
        to: polar(geometry, angle, reachOf(angle, layout)),
        passes: oneWay ? (forward ? 1 : -1) : 0,
        text: texts.cut(oneWay),
        names: [...names],
      });
    });
  }
  return [...drawn.values()];
}

/** Fences around the client, towards servers that no client of the workload can reach. Neighbouring servers share one. */
export function fencesOf(notes: readonly Note[], processes: readonly string[], layout: Layout): FenceShape[] {
  const clients = processes.filter((name) => /^w\d+$/.test(name));
  const cuts = activeCuts(notes);
  const isIsolated = (server: string) =>
    clients.length > 0 &&
    clients.every((client) =>
      cuts.some(({ isolated }) => isolated.has(`${client} ${server}`) || isolated.has(`${server} ${client}`)),
    );
  const round = [...layout.seats.values()].toSorted((a, b) => a.angle - b.angle);
  const behind = round.filter(({ name }) => isIsolated(name));
  if (behind.length === 0) return [];
  if (behind.length === round.length) return [fenceOf(0, TURN, behind, layout)];
  const first = round.findIndex(({ name }) => !isIsolated(name));
  const runs: Seat[][] = [[]];
  for (const seat of [...round.slice(first), ...round.slice(0, first)]) {
    if (isIsolated(seat.name)) runs.at(-1)?.push(seat);
    else if (runs.at(-1)?.length) runs.push([]);
  }
  const aside = Math.min(0.35, (TURN / round.length) * 0.4);
  return runs.flatMap((run) => {
    const [from, to] = [run[0]?.angle, run.at(-1)?.angle];
    if (from === undefined || to === undefined) return [];
    return [fenceOf(from - aside, from + normal(to - from) + aside, run, layout)];
  });
}

function fenceOf(from: number, to: number, seats: readonly Seat[], { geometry }: Layout): FenceShape {
  const radius = geometry.client + (geometry.ringInner - geometry.client) * 0.3;
  const steps = Math.ceil((to - from) * 12);
  const points = Array.from({ length: steps + 1 }, (_, step) =>
    polar(geometry, from + ((to - from) * step) / steps, radius),
  );
  const names = seats.map(({ name }) => name);
  return { key: names.join(), names, path: pathThrough(points) };
}
