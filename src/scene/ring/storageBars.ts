// Places the two bars that show the memory and the disk of a single server, near that server.
// Boundary: pure; their size does not depend on what they hold.
import { storageSummariesIn } from '../diagram/dataTexts';
import type { StorageSummary } from '../diagram/dataTexts';
import type { Box } from '../diagram/geometry';
import type { StageInput } from '../diagram/input';
import type { StoreShape } from './dataShapes';
import { obstaclesAround } from './layout';
import type { RingContext } from './replyPill';
import { findFreeBoxNear } from './freeBoxSearch';

/** The gap between the two bars, in px. */
const BAR_GAP_PX = 14;

/**
 * Returns the memory and disk bars, in a row or a column near the server. If there is no room, they go in the
 * top left corner of the stage.
 */
export function storageBarShapes(
  input: StageInput,
  taken: readonly Box[],
  context: RingContext,
): StoreShape[] {
  const { layout, texts, type, measure } = context;
  const stores = storageSummariesIn(input);
  const seat = layout.seats.get(input.data?.disk?.name ?? '');
  if (!seat || stores.length === 0) return [];
  const widest = [texts.data.unsynced(999), `${texts.data.disk} · ${texts.data.file.aof}`];
  const width = Math.max(...widest.map((text) => measure(text, 'plain', type.mono)));
  const height = 3 * type.line + 8;
  const obstacles = obstaclesAround([seat], layout.geometry, layout);
  const around = { ...obstacles, disc: { ...obstacles.disc, r: layout.geometry.ring + 6 } };
  const search = { taken, around, reach: 4 * seat.r + width };
  const row = findFreeBoxNear(seat, { width: 2 * width + BAR_GAP_PX, height }, search);
  const bounds = row ?? findFreeBoxNear(seat, { width, height: 2 * height + BAR_GAP_PX / 2 }, search);
  if (!bounds) return inTopLeftCorner(stores, { width, height }, input.data?.disk?.file === 'aof', context);
  return stores.map((store, index) => {
    const left = bounds.left + (row ? index * (width + BAR_GAP_PX) : 0);
    const top = bounds.top + (row ? 0 : index * (height + BAR_GAP_PX / 2));
    return { ...store, box: { left, top, right: left + width, bottom: top + height } };
  });
}

/** The minimum width of a bar, in px. The text for a thousand keys still fits. */
const MIN_BAR_WIDTH_PX = 90;
/** The left margin in px, which is the same as the page's. */
const LEFT_MARGIN_PX = 16;

/**
 * Stacks the bars in the top left corner, ending before the ring and the server. With an append-only file the
 * memory has no third line, so the disk moves up.
 */
function inTopLeftCorner(
  stores: readonly StorageSummary[],
  { width, height }: { readonly width: number; readonly height: number },
  hasAof: boolean,
  { layout: { geometry }, type }: RingContext,
): StoreShape[] {
  const left = LEFT_MARGIN_PX;
  const firstHeight = hasAof ? height - type.line : height;
  const tops = [4, 4 + firstHeight + BAR_GAP_PX / 2];
  const barEnd = (tops[1] ?? 0) + height - type.line;
  const halfChord = Math.sqrt(Math.max(0, geometry.ring ** 2 - Math.max(0, geometry.y - barEnd) ** 2));
  const right = Math.min(
    left + width,
    Math.max(left + MIN_BAR_WIDTH_PX, geometry.x - Math.max(halfChord, geometry.masterRadius) - BAR_GAP_PX),
  );
  return stores.map((store, index) => {
    const top = tops[index] ?? 0;
    return { ...store, box: { left, top, right, bottom: top + (index === 0 ? firstHeight : height) } };
  });
}
