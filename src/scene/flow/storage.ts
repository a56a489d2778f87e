// Lays out a single server's storage in Flow: its memory with keys, and below it the disk with the RDB
// snapshot and the append-only log. Pure.
import type { StorageView } from '../../engine/survey/view.ts';
import { isServer } from '../../story/state/servers.ts';
import { storageSummariesIn, writePilesIn } from '../diagram/dataTexts.ts';
import { roundToTenth } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import { memoryShareOf } from '../diagram/metrics.ts';
import { pileCaptions } from './captions.ts';
import type { FlowSceneRequest } from './clients.ts';
import type { FlowLayout } from './layoutTypes.ts';
import { hangCaptions } from './placeCaptions.ts';
import { BRACKET_EM } from './plan.ts';
import type { StrokeShape } from './shapes.ts';
import { aofShapes, rdbShapes } from './storageFiles.ts';
import { fittedLine, keyChips, keyValueText } from './storageTextsAndChips.ts';
import type { BoxesAndTexts } from './storageTextsAndChips.ts';

type StorageFile = 'rdb' | 'aof';

export interface StorageShapes extends BoxesAndTexts {
  readonly strokes: readonly StrokeShape[];
  /** The descriptions for screen readers: one for the memory, and one for each file. */
  readonly spoken: readonly string[];
}

/** Returns the texts of the lost writes: a key, with the lost value if an older one may be left. */
function lostTexts({ input: { data, key: followed } }: FlowSceneRequest): string[] {
  if (!data?.tiles || data.lost.length === 0) return [];
  const tiles = data.tiles.rows.flatMap((row) => row.tiles.filter(({ state }) => state === 'lost'));
  return [...new Set(tiles.flatMap(({ keys }) => keys))].map((key) => {
    const lost = followed?.lostValues?.find((each) => each.key === key && !each.isRewritten)?.value;
    return keyValueText({ key, value: lost?.type === 'string' ? (lost.elements[0]?.[0] ?? null) : null });
  });
}

/** Returns the box around a single server and its memory, or undefined if the picture has no disk. */
export function memoryBoxOf({ disk, islands, type }: FlowLayout): Box | undefined {
  const row = islands.flatMap(({ rows }) => rows)[0];
  return disk && row && { ...disk, top: row.top - 0.3 * type.facts, bottom: disk.top };
}

/**
 * Returns the box that fills the memory from the left by the share that is used. There is none without a
 * memory limit.
 */
export function usedMemoryBox(
  serverName: string,
  box: Box,
  { input: { nodes, metrics } }: FlowSceneRequest,
): BoxesAndTexts['boxes'] {
  const server = nodes
    .filter(isServer)
    .find(({ name, process }) => name === serverName && process !== 'dead');
  const share = server && memoryShareOf(server, metrics);
  return share ? [{ kind: 'used', box: { ...box, right: box.left + share * (box.right - box.left) } }] : [];
}

/** Returns the text beside the memory's title, which says what is lost or not saved. */
function memoryStateTexts(
  line: Parameters<typeof fittedLine>[3],
  request: FlowSceneRequest,
): BoxesAndTexts['texts'] {
  const { input } = request;
  const { data, texts } = input;
  const pile = data && writePilesIn(data, texts).find(({ kind }) => kind !== 'unreplicated');
  return pile
    ? fittedLine(
        'memory state',
        pile.wordings.map((lines) => lines.join(' ')),
        pile.kind === 'lost' ? 'failed' : 'suspected',
        line,
        request,
      ).map((text) => ({ ...text, pile: pile.kind }))
    : fittedLine(
        'memory state',
        [storageSummariesIn(input)[0]?.pending ?? ''],
        'suspected',
        { ...line, face: 'plain' },
        request,
      );
}

/** Returns the chips of the keys in memory and of the lost writes, and the caption that hangs under those. */
function memoryContents(
  view: StorageView,
  server: string,
  room: Box,
  chipHeight: number,
  request: FlowSceneRequest,
) {
  const { input, type } = request;
  const hasPlainValue = input.key?.chips.some(({ ttl }) => ttl === undefined) ?? false;
  const named = view.memory.keys.map((entry) => ({
    kind: 'key' as const,
    text: keyValueText(entry),
    held: {
      key: entry.key,
      on: server,
      isFollowed: hasPlainValue && entry.key === input.key?.name && entry.value !== null,
    },
  }));
  const lost = lostTexts(request).map((text) => ({ kind: 'lost' as const, text }));
  const captionHeight = lost.length > 0 ? BRACKET_EM * type.facts + type.line : 0;
  const bottom = Math.max(room.top + chipHeight, room.bottom - captionHeight);
  const contents = { kind: 'key', named, count: view.memory.count, lost } as const;
  const chips = keyChips(contents, { ...room, bottom, chipHeight }, request);
  const struck = chips.flatMap(({ kind, box }) => (kind === 'lost' ? box : []));
  const tiles = struck.map(({ left, right }) => ({ x: left, width: right - left }));
  const below = struck[0]?.bottom ?? Infinity;
  const captions = pileCaptions({ server, tiles: [] }, request)
    .filter(({ pile }) => pile === 'lost' && below + captionHeight <= room.bottom + 3)
    .map((caption) => ({ ...caption, tiles }));
  return { chips, ...hangCaptions(captions, { key: server, server }, { ...room, bottom: below }, request) };
}

/**
 * Returns the shapes of the memory: its box, its keys, and above it the title with what is not saved. A loss is
 * counted there too if its caption has no room under its tiles.
 */
function memoryShapes(
  view: StorageView,
  server: string,
  strip: Box,
  box: Box,
  request: FlowSceneRequest,
): Omit<StorageShapes, 'spoken'> {
  const { input, layout, type, measure } = request;
  const { texts } = input;
  const half = Math.min(type.mono * (layout.sizes.isWide ? 1.3 : 0.85), (strip.bottom - strip.top) / 2);
  const top = layout.sizes.isWide ? (strip.top + strip.bottom) / 2 - half : strip.top;
  const room = {
    left: strip.left,
    right: box.right - 4,
    top,
    bottom: Math.max(top + 2 * half, box.bottom - 3),
  };
  const { chips, texts: captions, strokes } = memoryContents(view, server, room, 2 * half, request);
  const line = {
    left: box.left + 4,
    right: box.right - 4,
    y: box.top - type.line / 2 - 1,
    face: 'strong',
  } as const;
  const title = texts.flow.storage.memory.at(layout.sizes.isWide ? 0 : -1) ?? '';
  const rest = {
    ...line,
    left: line.left + measure(title, 'strong', type.facts) + type.facts,
    anchor: 'end',
  } as const;
  const state =
    captions.length > 0
      ? captions
      : memoryStateTexts(rest, request).map((text) => ({ ...text, captionOf: server }));
  const empty =
    chips.length + view.memory.count === 0
      ? fittedLine('memory empty', [texts.data.empty], 'quiet', { ...room, y: top + half }, request)
      : [];
  return {
    boxes: [{ kind: 'memory', box }, ...usedMemoryBox(server, box, request), ...chips],
    texts: [...fittedLine('memory', [title], 'quiet', line, request), ...state, ...empty],
    strokes,
  };
}

function fileShapes(
  file: StorageFile,
  view: StorageView,
  box: Box,
  request: FlowSceneRequest,
): BoxesAndTexts {
  const { input, type } = request;
  const { titles, noFile } = input.texts.flow.storage;
  const pad = Math.min(type.facts * 0.7, (box.bottom - box.top) / 20);
  const room = {
    left: box.left + pad + 3,
    right: box.right - pad - 3,
    top: box.top + pad + type.line,
    bottom: box.bottom - 2,
  };
  const contents =
    file === 'rdb'
      ? view.rdb && rdbShapes(view.rdb, room, request)
      : view.aof && aofShapes(view.aof, room, request);
  const title = fittedLine(
    file,
    titles[file],
    contents ? 'ink' : 'quiet',
    { ...room, y: room.top - type.line / 2, face: 'strong' },
    request,
  );
  const texts =
    contents?.texts ??
    fittedLine(`no ${file}`, [noFile], 'quiet', { ...room, y: room.top + type.line / 2 }, request);
  return {
    boxes: [{ kind: contents ? file : 'absent', box }, ...(contents?.boxes ?? [])],
    texts: [...title, ...texts],
  };
}

/**
 * Returns the arrow between memory and a file, with its text: down to a file that is being written, or up
 * from the one that a restart has loaded.
 */
export function fileArrow(
  file: StorageFile,
  view: StorageView,
  { left, right, top, bottom }: Box,
  request: FlowSceneRequest,
) {
  const { loaded, written } = request.input.texts.flow.storage;
  const isLoaded = view.loadedFrom === file;
  if (!isLoaded && !(file === 'rdb' ? view.hasSavePoints : view.isAppending))
    return { texts: [], strokes: [] };
  const x = left + request.type.facts;
  const tone = isLoaded ? 'agreed' : 'quiet';
  const path = isLoaded
    ? `M${roundToTenth(x)},${roundToTenth(bottom)}V${roundToTenth(top + 2)}m-5,6l5,-6l5,6`
    : `M${roundToTenth(x)},${roundToTenth(top)}V${roundToTenth(bottom - 2)}m-5,-6l5,6l5,-6`;
  const place = {
    left: x + 9,
    right,
    y: (top + bottom) / 2 - 2,
    face: isLoaded ? 'strong' : 'plain',
  } as const;
  return {
    texts: fittedLine(`to ${file}`, isLoaded ? loaded : [written[file]], tone, place, request),
    strokes: [{ kind: 'disk', path, tone } as const],
  };
}

function spokenOf({ texts, boxes }: BoxesAndTexts): string {
  const keys = boxes.flatMap(({ kind, text }) => (kind === 'lost' ? [] : (text ?? [])));
  return [...texts.map(({ text }) => text), ...keys].join(', ');
}

export function storageShapes(request: FlowSceneRequest): StorageShapes {
  const { input, layout, type, measure } = request;
  const { disk } = layout;
  const view = input.data?.storage;
  const row = layout.islands.flatMap(({ rows }) => rows)[0];
  const memory = memoryBoxOf(layout);
  if (!disk || !view || !memory || !row?.strip) return { boxes: [], texts: [], strokes: [], spoken: [] };
  const height = disk.bottom - disk.top;
  const pad = Math.min(type.facts * 0.7, height / 30);
  const diskBox = { ...disk, top: disk.top + Math.max(type.line + 1, height / 6) };
  const word = input.texts.data.disk;
  const left = disk.left + measure(word, 'strong', type.facts) + 2 * pad + 1;
  const middle = (left + disk.right) / 2;
  const files = (['rdb', 'aof'] as const).map((file) => {
    const span = file === 'rdb' ? { left, right: middle - pad } : { left: middle, right: disk.right - pad };
    const box = { ...span, top: diskBox.top + pad, bottom: diskBox.bottom - pad };
    const above = {
      ...span,
      left: Math.max(span.left, memory.left - type.facts / 2),
      top: memory.bottom,
      bottom: box.top,
    };
    return { ...fileShapes(file, view, box, request), arrow: fileArrow(file, view, above, request) };
  });
  const inMemory = memoryShapes(view, row.names[0] ?? '', row.strip, memory, request);
  const parts = [inMemory, ...files];
  const title = {
    left: disk.left + pad,
    right: left,
    y: (diskBox.top + diskBox.bottom) / 2,
    face: 'strong',
  } as const;
  return {
    boxes: [{ kind: 'disk', box: diskBox }, ...parts.flatMap(({ boxes }) => boxes)],
    texts: [
      ...[...parts, ...files.map(({ arrow }) => arrow)].flatMap(({ texts }) => texts),
      ...fittedLine('disk', [word], 'ink', title, request),
    ],
    strokes: [...inMemory.strokes, ...files.flatMap(({ arrow }) => arrow.strokes)],
    spoken: parts.map(spokenOf),
  };
}
