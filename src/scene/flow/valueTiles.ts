// On a narrow stage, shows the followed key's value in the tile of the write that set it, instead of in a
// chip. Pure.
import { keyText } from '../../story/commands/text';
import type { Tile } from '../../story/state/run';
import type { FlowSceneRequest } from './clients';

export interface ValueTiles {
  /**
   * Returns the followed key's value to show in a tile, if any. The tile of an older write also shows its
   * value if that is still the current value on another server.
   */
  textAt(server: string, tile: Tile): string | undefined;
  /** The position in the write history of the write that set each server's current value, by server name. */
  readonly places: ReadonlyMap<string, number>;
  readonly longest: string;
}

/**
 * Returns which tiles show the followed key's value. That is done only on a narrow stage with few writes, no
 * initial keys and no disk. Returns null otherwise, or if the strips have no room for tiles that wide.
 */
export function valueTiles({
  input: { data, key },
  layout,
  type,
  measure,
}: FlowSceneRequest): ValueTiles | null {
  const { rows = [], pace, hasInitialKeys, longestKey = '' } = data?.tiles ?? {};
  if (!key || layout.disk || layout.sizes.isWide || pace !== 'few' || hasInitialKeys) return null;
  const currentValues = key.chips.flatMap(({ node, isEmpty, value }) => {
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
  // After a promotion, two masters may have different writes at the same place.
  const hasDiverged = rows.some(({ tiles }) => tiles.some(({ isPromoted }) => isPromoted));
  const widthOf = (text: string): number => measure(text, 'mono', type.mono);
  for (const prefix of currentValues.length > 0 ? [`${keyText(key.name ?? '')} `, ''] : []) {
    const textAt: ValueTiles['textAt'] = (server, { place, state }) => {
      const here = currentValues.filter((each) => each.place === place);
      const found =
        here.find(({ node }) => node === server) ??
        here.find((each) => state === 'copied' && each.state === state && !hasDiverged);
      return found && prefix + found.value;
    };
    const [longest = ''] = [
      keyText(longestKey),
      ...currentValues.map(({ value }) => prefix + value),
    ].toSorted((a, b) => widthOf(b) - widthOf(a));
    if (Math.max(1.5, count) * (widthOf(longest) + layout.sizes.gap + 8) <= layout.stripLength)
      return { textAt, longest, places: new Map(currentValues.map(({ node, place }) => [node, place])) };
  }
  return null;
}
