// Computes the network cuts of the Shards view. The stage is divided into an area around each card, and a
// partition is the line between the areas of its two sides. Pure.
import { groupBy } from '../../runs/lists.ts';
import { createCutTest, networkPartitionOf } from '../../story/state/cuts.ts';
import { distance, pathThrough, pointBetween, unionBox } from '../diagram/geometry.ts';
import type { Box, Point } from '../diagram/geometry.ts';
import { messagePath } from '../diagram/messageAnimation.ts';
import type { ClientShape, CutShape, LinkShape } from '../diagram/shapes.ts';
import { MAX_CUT_LINKS, cutLinkShape, cutLinksOf, cutShapeDefaults } from '../signs/cuts.ts';
import type { ShardsLayout, ShardsSceneRequest } from './shapes.ts';

interface Area extends Box {
  readonly names: readonly string[];
}

type Span = readonly [from: number, to: number];

/** Divides a span among items that lie in it in order. Each boundary is halfway between two items. */
function divide<T>(items: readonly T[], spanOf: (item: T) => Span, [from, to]: Span): [T, Span][] {
  const sorted = items.toSorted((a, b) => spanOf(a)[0] - spanOf(b)[0]);
  const boundary = (before?: T, after?: T): number =>
    !before ? from : !after ? to : (spanOf(before)[1] + spanOf(after)[0]) / 2;
  return sorted.map((item, at) => [item, [boundary(sorted[at - 1], item), boundary(item, sorted[at + 1])]]);
}

function areasOf(
  clients: readonly ClientShape[],
  { cards, groups = [], grid, gap, em, entry, width, hasSentinelsBelow }: ShardsLayout,
): Area[] {
  const bounds = cards.reduce((all, { box }) => unionBox(all, box), grid);
  const across: Span = [Math.max(2, bounds.left - em), Math.min(width - 2, bounds.right + em)];
  const [top, bottom] = [entry - 0.5 * em, grid.bottom + (hasSentinelsBelow ? gap.y / 2 : em / 2)];
  const below = hasSentinelsBelow ? groups : [];
  const row = (
    items: readonly Pick<ClientShape, 'names' | 'box'>[],
    span: Pick<Box, 'top' | 'bottom'>,
  ): Area[] =>
    divide(items, ({ box }) => [box.left, box.right], across).map(([{ names }, [left, right]]) => ({
      names,
      left,
      right,
      ...span,
    }));
  const inGrid = cards.filter(({ name }) => below.every(({ names }) => !names.includes(name)));
  const columns = [...groupBy(inGrid, ({ column }) => column).values()];
  return [
    ...row(clients, { top: Math.min(top, ...clients.map(({ box }) => box.top)), bottom: top }),
    ...divide(columns, ([first]) => [first?.box.left ?? 0, first?.box.right ?? 0], across).flatMap(
      ([column, [left, right]]) =>
        divide([...groupBy(column, ({ cell }) => cell)], ([cell]) => [cell.top, cell.bottom], [
          top,
          bottom,
        ]).map(([[, members], span]) => ({
          names: members.map(({ name }) => name),
          left,
          right,
          top: span[0],
          bottom: span[1],
        })),
    ),
    ...row(below, { top: bottom, bottom: bounds.bottom + em / 2 }),
  ];
}

/** Returns the edge that two areas share, with the direction from the second into the first in degrees. */
function sharedEdge(a: Box, b: Box): { ends: [Point, Point]; turn: number }[] {
  const from = { x: Math.max(a.left, b.left), y: Math.max(a.top, b.top) };
  const to = { x: Math.min(a.right, b.right), y: Math.min(a.bottom, b.bottom) };
  if (to.x < from.x || to.y < from.y || distance(from, to) < 1) return [];
  const turn = from.x === to.x ? (a.left < b.left ? 180 : 0) : a.top < b.top ? -90 : 90;
  return [{ ends: [from, to], turn }];
}

export function shardsWallShapes(
  { input, layout }: ShardsSceneRequest,
  arrows: readonly LinkShape[],
  clients: readonly ClientShape[],
): CutShape[] {
  const { borders, links } = networkPartitionOf(input.cuts, input.nodes);
  const isCut = createCutTest(input.cuts);
  const areas = borders.length > 0 ? areasOf(clients, layout) : [];
  const borderWalls = borders.flatMap(({ inside, against, open, letsIn, letsOut }): CutShape | [] => {
    const outside = against ?? input.nodes.flatMap(({ name }) => (inside.includes(name) ? [] : name));
    const isCutFrom = (client: string, side: readonly string[]): boolean =>
      side.every((name) => isCut(client, name));
    // A client that reaches both sides belongs to neither.
    const areasOn = (side: readonly string[], other: readonly string[]): Area[] =>
      areas.filter(({ names }) =>
        names.some(
          (name) =>
            side.includes(name) ||
            (!layout.positions.has(name) && isCutFrom(name, other) && !isCutFrom(name, side)),
        ),
      );
    const edges = areasOn(inside, outside).flatMap((a) =>
      areasOn(outside, inside).flatMap((b) => (a === b ? [] : sharedEdge(a, b))),
    );
    const [longest] = edges.toSorted((a, b) => distance(...b.ends) - distance(...a.ends));
    if (!longest) return [];
    const { ends, turn } = longest;
    return {
      ...cutShapeDefaults,
      kind: against || open.length > 0 ? 'partial' : 'border',
      names: inside,
      path: edges.map((edge) => pathThrough(edge.ends)).join(''),
      signs: [
        {
          ...pointBetween(...ends, 0.8),
          kind: letsIn || letsOut ? 'passes' : 'cut',
          turn: letsIn ? turn : turn + 180,
        },
      ],
    };
  });
  const linkWalls = cutLinksOf(links, arrows, input.cuts).flatMap((ends) => {
    const path = messagePath(...ends, 'ping', layout);
    return path ? cutLinkShape(ends, path, 0.5, input.cuts) : [];
  });
  return [...borderWalls, ...linkWalls.slice(0, MAX_CUT_LINKS)];
}
