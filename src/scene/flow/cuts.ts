// Computes the shapes (walls) that show network cuts in Flow: a line between two sides of a partition, and a
// crossed line for a cut link that is not a replication arrow. Pure.
import { isTrafficName } from '../../engine/names.ts';
import { createCutTest, networkPartitionOf } from '../../story/state/cuts.ts';
import { distance, roundToTenth } from '../diagram/geometry.ts';
import { parallelPath, pathLength, reversedPath } from '../diagram/paths.ts';
import type { ClientShape, CutShape, LinkShape } from '../diagram/shapes.ts';
import { MAX_CUT_LINKS, cutLinkShape, cutLinksOf, cutShapeDefaults } from '../signs/cuts.ts';
import { lineFromClients } from './clients.ts';
import type { FlowSceneRequest } from './clients.ts';
import { borderLevel, cutLinkBetween, signShareOn } from './routes.ts';
import { isPartition } from './rows.ts';

/** How far a partition's line stays from the middle of an arrow's scissors, in px. */
const SCISSORS_CLEARANCE_PX = 13;

type Span = readonly [from: number, to: number];

/** Returns the SVG path data of a horizontal line that is interrupted at each of the `gaps`. */
function lineWithGaps([left, right]: Span, y: number, gaps: readonly Span[]): string {
  let start = left;
  let path = '';
  for (const [from, to] of [...gaps.toSorted(([a], [b]) => a - b), [right, right] as const]) {
    if (from > start) path += `M${roundToTenth(start)},${y}H${roundToTenth(from)}`;
    start = Math.max(start, to);
  }
  return path;
}

function partitionLines(
  { input, layout, type, measure }: FlowSceneRequest,
  arrows: readonly LinkShape[],
): CutShape[] {
  const { left, right } = layout.sizes;
  return layout.islands.flatMap(({ border }, at) => {
    if (!border) return [];
    const text = input.texts.flow.cut(border.letsIn || border.letsOut);
    const half = text ? measure(text, 'strong', type.facts) / 2 + type.facts : 0;
    const x = Math.max((layout.sizes.label + layout.sizes.right) / 2, left + half);
    const y = borderLevel(layout, at);
    const scissors = arrows
      .filter(({ isCut, middle }) => isCut && Math.abs(middle.y - y) < SCISSORS_CLEARANCE_PX)
      .map(({ middle }): Span => [middle.x - SCISSORS_CLEARANCE_PX, middle.x + SCISSORS_CLEARANCE_PX]);
    const path = lineWithGaps([left, right], y, [...scissors, [x - half, x + half]]);
    const signs = [{ x: x - half, y, kind: 'cut', turn: 0 } as const];
    return { ...cutShapeDefaults, kind: 'border', names: border.inside, path, signs, words: { x, y, text } };
  });
}

/**
 * Returns the faint line that a healed partition leaves until the next action. It needs all rows of one side above
 * those of the other, and room for its words between them.
 */
function healedLines({ input, layout, type, measure }: FlowSceneRequest): CutShape[] {
  const [border, other] = networkPartitionOf(input.data?.cutsBeforeHeal ?? [], input.nodes).borders;
  if (!border || other || !isPartition(border) || input.hidesConditions) return [];
  const rows = layout.islands.flatMap((island) => island.rows);
  const sides = rows.map(({ names }) =>
    [...new Set(names.map((name) => border.inside.includes(name)))].join(),
  );
  const at = sides.findIndex((side) => side !== sides[0]);
  const [above, below] = [rows[at - 1], rows[at]];
  if (!above || !below || new Set(sides).size > 2 || sides.lastIndexOf(sides[0] ?? '') > at) return [];
  const top = Math.max(...[above.label, above.strip, above.caption].map((box) => box?.bottom ?? 0));
  const bottom = Math.min(below.label.top, below.strip?.top ?? Infinity);
  if (bottom - top < type.line) return [];
  const { label, right } = layout.sizes;
  const x = (label + right) / 2;
  const y = roundToTenth((top + bottom) / 2);
  const text = input.texts.flow.wasCut;
  const half = measure(text, 'strong', type.facts) / 2 + type.facts;
  const path = lineWithGaps([label, right], y, [[x - half, x + half]]);
  const signs = [{ x: x - half, y, kind: 'cut', turn: 0 } as const];
  return [{ ...cutShapeDefaults, kind: 'healed', names: border.inside, path, signs, words: { x, y, text } }];
}

/** Returns a cut line beside the workload's arrow to each master whose replies are lost. */
function lostReplyLines(
  { input, layout, type }: FlowSceneRequest,
  clients: readonly ClientShape[],
): CutShape[] {
  const isCut = createCutTest(input.cuts);
  return layout.clients.flatMap(({ names, masters }) => {
    const client = names.findLast(isTrafficName) ?? '';
    return masters.flatMap((server) => {
      const isUp = input.nodes.some(({ name, process }) => name === server && process !== 'dead');
      const line =
        isUp &&
        isCut(server, client) &&
        !isCut(client, server) &&
        lineFromClients(server, { layout, clients });
      return line
        ? cutLinkShape([server, client], parallelPath(reversedPath(line), type.facts), 0.5, input.cuts)
        : [];
    });
  });
}

function cutLinkShapes(request: FlowSceneRequest, arrows: readonly LinkShape[]): CutShape[] {
  const { input, layout, type } = request;
  const { links, borders } = networkPartitionOf(input.cuts, input.nodes);
  const isCut = createCutTest(input.cuts);
  const dead = new Set(input.nodes.flatMap(({ name, process }) => (process === 'dead' ? name : [])));
  const drawnNames = [...layout.positions.keys()];
  const partial = borders
    .filter((border) => !isPartition(border))
    .flatMap(({ inside }) => drawnNames.filter((name) => inside.includes(name)))
    .flatMap((a) => drawnNames.flatMap((b) => (isCut(a, b) || isCut(b, a) ? [[a, b] as const] : [])));
  const lines = cutLinksOf([...links, ...partial], arrows, input.cuts)
    .flatMap(([a, b]) => {
      const [from, to] = [a, b].map((name) => layout.positions.get(name));
      if (!from || !to || dead.has(a) || dead.has(b)) return [];
      const path = cutLinkBetween(from, to, layout);
      // Lines from several sentinels merge, so each has its sign at its own sentinel.
      const nearEnd = Math.min(0.5, (0.7 * type.facts) / pathLength(path));
      const share =
        from.shard < 0 === to.shard < 0 ? signShareOn(path, layout) : from.shard < 0 ? nearEnd : 1 - nearEnd;
      return cutLinkShape([a, b], path, share, input.cuts);
    })
    .slice(0, MAX_CUT_LINKS);
  // Lines that merge share one sign.
  return lines.map((line, at) => {
    const earlier = lines.slice(0, at).flatMap(({ signs }) => signs);
    const signs = line.signs.filter((sign) =>
      earlier.every((other) => distance(sign, other) > type.facts * 1.4),
    );
    return { ...line, signs };
  });
}

export const flowWallShapes = (
  request: FlowSceneRequest,
  arrows: readonly LinkShape[],
  clients: readonly ClientShape[],
): CutShape[] =>
  request.input.cuts.length === 0
    ? healedLines(request)
    : [
        ...partitionLines(request, arrows),
        ...cutLinkShapes(request, arrows),
        ...lostReplyLines(request, clients),
      ];
