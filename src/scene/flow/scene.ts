// Builds Flow's scene: all shapes of one instant as plain data, with nodes, arrows and chips in rows, and
// strips of tiles. Pure.
import { keyText } from '../../story/commands/text.ts';
import { replyPill } from '../clients/replyPill.ts';
import { boxAt } from '../diagram/boxPlacement.ts';
import { sharedWordingIndex } from '../diagram/chipWordings.ts';
import { truncateToWidth } from '../diagram/fontSizes.ts';
import type { Typography } from '../diagram/fontSizes.ts';
import type { Obstacle } from '../diagram/freePlace.ts';
import { distance, overlaps, pathThrough } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import { linkShapes, selectedLinkPoints } from '../diagram/links.ts';
import { ballotBoxes, withSpokenChips } from '../diagram/nodes.ts';
import { sharedObstacles } from '../diagram/obstacles.ts';
import { sentinelCaptions, watchLines } from '../diagram/sentinelGroups.ts';
import type { ChipShape, LinkShape, NodeShape } from '../diagram/shapes.ts';
import { statusContextOf } from '../diagram/status.ts';
import { textBox } from '../diagram/textBounds.ts';
import { absenceNotes, sharedRowLabel } from './annotations.ts';
import type { FlowAnnotations } from './annotations.ts';
import { captionsOf, isResyncShown, unitCaption } from './captions.ts';
import { flowClientShapes, lineFromClients } from './clients.ts';
import type { FlowSceneRequest } from './clients.ts';
import { flowWallShapes } from './cuts.ts';
import { labelledNodes } from './labels.ts';
import type { PlacedRow } from './layoutTypes.ts';
import { withOrderWords } from './orders.ts';
import { captionedStrip } from './placeCaptions.ts';
import { linkBetween, signShareOn } from './routes.ts';
import type { FlowScene, StrokeShape } from './shapes.ts';
import { storageShapes } from './storage.ts';
import type { StorageShapes } from './storage.ts';
import { storageAsTiles } from './storageTiles.ts';
import { stripShape, tileTooltip } from './strips.ts';
import { isLostTile } from './tileGrid.ts';
import { tileScaleOf } from './tileScale.ts';
import { flowZoneShapes } from './zones.ts';

/**
 * Returns the chip with the followed key's value for a row, if it has one. It goes below the label, before the
 * strip, or on a narrow stage after the label.
 */
function valueChipOf(
  { kind, names: [node = ''], label, strip, y }: PlacedRow,
  captions: readonly Box[],
  request: FlowSceneRequest,
): ChipShape[] {
  const { input, layout, type, measure } = request;
  const chip = kind === 'server' && input.key?.chips.find((each) => each.node === node);
  if (!chip || !strip) return [];
  const pad = type.mono * 1.1;
  const { isWide, chip: column } = layout.sizes;
  const height = isWide ? type.mono * 1.6 : type.line + 2;
  const end = Math.min(label.right, ...captions.flatMap((box) => (overlaps(box, label) ? box.left - 6 : [])));
  const [from, to, middle] =
    column !== null
      ? [column, strip.left - 8, y]
      : isWide
        ? [label.left, label.right, label.bottom + 3 + height / 2]
        : [end - Math.max(type.mono * 4, (end - label.left) / 2), end, label.top + height / 2 - 2];
  const room = to - from - pad;
  const fits = (text: string): boolean => measure(text, 'mono', type.mono) <= room;
  const wording =
    chip.wordings.slice(sharedWordingIndex(input.key?.chips ?? [], fits)).find(fits) ?? chip.wordings.at(-1);
  const text = truncateToWidth(wording ?? '', room, 'mono', type.mono, measure);
  const width = measure(text, 'mono', type.mono) + pad;
  const left = isWide ? from : to - width;
  const box = { left, right: left + width, top: middle - height / 2, bottom: middle + height / 2 };
  return [
    { node, text, differs: chip.differs, isEmpty: chip.isEmpty, isSource: node === input.key?.master, box },
  ];
}

/**
 * Whether the tiles already tell what a server has of the followed key: one shows its value there, or the key
 * is absent and its row is empty, or only struck tiles or those of other servers name it.
 */
function isToldByTiles(
  server: string,
  { strips, boxes }: Pick<FlowScene, 'strips'> & Pick<StorageShapes, 'boxes'>,
  { input: { key } }: FlowSceneRequest,
): boolean {
  const tiles = strips.flatMap((strip) => strip.tiles.map((tile) => ({ ...tile, server: strip.server })));
  if (boxes.some(({ held }) => held?.isFollowed) || tiles.some(({ valueOn }) => valueOn === server))
    return true;
  if (!key?.chips.some(({ node, isEmpty }) => node === server && isEmpty)) return false;
  if (strips.some((strip) => strip.server === server && strip.tiles.length === 0)) return true;
  const namesKey = ({ text = '' }): boolean =>
    `${text} `.replace('\n', ' ').startsWith(`${keyText(key.name ?? '')} `);
  const named = tiles.filter(namesKey);
  if (named.some((tile) => tile.server === server && !isLostTile(tile))) return false;
  return named.length > 0 || boxes.some((box) => box.kind === 'lost' && namesKey(box));
}

/** Returns the hairlines that separate the shards of a cluster. */
function shardSeparators({ input, layout }: FlowSceneRequest): StrokeShape[] {
  if (input.deployment !== 'cluster' || layout.zones.length > 0) return [];
  const { label, right } = layout.sizes;
  const shardOf = ({ names: [name = ''] }: PlacedRow) => layout.positions.get(name)?.shard;
  return layout.islands.flatMap(({ rows }) =>
    rows.flatMap((row, at): StrokeShape[] => {
      const above = rows[at - 1];
      if (!above || shardOf(above) === shardOf(row)) return [];
      const path = pathThrough([label, right].map((x) => ({ x, y: row.top - 1 })));
      return [{ kind: 'rule', path, tone: 'quiet' }];
    }),
  );
}

/**
 * Decides whether a node wears a crown. Outside a cluster, a replaced master acts as one until it is
 * reconfigured, so a split brain has two crowns. A crown that would touch the node above is left out.
 */
function withCrown(node: NodeShape, { input, layout }: FlowSceneRequest): NodeShape {
  const isActing = node.crowned || (input.deployment !== 'cluster' && node.look === 'master');
  const top = { x: node.x, y: node.y - node.r * 1.55 };
  return {
    ...node,
    crowned:
      isActing && [...layout.positions.values()].every((position) => distance(position, top) > position.r),
  };
}

const withSpokenContents = (node: NodeShape, contents: readonly string[]): NodeShape =>
  node.watch || contents.length === 0
    ? node
    : { ...node, described: [node.described, ...contents].join('; ') };

/** Returns the strips with their captions, or the memory and disk of a single server. */
function dataShapes(rows: readonly PlacedRow[], request: FlowSceneRequest) {
  const tiles = request.input.data?.tiles;
  const scale = tiles && tileScaleOf(tiles, request);
  if (request.layout.disk) {
    const asTiles =
      scale && (tiles.hasWorkload || tiles.pace !== 'few') ? storageAsTiles(scale, request) : null;
    return asTiles
      ? { ...asTiles, ownScale: scale?.ownScale }
      : { ...storageShapes(request), strips: [], ownScale: undefined };
  }
  const bare = rows.flatMap((row) => {
    const strip = scale && stripShape(row, scale, request);
    return strip ? { row, strip, captions: captionsOf(strip, request) } : [];
  });
  const explained = bare.findLast(
    ({ strip, captions }) => captions.length === 0 && unitCaption(strip, request).length > 0,
  );
  const parts = bare.map(({ row, strip, captions }) =>
    captionedStrip(strip === explained?.strip ? unitCaption(strip, request) : captions, strip, row, request),
  );
  return {
    strips: parts.map(({ strip, texts }) => ({
      ...strip,
      hasCaptionBelow: texts.length > 0 && request.layout.sizes.hasCaptionLine,
    })),
    texts: parts.flatMap(({ texts }) => texts),
    strokes: parts.flatMap(({ strokes }) => strokes),
    boxes: [],
    spoken: [],
    ownScale: scale?.ownScale,
  };
}

function replicationArrows(nodes: readonly NodeShape[], { input, layout }: FlowSceneRequest): LinkShape[] {
  const withBallots = nodes.filter((node) => ballotBoxes(node).length > 0).map(({ name }) => name);
  return linkShapes(
    input,
    { ...layout, route: (from, to) => linkBetween(from, to, layout, withBallots) },
    (path) => signShareOn(path, layout),
  ).map(({ file, ...link }) =>
    // The lane beside stacked tiles is narrower than a file's icon.
    file && layout.sizes.form !== 'stacked' && (link.state === 'copying' || isResyncShown(link.key, input))
      ? { ...link, file }
      : link,
  );
}

/** Returns the boxes of Flow's texts and tiles. */
export const flowOccupiedBoxes = (
  { texts, strips }: Pick<FlowScene, 'texts' | 'strips'>,
  letters: Typography,
): Box[] => [
  ...texts.map((text) => textBox(text, letters)),
  ...strips.flatMap(({ tiles }) => tiles.map((tile) => boxAt({ left: tile.x, top: tile.y }, tile))),
];

function annotationsOf(
  rows: readonly PlacedRow[],
  captions: FlowAnnotations,
  request: FlowSceneRequest,
): FlowAnnotations {
  const shared = rows.flatMap((row) => (row.kind === 'server' ? [] : sharedRowLabel(row, request)));
  const parts = [...flowZoneShapes(request), captions, ...shared];
  return {
    texts: [...absenceNotes(request), ...sentinelCaptions(request), ...parts.flatMap(({ texts }) => texts)],
    strokes: [...shardSeparators(request), ...parts.flatMap(({ strokes }) => strokes)],
  };
}

const obstaclesAmong = (
  shapes: Omit<FlowScene, 'thread' | 'pills' | 'tilesTravel' | 'strokes'>,
  letters: Typography,
): Obstacle[] => [
  ...sharedObstacles(shapes, letters),
  ...flowOccupiedBoxes(shapes, letters),
  ...[...shapes.layout.groups, ...shapes.storage].map(({ box }) => box),
  ...[...shapes.rays, ...shapes.links, ...(shapes.lines ?? [])].map(({ path }) => path),
];

export function flowScene(given: FlowSceneRequest): FlowScene {
  const request = { ...given, input: withOrderWords(given.input) };
  const { input, layout } = request;
  const rows = layout.islands.flatMap((island) => island.rows);
  const data = dataShapes(rows, request);
  const captions = data.texts.map((text) => textBox(text, request));
  const chips = rows
    .flatMap((row) => valueChipOf(row, captions, request))
    .filter(({ node }) => !isToldByTiles(node, data, request));
  const { clients, rays, callouts, asked } = flowClientShapes(request);
  const labelled = labelledNodes(request, statusContextOf(input, input.deployment), [
    ...captions,
    ...chips.map(({ box }) => box),
  ]);
  const nodes = withSpokenChips(labelled, input.key)
    .map((node) => withSpokenContents(withCrown(node, request), input.playing ? [] : data.spoken))
    .map((node) => (node.watch && node.name === asked ? { ...node, highlighted: true } : node));
  const links = replicationArrows(nodes, request);
  const walls = flowWallShapes(request, links, clients);
  const { texts, strokes } = annotationsOf(rows, data, request);
  const strips = data.strips.map((strip) =>
    strip.source === null && strip.key === strip.server
      ? { ...strip, inlet: lineFromClients(strip.server, { layout, clients }) }
      : strip,
  );
  const lines = watchLines(request);
  const shapes = {
    layout,
    nodes,
    links,
    walls,
    chips,
    lines,
    rays,
    clients,
    strips,
    texts,
    storage: data.boxes,
  };
  return {
    ...shapes,
    thread: selectedLinkPoints(input, layout),
    cards: layout.groups.map(({ names, box }) => ({ name: names[0] ?? '', box, shard: -1, look: 'group' })),
    pills: [
      ...callouts.flatMap(({ callout, card }) =>
        replyPill(callout, card, obstaclesAmong(shapes, request), request, !layout.sizes.isWide),
      ),
      ...tileTooltip(request),
    ],
    ownScale: data.ownScale,
    tilesTravel: input.playing || input.data?.tiles?.pace === 'few',
    strokes,
    taken: [...texts.map((text) => textBox(text, request)), ...clients.map(({ box }) => box)],
  };
}
