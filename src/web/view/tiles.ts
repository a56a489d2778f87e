// Which tile of Flow a click or a key means. Boundary: finds elements that the drawing functions made.
import { select } from 'd3';
import type { PickedTile } from '../../scene/diagram/stage';
import type { StripShape, TileShape } from '../../scene/flow/shapes';

/** A click picks its tile, or lets it go. Enter on a strip picks its newest bundle, and then each older one. */
export function tileAt(target: Element, before: PickedTile | null): PickedTile | null {
  const row = target.closest('.hs-strip');
  const element = target.closest('.hs-tile');
  if (!row) return null;
  const { key: strip, tiles, box } = select<Element, StripShape>(row).datum();
  const at = tiles.findIndex(({ bundle }) => bundle === before?.key);
  const tile = element
    ? select<Element, TileShape>(element).datum()
    : tiles[(at < 0 ? tiles.length : at) - 1];
  if (!tile || tile.bundle === before?.key) return null;
  const { bundle: key, told, x, width } = tile;
  return { strip, key, told, box: { ...box, left: x, right: x + width } };
}
