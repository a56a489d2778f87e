// Computes the shapes (walls) that show network cuts in Flow: a line between two sides of a partition, and a
// crossed line for a cut link that is not a replication arrow. Pure.
import { createCutTest, networkPartitionOf } from '../../story/state/cuts';
import { roundToTenth } from '../diagram/geometry';
import { pathLength } from '../diagram/paths';
import type { LinkShape, CutShape } from '../diagram/shapes';
import type { FlowSceneRequest } from './clients';
import { placeCutSigns } from './cutSigns';
import { routeCutLink } from './routes';
import { isPartition } from './rows';
import { MAX_CUT_LINKS, cutLinkShape, cutLinksOf, cutShapeDefaults } from '../signs/cuts';

function partitionLines({ input, layout, type, measure }: FlowSceneRequest): CutShape[] {
  const { left } = layout.sizes;
  const right = layout.width - left;
  return layout.islands.flatMap(({ box, border }, at) => {
    const above = layout.islands[at - 1];
    if (!border || !above) return [];
    const text = input.texts.flow.cut(border.letsIn || border.letsOut);
    const half = measure(text, 'strong', type.facts) / 2 + type.facts;
    const x = Math.max((layout.sizes.label + layout.sizes.right) / 2, left + half);
    const y = roundToTenth((above.box.bottom + box.top) / 2);
    const path = `M${roundToTenth(left)},${y}H${roundToTenth(x - half)}M${roundToTenth(x + half)},${y}H${roundToTenth(right)}`;
    const signs = [{ x: x - half, y, kind: 'cut', turn: 0 } as const];
    return { ...cutShapeDefaults, kind: 'border', names: border.inside, path, signs, words: { x, y, text } };
  });
}

function cutLinkShapes(request: FlowSceneRequest, arrows: readonly LinkShape[]): CutShape[] {
  const { input, layout } = request;
  const { links, borders } = networkPartitionOf(input.cuts, input.nodes);
  const isCut = createCutTest(input.cuts);
  const dead = new Set(input.nodes.flatMap(({ name, process }) => (process === 'dead' ? name : [])));
  const drawnNames = [...layout.seats.keys()];
  const partial = borders
    .filter((border) => !isPartition(border))
    .flatMap(({ inside }) => drawnNames.filter((name) => inside.includes(name)))
    .flatMap((a) => drawnNames.flatMap((b) => (isCut(a, b) || isCut(b, a) ? [[a, b] as const] : [])));
  const lines = cutLinksOf([...links, ...partial], arrows, input.cuts)
    .flatMap(([a, b]) => {
      const [from, to] = [a, b].map((name) => layout.seats.get(name));
      if (!from || !to || dead.has(a) || dead.has(b)) return [];
      const sentinels = [from, to].filter(({ shard }) => shard < 0);
      const sentinel = sentinels.length === 1 ? sentinels[0] : undefined;
      return { a, b, path: routeCutLink(from, to, layout), sentinel, end: sentinel === to ? 1 : -1 };
    })
    .slice(0, MAX_CUT_LINKS);
  const paths = lines.flatMap(({ path, sentinel }) => (sentinel ? [] : path));
  const shares = placeCutSigns(paths, arrows, request);
  return lines.map(({ a, b, path, sentinel, end }, at) => {
    // The lines of sentinels merge, so each sentinel gets one sign, at its own end.
    const hasSignAlready = sentinel && lines.slice(0, at).some((line) => line.sentinel === sentinel);
    const share = shares.get(path) ?? 0.5 + end * (0.5 - request.type.facts / pathLength(path));
    return { ...cutLinkShape([a, b], path, share, input.cuts), ...(hasSignAlready && { signs: [] }) };
  });
}

export const flowWallShapes = (request: FlowSceneRequest, arrows: readonly LinkShape[]): CutShape[] =>
  request.input.cuts.length === 0 ? [] : [...partitionLines(request), ...cutLinkShapes(request, arrows)];
