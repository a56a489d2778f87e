// Shows a single server's memory and disk as two strips of tiles, when a workload writes to it.
// The writes that are not on disk are amber, and struck out once they are lost. Pure.
import type { StorageView } from '../../engine/survey/view.ts';
import { centreOf } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import { pileCaptions } from './captions.ts';
import type { FlowSceneRequest } from './clients.ts';
import type { PlacedRow } from './layoutTypes.ts';
import { fateCaptions } from './orders.ts';
import { placeCaptions } from './placeCaptions.ts';
import type { Caption, StripShape } from './shapes.ts';
import { fileArrow, memoryBoxOf, usedMemoryBox } from './storage.ts';
import type { StorageShapes } from './storage.ts';
import { fittedLine } from './storageTextsAndChips.ts';
import { stripShape } from './strips.ts';
import { countWrites } from './tileGrid.ts';
import type { TileScale } from './tileScale.ts';

/** The share of the disk's area that is left free above it, for the arrow from the memory. */
const ARROW_SHARE = 0.3;
/** The gap between the tiles of a file and its outline, in px. */
const FILE_PADDING_PX = 4;
/** How long after a restart the arrow points from the disk to the memory, in µs. */
const LOAD_SHOWN_US = 10_000_000;

const movedDown = (box: Box, by: number): Box => ({ ...box, top: box.top + by, bottom: box.bottom + by });

const rowMovedDown = (row: PlacedRow, by: number): PlacedRow => ({
  ...row,
  y: row.y + by,
  label: movedDown(row.label, by),
  strip: row.strip && movedDown(row.strip, by),
  caption: row.caption && movedDown(row.caption, by),
});

function titleAbove(name: 'memory' | 'disk', { left, right, top }: Box, request: FlowSceneRequest) {
  const place = { left: left + 4, right, y: top - request.type.line / 2 - 1, face: 'strong' } as const;
  return fittedLine(name, [request.input.texts.data[name]], 'quiet', place, request);
}

/** Marks the writes that a kill would lose. */
const withUnsavedMarks = (strip: StripShape): StripShape => ({
  ...strip,
  tiles: strip.tiles.map((tile) =>
    tile.state === 'only-here'
      ? { ...tile, isUnsaved: true, text: tile.place < 0 ? tile.text : tile.text || '!' }
      : tile,
  ),
});

function memoryCaptions(
  strip: StripShape,
  { loadedFrom }: StorageView,
  request: FlowSceneRequest,
): Caption[] {
  const { data, texts } = request.input;
  const piles = [...pileCaptions(strip, request), ...fateCaptions(strip, request)].filter(
    ({ pile }) => pile !== 'unreplicated',
  );
  const tiles = strip.tiles.filter(({ isUnsaved }) => isUnsaved);
  if (piles.length > 0 || tiles.length === 0) return piles;
  // The row also has the writes that are folded into the first tile.
  const row = data?.tiles?.rows.find(({ name, isDisk }) => name === strip.server && !isDisk);
  const writes = countWrites(row?.tiles.filter(({ state }) => state === 'only-here') ?? []);
  const { storage } = texts.flow;
  const wordings = loadedFrom === 'rdb' ? storage.sinceRestart(writes) : storage.unsaved(writes);
  return writes > 0 ? [{ tone: 'suspected', tiles, wordings }] : [];
}

function diskCaptions(
  { rdb, aof }: StorageView,
  file: 'rdb' | 'aof' | null,
  request: FlowSceneRequest,
): Caption[] {
  const { storage } = request.input.texts.flow;
  if (file === 'aof')
    return aof?.unsynced ? [{ tone: 'suspected', tiles: [], wordings: storage.unsynced(aof.unsynced) }] : [];
  const wordings = [file && rdb ? storage.age(Math.floor(rdb.age / 1e6)) : storage.noFile];
  return [{ tone: 'quiet', tiles: [], wordings }];
}

/**
 * Returns `storage` with `loadedFrom` set to the file that a recent restart has loaded. New writes follow a
 * restart at once, so the file is shown as loaded for `LOAD_SHOWN_US`, unless a new snapshot replaces it.
 */
function withLastLoad(storage: StorageView): StorageView {
  const { lastLoad, rdb } = storage;
  if (!lastLoad) return storage;
  const isUnchanged = lastLoad.file === 'aof' || (rdb !== null && rdb.age > lastLoad.age);
  return isUnchanged && lastLoad.age < LOAD_SHOWN_US ? { ...storage, loadedFrom: lastLoad.file } : storage;
}

function fileOutline({ tiles, box }: StripShape): Box {
  const right = Math.max(box.left + (box.bottom - box.top), ...tiles.map(({ x, width }) => x + width));
  return {
    left: box.left - FILE_PADDING_PX,
    right: right + FILE_PADDING_PX,
    top: box.top - FILE_PADDING_PX,
    bottom: box.bottom + FILE_PADDING_PX,
  };
}

/** Returns the shapes of the memory and the disk, or null if the picture has no disk. */
export function storageAsTiles(
  scale: TileScale,
  request: FlowSceneRequest,
): (StorageShapes & { readonly strips: readonly StripShape[] }) | null {
  const { input, layout, type } = request;
  const { texts, data } = input;
  const { disk, sizes } = layout;
  const row = layout.islands.flatMap(({ rows }) => rows)[0];
  const memoryBox = memoryBoxOf(layout);
  if (!disk || !memoryBox || !data?.storage || !row) return null;
  const top = disk.top + Math.max(type.line + 2, (disk.bottom - disk.top) * ARROW_SHARE);
  const drop = Math.min(top - memoryBox.top, disk.bottom - memoryBox.bottom);
  const diskBox = movedDown(memoryBox, drop);
  const diskRow = rowMovedDown(row, drop);
  const inMemory = stripShape(row, scale, request);
  const onDisk = stripShape(diskRow, scale, request, true);
  if (!inMemory || !onDisk) return null;
  // While a loss is shown, amber tiles would compete with it.
  const memory = data.lost.length > 0 ? inMemory : withUnsavedMarks(inMemory);
  const file = data.disk?.file ?? null;
  const gap = {
    left: Math.max(sizes.strip, sizes.label + 2 * type.facts),
    right: disk.right,
    top: memoryBox.bottom,
    bottom: diskBox.top,
  };
  const storage = withLastLoad(data.storage);
  const parts = [
    placeCaptions(memoryCaptions(memory, storage, request), memory, row, request),
    placeCaptions(diskCaptions(storage, file, request), onDisk, diskRow, request),
    fileArrow(file ?? 'rdb', storage, gap, request),
  ];
  const fileY = centreOf(diskRow.label).y;
  const fileTitles = file ? texts.flow.storage.titles[file] : [];
  return {
    strips: [memory, onDisk],
    boxes: [
      { kind: 'memory', box: memoryBox },
      ...usedMemoryBox(memory.server, memoryBox, request),
      { kind: 'disk', box: diskBox },
      ...(file ? [{ kind: 'file', box: fileOutline(onDisk) } as const] : []),
    ],
    texts: [
      ...titleAbove('memory', memoryBox, request),
      ...titleAbove('disk', diskBox, request),
      ...fittedLine(
        'file',
        fileTitles,
        'ink',
        { ...diskRow.label, left: sizes.node - sizes.master, y: fileY, face: 'strong' },
        request,
      ),
      ...parts.flatMap((part) => part.texts),
    ],
    strokes: parts.flatMap(({ strokes }) => strokes),
    spoken: [...fileTitles.slice(0, 1), ...parts.flatMap((part) => part.texts.map(({ text }) => text))],
  };
}
