// Computes the shapes (walls) that show network cuts in Flow: a line between two sides of a partition, and a
// crossed line for a cut link that is not a replication arrow. Pure.
import { cutTest, divisionOf } from '../../story/state/cuts';
import { rounded } from '../diagram/geometry';
import { lengthOf } from '../diagram/paths';
import type { LinkShape, WallShape } from '../diagram/shapes';
import type { FlowRequest } from './clients';
import { placeSigns } from './cutSigns';
import { cutRoute } from './routes';
import { isPartition } from './rows';
import { MOST_CUT_LINKS, cutLinkShape, cutLinksOf, plainWall } from '../signs/cuts';

function partitions({ input, layout, type, measure }: FlowRequest): WallShape[] {
  const { left } = layout.sizes;
  const right = layout.width - left;
  return layout.islands.flatMap(({ box, border }, at) => {
    const above = layout.islands[at - 1];
    if (!border || !above) return [];
    const text = input.texts.flow.cut(border.letsIn || border.letsOut);
    const half = measure(text, 'strong', type.facts) / 2 + type.facts;
    const x = Math.max((layout.sizes.label + layout.sizes.right) / 2, left + half);
    const y = rounded((above.box.bottom + box.top) / 2);
    const path = `M${rounded(left)},${y}H${rounded(x - half)}M${rounded(x + half)},${y}H${rounded(right)}`;
    const signs = [{ x: x - half, y, kind: 'cut', turn: 0 } as const];
    return { ...plainWall, kind: 'border', names: border.inside, path, signs, words: { x, y, text } };
  });
}

function cutLinks(request: FlowRequest, arrows: readonly LinkShape[]): WallShape[] {
  const { input, layout } = request;
  const { links, borders } = divisionOf(input.cuts, input.nodes);
  const isCut = cutTest(input.cuts);
  const drawnNames = [...layout.seats.keys()];
  const partial = borders
    .filter((border) => !isPartition(border))
    .flatMap(({ inside }) => drawnNames.filter((name) => inside.includes(name)))
    .flatMap((a) => drawnNames.flatMap((b) => (isCut(a, b) || isCut(b, a) ? [[a, b] as const] : [])));
  const lines = cutLinksOf([...links, ...partial], arrows, input.cuts)
    .flatMap(([a, b]) => {
      const [from, to] = [a, b].map((name) => layout.seats.get(name));
      if (!from || !to) return [];
      const sentinels = [from, to].filter(({ shard }) => shard < 0);
      const sentinel = sentinels.length === 1 ? sentinels[0] : undefined;
      return { a, b, path: cutRoute(from, to, layout), sentinel, end: sentinel === to ? 1 : -1 };
    })
    .slice(0, MOST_CUT_LINKS);
  const paths = lines.flatMap(({ path, sentinel }) => (sentinel ? [] : path));
  const shares = placeSigns(paths, arrows, request);
  return lines.map(({ a, b, path, sentinel, end }, at) => {
    // The lines of sentinels merge, so each sentinel gets one sign, at its own end.
    const hasSignAlready = sentinel && lines.slice(0, at).some((line) => line.sentinel === sentinel);
    const share = shares.get(path) ?? 0.5 + end * (0.5 - request.type.facts / lengthOf(path));
    return { ...cutLinkShape([a, b], path, share, input.cuts), ...(hasSignAlready && { signs: [] }) };
  });
}

export const wallsOf = (request: FlowRequest, arrows: readonly LinkShape[]): WallShape[] =>
  request.input.cuts.length === 0 ? [] : [...partitions(request), ...cutLinks(request, arrows)];
