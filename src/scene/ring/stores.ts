// Places the two bars that show the memory and the disk of a single server, near that server.
// Boundary: pure; their size does not depend on what they hold.
import { storesIn } from '../diagram/data';
import type { Store } from '../diagram/data';
import type { Box } from '../diagram/geometry';
import type { StageInput } from '../diagram/stage';
import type { StoreShape } from './dataShapes';
import { surroundingsOf } from './layout';
import type { Drawn } from './pill';
import { roomNear } from './room';

/** The gap between the two bars, in px. */
const GAP = 14;

/**
 * Returns the memory and disk bars, in a row or a column near the server. If there is no room, they go in the
 * top left corner of the stage.
 */
export function storeShapes(input: StageInput, taken: readonly Box[], context: Drawn): StoreShape[] {
  const { layout, texts, type, measure } = context;
  const stores = storesIn(input);
  const seat = layout.seats.get(input.data?.disk?.name ?? '');
  if (!seat || stores.length === 0) return [];
  const widest = [texts.data.unsynced(999), `${texts.data.disk} · ${texts.data.file.aof}`];
  const width = Math.max(...widest.map((text) => measure(text, 'plain', type.mono)));
  const height = 3 * type.line + 8;
  const obstacles = surroundingsOf([seat], layout.geometry, layout);
  const around = { ...obstacles, disc: { ...obstacles.disc, r: layout.geometry.ring + 6 } };
  const search = { taken, around, reach: 4 * seat.r + width };
  const row = roomNear(seat, { width: 2 * width + GAP, height }, search);
  const bounds = row ?? roomNear(seat, { width, height: 2 * height + GAP / 2 }, search);
  if (!bounds) return inFirstCorner(stores, { width, height }, input.data?.disk?.file === 'aof', context);
  return stores.map((store, index) => {
    const left = bounds.left + (row ? index * (width + GAP) : 0);
    const top = bounds.top + (row ? 0 : index * (height + GAP / 2));
    return { ...store, box: { left, top, right: left + width, bottom: top + height } };
  });
}

/** The minimum width of a bar, in px. The text for a thousand keys still fits. */
const NARROWEST = 90;
/** The left margin in px, which is the same as the page's. */
const MARGIN = 16;

/**
 * Stacks the bars in the top left corner, ending before the ring and the server. With an append-only file the
 * memory has no third line, so the disk moves up.
 */
function inFirstCorner(
  stores: readonly Store[],
  { width, height }: { readonly width: number; readonly height: number },
  hasAof: boolean,
  { layout: { geometry }, type }: Drawn,
): StoreShape[] {
  const left = MARGIN;
  const firstHeight = hasAof ? height - type.line : height;
  const tops = [4, 4 + firstHeight + GAP / 2];
  const barEnd = (tops[1] ?? 0) + height - type.line;
  const halfChord = Math.sqrt(Math.max(0, geometry.ring ** 2 - Math.max(0, geometry.y - barEnd) ** 2));
  const right = Math.min(
    left + width,
    Math.max(left + NARROWEST, geometry.x - Math.max(halfChord, geometry.masterRadius) - GAP),
  );
  return stores.map((store, index) => {
    const top = tops[index] ?? 0;
    return { ...store, box: { left, top, right, bottom: top + (index === 0 ? firstHeight : height) } };
  });
}
