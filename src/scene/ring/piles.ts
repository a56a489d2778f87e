// Writes that are at risk, or that only a master has, as a pile at its replication arrow; lost writes and initial keys, as an empty pile.
// Boundary: pure. Room is kept for more digits, so a pile stays where it is while it grows.
import type { Wordings } from '../../i18n/data';
import { pilesIn } from '../diagram/data';
import type { Pile } from '../diagram/data';
import { distance, gapTo } from '../diagram/geometry';
import type { Box, Point } from '../diagram/geometry';
import { widestOf } from '../diagram/keyCounts';
import { shownName } from '../diagram/marks';
import { lengthOf, pointAt } from '../diagram/paths';
import type { NodeShape } from '../diagram/shapes';
import type { StageTexts } from '../diagram/stage';
import type { DataView } from '../run';
import type { PileShape } from './dataShapes';
import { surroundingsOn } from './layout';
import type { Drawn } from './pill';
import { roomNear } from './room';
import { linkPath } from './routes';
import type { RingLayout } from './shapes';
import { NARROW } from './walls';

/** More would hide the picture. The accessible descriptions of the servers have all. */
const MOST_PILES = 6;
export const MOST_SHEETS = 6;
/** The width of the sheets with the gap before the words, in sizes of the letters. */
export const SHEETS_WIDTH = 1.5;

/** On the way to the nearest server of its shard, also when the arrow has gone with its master; but not to another master. */
function footOf(name: string, rivals: readonly NodeShape[], { seats, geometry }: RingLayout): Point | null {
  const seat = seats.get(name);
  if (!seat) return null;
  const [next] = [...seats.values()]
    .filter((other) => other !== seat && other.shard === seat.shard)
    .toSorted((a, b) => distance(a, seat) - distance(b, seat));
  if (!next || rivals.some((rival) => rival.name === next.name)) return seat;
  const path = linkPath(
    { ...seat, r: geometry.masterRadius },
    { ...next, r: geometry.masterRadius },
    geometry,
  );
  return pointAt(path, Math.min(0.5, (2 * geometry.masterRadius) / lengthOf(path)));
}

/** A pile that does not name its server is so many times further from any other node. */
const CLEARLY = 2;

/** The pile's own wordings, and then those that lack the server's name with that name. */
function wordingsOf(pile: Pile, writes: number, { data }: StageTexts, fit: Fit): Wordings {
  const own = pile.wordings(writes);
  if (pile.isTotal) return own;
  const named = own
    .filter((lines) => !hasName(lines, pile.name))
    .map((lines) => data.at(lines, serversOf(pile)));
  const last =
    fit === 'anywhere' && pile.kind === 'atRisk' ? [data.atRiskNarrow(writes, serversOf(pile))] : [];
  return [...own, ...named, ...last].toSorted((a, b) => (fit === 'low' ? a.length - b.length : 0));
}

const serversOf = ({ name, sharers = [] }: Pile): string => [name, ...sharers].map(shownName).join(', ');

/** The writes at risk of each shard as one pile. */
function byShard(piles: readonly Pile[], { layout: { seats }, texts }: Drawn): Pile[] {
  const shardAt = ({ name }: Pile) => seats.get(name)?.shard;
  return piles.flatMap((pile) => {
    const all = piles.filter((other) => other.kind === 'atRisk' && shardAt(other) === shardAt(pile));
    if (pile.kind !== 'atRisk' || all.length < 2) return pile;
    if (pile !== all[0]) return [];
    const writes = all.reduce((sum, each) => sum + each.writes, 0);
    const joined = { ...pile, writes, sharers: all.slice(1).map(({ name }) => name) };
    return { ...joined, wordings: (some) => texts.data.atRisk(some, serversOf(joined)) };
  });
}

/** All losses as one pile. It names no server, and comes first. */
function withTotal(piles: readonly Pile[], data: DataView, texts: StageTexts): readonly Pile[] {
  const [first, ...sharers] = data.lost.map(({ name }) => name);
  if (first === undefined || sharers.length === 0) return piles;
  const sum = (of: 'writes' | 'keys'): number => data.lost.reduce((all, each) => all + each[of], 0);
  const [writes, keys] = [sum('writes'), sum('keys')];
  const wordings = (some: number) =>
    texts.data.lost(writes && some, keys).map((lines) => texts.data.inAll(lines));
  return [
    { kind: 'lost', name: first, writes, keys, sharers, isTotal: true, wordings },
    ...piles.filter(({ kind }) => kind !== 'lost'),
  ];
}

/**
 * `own`: its server is the nearest one. `near`: no server of another shard is nearer than its own shard. `low`: the same, in the
 * fewest lines.
 */
type Fit = 'own' | 'near' | 'low' | 'anywhere';

const hasName = (lines: readonly string[], name: string): boolean =>
  lines.some((line) => line.includes(shownName(name)));

function isAtShard(box: Box, shard: number, { seats }: RingLayout): boolean {
  const middle = { x: (box.left + box.right) / 2, y: (box.top + box.bottom) / 2 };
  const gap = (isOwn: boolean): number =>
    Math.min(
      ...[...seats.values()]
        .filter((seat) => seat.shard >= 0 && (seat.shard === shard) === isOwn)
        .map((seat) => distance(middle, seat)),
    );
  return gap(true) < gap(false);
}

const searches = (near: number, suits: (box: Box) => boolean, fit: Fit) => [
  ...[1, 2].map((times) => ({ reach: times * near, suits })),
  ...(fit === 'anywhere' ? [1, 2, 4] : []).map((times) => ({ reach: times * near })),
];

function shapeOf(
  pile: Pile,
  nodes: readonly NodeShape[],
  taken: readonly Box[],
  { layout, type, measure, texts }: Drawn,
  fit: Fit,
): PileShape | null {
  const { kind, name, writes, keys } = pile;
  const { geometry, seats } = layout;
  const others = nodes.filter((node) => node.name !== name && !pile.sharers?.includes(node.name));
  const rivals = others.filter(({ crowned }) => crowned);
  const [seat, foot] = [seats.get(name), fit === 'own' ? seats.get(name) : footOf(name, rivals, layout)];
  if (!seat || !foot) return null;
  const outside = surroundingsOn(layout);
  const onTrack = { ...outside, disc: { ...outside.disc, r: geometry.ring } };
  const wordings = wordingsOf(pile, writes, texts, fit);
  const sizes = wordingsOf(pile, widestOf(writes, 999), texts, fit).map((lines) => ({
    width: type.facts * SHEETS_WIDTH + Math.max(...lines.map((line) => measure(line, 'strong', type.facts))),
    height: Math.max(1.3, lines.length) * type.line,
  }));
  const sheets = Math.min(MOST_SHEETS, 3 + Math.floor(Math.log(writes + keys) / Math.log(5)));
  const isOwn = (box: Box): boolean =>
    (fit === 'own' ? others : rivals).every((rival) => gapTo(box, rival) > gapTo(box, seat));
  // The border of a cut may run between a server and its pile.
  const isWalled = nodes.some((node) => node.name === name && node.cutOff);
  const isClear = (box: Box): boolean =>
    !isWalled && others.every((other) => gapTo(box, other) > CLEARLY * gapTo(box, seat));
  const isHome = (box: Box): boolean => isOwn(box) && isAtShard(box, seat.shard, layout);
  // The pile of a whole shard needs no names while it stands there.
  const needsNoName = pile.isTotal || (pile.sharers !== undefined && fit === 'low' && !isWalled);
  const slides = fit === 'anywhere' || (fit === 'own' && kind === 'lost'); // else it would take the place of the server's chip
  for (const places of pile.avoidsTrack ? [[outside], [onTrack]] : [[outside, onTrack]])
    for (const search of searches(geometry.masterRadius + 60, fit === 'anywhere' ? isOwn : isHome, fit))
      for (const [wording, size] of sizes.entries())
        for (const around of places) {
          const rule =
            needsNoName || hasName(wordings[wording] ?? [], name) ? search : { ...search, suits: isClear };
          const box = roomNear(foot, size, { taken, around, slides, ...rule });
          if (box) return { kind, name, sheets, box, lines: wordings[wording] ?? [] };
        }
  return null;
}

/**
 * Where room is short, all losses become one pile, and so do a shard's writes at risk, before any pile leaves its shard. A pile without a
 * free place is left out, so the losses are shown whole or not at all.
 */
export function pileShapes(
  data: DataView,
  nodes: readonly NodeShape[],
  labels: readonly Box[],
  drawn: Drawn,
  borders: readonly Box[],
): PileShape[] {
  const placed = (piles: readonly Pile[], fit: Fit, taken = labels): PileShape[] | null => {
    const shapes: PileShape[] = [];
    for (const pile of piles) {
      const avoidsTrack = piles.length === 1 && pile.kind === 'lost';
      const shape = shapeOf(
        { ...pile, avoidsTrack },
        nodes,
        [...taken, ...shapes.map(({ box }) => box)],
        drawn,
        fit,
      );
      if (shape) shapes.push(shape);
      else if (fit !== 'anywhere') return null;
    }
    return shapes;
  };
  const all = pilesIn(data, drawn.texts);
  const each = (data.lost.length > MOST_PILES ? withTotal(all, data, drawn.texts) : all).slice(0, MOST_PILES);
  const fewer = withTotal(byShard(each, drawn), data, drawn.texts);
  const offBorders = [...labels, ...borders];
  return (
    (drawn.layout.width <= NARROW ? placed(each, 'own', offBorders) : null) ??
    (borders.length > 0 ? placed(each, 'near', offBorders) : null) ??
    placed(each, 'near') ??
    (fewer.length < each.length ? placed(fewer, 'near') : null) ??
    placed(fewer, 'low') ??
    placed(fewer, 'anywhere') ??
    []
  );
}
