// Animates the slot bar bending into the ring, when a tour goes from Shards to the ring.
// Boundary: scene/plain/bend.ts has the shapes.
import { select } from 'd3';
import { hueClass } from '../../scene/diagram/hues';
import type { Layout } from '../../scene/diagram/layout';
import { segmentShapes } from '../../scene/diagram/segments';
import type { StageInput } from '../../scene/diagram/stage';
import { pathThrough } from '../../scene/diagram/geometry';
import { tween } from '../../scene/draw/tween';
import { bentPiece } from '../../scene/plain/bend';

const TEMPO = { duration: 1400 };

/**
 * Returns a listener to call with each new layout of the stage in `container`. It plays the animation when a
 * layout with a ring follows one with a bar.
 */
export function createBend(): (place: HTMLElement | null, layout: Layout, input: StageInput) => void {
  let latest: Layout | undefined;
  return (place, layout, input) => {
    const bar = latest?.bar;
    const { geometry } = layout;
    latest = layout;
    if (!bar || !geometry || input.settings.reducedMotion) return;
    const sheet = select(place).select('.hs-stage').insert('svg', ':first-child');
    const pieces = sheet
      .attr('class', 'tour-bend')
      .attr('aria-hidden', true)
      .selectAll('path')
      .data(segmentShapes(input, false))
      .join('path')
      .attr('class', ({ shard }) => hueClass(shard));
    // The ring may still change its size, when the tour's next world arrives.
    const draw = (share: number): void =>
      void pieces.attr(
        'd',
        (piece) => `${pathThrough(bentPiece(piece, bar, latest?.geometry ?? geometry, share))}Z`,
      );
    draw(0);
    for (const element of sheet) tween(element, 'bend', TEMPO, draw, () => element.remove());
  };
}
