// On a narrow stage, the value of the followed key stands in the tile of the write that has set it. Pure.
import { keyText } from '../../story/key/text';
import type { Tile } from '../../story/state/run';
import type { FlowRequest } from './clients';

export interface ValueTiles {
  /** Also of an older write that is the present one on another server. */
  textAt(server: string, tile: Tile): string | undefined;
  /** The place of each server's present value. */
  readonly places: ReadonlyMap<string, number>;
  readonly longest: string;
}

/** Null if the strips have no room for tiles that wide. */
export function valueTiles({ input: { data, key }, layout, type, measure }: FlowRequest): ValueTiles | null {
  const { rows = [], pace, hasInitialKeys, longestKey = '' } = data?.tiles ?? {};
  if (!key || layout.disk || layout.sizes.isWide || pace !== 'few' || hasInitialKeys) return null;
  const held = key.chips.flatMap(({ node, isEmpty, value }) => {
    const tile = rows
      .find(({ name, isDisk }) => name === node && !isDisk)
      ?.tiles.findLast(
        ({ state, keys }) =>
          ['copied', 'only-here', 'at-risk'].includes(state) && keys.includes(key.name ?? ''),
      );
    return tile?.writes === 1 && !isEmpty && value
      ? { node, value, place: tile.place, state: tile.state }
      : [];
  });
  const count = Math.max(...rows.map(({ tiles }) => tiles.reduce((sum, { writes }) => sum + writes, 0)));
  // Two masters have different writes at the same place.
  const isParted = rows.some(({ tiles }) => tiles.some(({ isPromoted }) => isPromoted));
  const widthOf = (text: string): number => measure(text, 'mono', type.mono);
  for (const prefix of held.length > 0 ? [`${keyText(key.name ?? '')} `, ''] : []) {
    const textAt: ValueTiles['textAt'] = (server, { place, state }) => {
      const here = held.filter((each) => each.place === place);
      const found =
        here.find(({ node }) => node === server) ??
        here.find((each) => state === 'copied' && each.state === state && !isParted);
      return found && prefix + found.value;
    };
    const [longest = ''] = [keyText(longestKey), ...held.map(({ value }) => prefix + value)].toSorted(
      (a, b) => widthOf(b) - widthOf(a),
    );
    if (Math.max(1.5, count) * (widthOf(longest) + layout.sizes.gap + 8) <= layout.stripLength)
      return { textAt, longest, places: new Map(held.map(({ node, place }) => [node, place])) };
  }
  return null;
}
