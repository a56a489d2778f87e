// Computes the texts of the Shards view that belong to no node: the names of zones and hosts, and the
// caption. Pure.
import { shardsTextsOf } from '../../i18n/lazy/shards.ts';
import { roundedBoxPath } from '../diagram/geometry.ts';
import { addButtonOn, hasAddButton } from '../diagram/layout.ts';
import type { TextShape } from '../diagram/shapes.ts';
import { truncateToWidth } from '../diagram/fontSizes.ts';
import { quietText } from '../diagram/textBounds.ts';
import { wrapText } from '../diagram/wrap.ts';
import { nodeGroupTitle } from '../diagram/zones.ts';
import type { AreaShape, ShardsSceneRequest } from './shapes.ts';

/**
 * Returns the background and the name of each zone. The name goes left of its rows, or above them on a narrow
 * stage.
 */
export function shardsZoneShapes({
  input,
  layout,
  type,
  measure,
}: ShardsSceneRequest): { area: AreaShape; texts: TextShape[] }[] {
  const { texts } = input;
  const em = type.facts;
  return layout.zones.map((zone) => {
    const { box, name, isLost } = zone;
    const title = nodeGroupTitle(zone, texts);
    const x = layout.hasZoneNamesAbove ? layout.grid.left + em * 0.25 : box.left + em * 0.7;
    const room = layout.grid.left - x - em * 1.1;
    const isBeside = room > em;
    const lines = isBeside
      ? [
          ...wrapText(title, room, (text) => measure(text, 'strong', em)),
          ...(isLost ? [shardsTextsOf(texts).down] : []),
        ].slice(-3)
      : [truncateToWidth(isLost ? texts.flow.lostPlace(title) : title, box.right - x, 'strong', em, measure)];
    const top = isBeside ? (box.top + box.bottom - (lines.length - 1) * type.line) / 2 : box.top + em * 0.85;
    return {
      area: {
        kind: isLost ? 'lost-zone' : 'zone',
        shard: -1,
        path: roundedBoxPath(box, em * 0.7),
      },
      texts: lines.map((text, at) => ({
        ...quietText(`zone ${name} ${at}`, text, { x, y: top + at * type.line }, type),
        ...(zone.kind === 'zone' && at === 0 && { zone: name }),
        isStrong: true,
        tone: isLost ? 'failed' : 'ink',
      })),
    };
  });
}

/**
 * Returns the caption below the grid, centred and clear of a figure's "+" button. It mentions hidden nodes, the
 * cost of evictions, the keys that have moved or that a modulo would move, and the scale of the squares.
 */
export function shardsCaption(
  { scale, keysMoved }: { readonly scale: readonly string[] | null; readonly keysMoved: number },
  request: ShardsSceneRequest,
): TextShape[] {
  const { input, layout, type, measure } = request;
  const { hidden, grid, width, captionY: y } = layout;
  const shards = shardsTextsOf(input.texts);
  const { keysEvicted = 0, missRatio = 0, servers = [] } = input.data?.placement ?? {};
  const moved = servers
    .filter(({ name }) => layout.modulo > 0 && layout.positions.get(name)?.front)
    .reduce((sum, { movedByModulo = 0 }) => sum + movedByModulo, 0);
  const parts = [
    ...(hidden > 0 ? [[shards.hidden(hidden)]] : []),
    ...(keysEvicted > 0 && !input.hidesConditions ? [shards.evicted(keysEvicted, missRatio)] : []),
    ...(moved > 0 ? [shards.modulo(layout.modulo, moved)] : []),
    ...(keysMoved > 0 ? [shards.moved(keysMoved)] : []),
    ...(scale ? [scale] : []),
  ];
  if (parts.length === 0 || y === null) return [];
  const add = addButtonOn(layout);
  const right = hasAddButton(input) ? add.x - add.r : width;
  const wordings = [0, 1, 2].map((at) => parts.map((part) => part[at] ?? part.at(-1)).join(' · '));
  const widthOf = (text: string): number => measure(text, 'plain', type.facts) + type.facts;
  const text = wordings.find((each) => widthOf(each) <= right) ?? wordings.at(-1) ?? '';
  const half = widthOf(text) / 2;
  const x = Math.min(right - half, Math.max(half, (grid.left + grid.right) / 2));
  return [{ ...quietText('caption', text, { x, y }, type), anchor: 'middle' }];
}
