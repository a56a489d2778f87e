// Shows values in the tiles of the writes that set them: the followed key's, which then needs no chip, and
// those that are lost. Pure.
import { keyText, valueText } from '../../story/commands/text.ts';
import type { Tile } from '../../story/state/run.ts';
import { MAX_SMALL_VALUE_CHARS } from '../diagram/stageKey.ts';
import type { Typography } from '../diagram/fontSizes.ts';
import type { FlowSceneRequest } from './clients.ts';
import { countWrites, isLostTile } from './tileGrid.ts';

export interface ValueTiles {
  /**
   * Returns the text with a value to show in a tile, if any. The tile of an older write also shows its value
   * if that is still the current value on another server.
   */
  textAt(server: string, tile: Tile): string | undefined;
  /** The position in the write history of the write that set each server's current value, by server name. */
  readonly places: ReadonlyMap<string, number>;
  readonly longest: string;
}

/** The text of a value, and the position in the write history of the write that set it. */
interface PlacedValue {
  readonly key: string;
  readonly value: string;
  readonly place: number;
  readonly ttl?: string | undefined;
}

/** The height of a tile that has room for two lines, in em. */
export const TWO_LINES_EM = 2.3;

/** Returns the width of a tile's text in the usual font size, in px. */
export const tileTextWidth = (text: string, { type, measure }: Typography): number =>
  Math.max(...text.split('\n').map((line) => measure(line, 'mono', type.mono)));

/** Returns a key and its value. A string needs no quotes after its key. */
const pairText = ({ key, value }: PlacedValue, separator: string): string =>
  keyText(key) + separator + value.replace(/^"(.+)"$/, '$1');

/** Returns the followed key's value on each server that has a tile for it. */
function currentValuesIn({ input: { data, key } }: FlowSceneRequest) {
  const { name = '', chips = [] } = key ?? {};
  return chips.flatMap(({ node, isEmpty, value, ttl }) => {
    const tile = data?.tiles?.rows
      .find((row) => row.name === node && !row.isDisk)
      ?.tiles.findLast(
        ({ state, keys }) => ['copied', 'only-here', 'at-risk'].includes(state) && keys.includes(name),
      );
    return tile?.writes === 1 && !isEmpty && value
      ? { key: name, node, value, ttl, place: tile.place, state: tile.state }
      : [];
  });
}

/** Returns the lost values, each at the last lost write of its key. */
function lostValuesIn(tiles: readonly Tile[], { input }: FlowSceneRequest): PlacedValue[] {
  return (input.key?.lostValues ?? []).flatMap(({ key, value, isRewritten }) => {
    const places = tiles.flatMap((tile) => (isLostTile(tile) && tile.keys.includes(key) ? tile.place : []));
    const text = valueText(value, MAX_SMALL_VALUE_CHARS);
    const isPlaced = isRewritten ? new Set(places).size === 1 : places.length > 0;
    return isPlaced ? { key, value: text, place: Math.max(...places) } : [];
  });
}

/**
 * Returns which tiles show values. That is done only without a workload, initial keys or a disk.
 * Returns null otherwise, or if the strips have no room for tiles that wide.
 */
export function valueTiles(request: FlowSceneRequest): ValueTiles | null {
  const { input, layout, type } = request;
  const { rows = [], pace, hasInitialKeys, hasWorkload, longestKey = '' } = input.data?.tiles ?? {};
  const { key: followed } = input;
  if (!followed || layout.disk) return null;
  if (pace !== 'few' || hasInitialKeys || hasWorkload) return null;
  const tiles = rows.flatMap((row) => row.tiles);
  const current = currentValuesIn(request);
  const lost = lostValuesIn(tiles, request);
  // Lost writes have columns of their own.
  const columnsOf = (isLost: boolean): number =>
    Math.max(...rows.map((row) => countWrites(row.tiles.filter((tile) => isLostTile(tile) === isLost))));
  const count = columnsOf(false) + columnsOf(true);
  // After a promotion, two masters may have different writes at the same place.
  const isDisputed = (place: number): boolean =>
    tiles.some((tile) => tile.place === place && tile.state === 'at-risk');
  function valueOn(server: string, tile: Tile): PlacedValue | undefined {
    const isOwn = ({ key, place }: PlacedValue): boolean => place === tile.place && tile.keys.includes(key);
    if (isLostTile(tile)) return lost.findLast(isOwn);
    const here = current.filter(isOwn);
    if (tile.state === 'missing') return isDisputed(tile.place) ? undefined : here[0];
    return (
      here.find(({ node }) => node === server) ??
      here.find(({ state }) => state === 'copied' && tile.state === state && !isDisputed(tile.place))
    );
  }
  const widthOf = (text: string): number => tileTextWidth(text, request);
  const hasTwoLines = layout.sizes.tile >= TWO_LINES_EM * type.mono;
  const wordings = [
    (each: PlacedValue) => pairText(each, ' ') + (hasTwoLines && each.ttl ? `\n${each.ttl}` : ''),
    ...(hasTwoLines ? [(each: PlacedValue) => pairText(each, '\n')] : []),
    ({ key, value }: PlacedValue) => (key === followed.name ? value : keyText(key)),
  ];
  for (const textOf of current.length + lost.length > 0 ? wordings : []) {
    const [longest = ''] = [keyText(longestKey), ...[...current, ...lost].map(textOf)].toSorted(
      (a, b) => widthOf(b) - widthOf(a),
    );
    if (Math.max(1.5, count) * (widthOf(longest) + layout.sizes.gap + 8) > layout.stripLength) continue;
    return {
      textAt(server, tile) {
        const found = valueOn(server, tile);
        return found && textOf(found);
      },
      longest,
      places: new Map(current.map(({ node, place }) => [node, place])),
    };
  }
  return null;
}
