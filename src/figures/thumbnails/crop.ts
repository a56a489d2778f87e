// Chooses the part of a scene that a thumbnail shows: its subject, as large as it fits. Pure.
import { boxAround, centreOf, clamp, padBox, unionBox } from '../../scene/diagram/geometry.ts';
import type { Box } from '../../scene/diagram/geometry.ts';
import { ballotBoxes } from '../../scene/diagram/nodes.ts';
import type { Scene } from '../../scene/diagram/shapes.ts';
import type { FlowScene } from '../../scene/flow/shapes.ts';

export const SIZE = { width: 560, height: 340 } as const;
const MARGIN_PX = 14;
const MAX_ZOOM = 2;
/** A crop that enlarges the subject by less than this factor would only cut off edges. */
const MIN_GAIN = 1.15;
/** How far a crown or a halo reaches beyond its node, in radii. */
const CROWN_RADII = 0.7;

/** Returns the box around these nodes, with their cards and tiles, or null if the scene has none of them. */
export function boundsOfNodes(
  names: readonly string[],
  scene: Scene & Partial<Pick<FlowScene, 'strips'>>,
): Box | null {
  const { nodes, cards = [], strips = [] } = scene;
  const boxes = names.flatMap((name) => [
    ...nodes
      .filter((node) => node.name === name)
      .flatMap((node) => [padBox(boxAround(node), CROWN_RADII * node.r), ...ballotBoxes(node)]),
    ...cards.filter((card) => card.name === name).map(({ box }) => box),
    ...strips
      .flatMap(({ server, tiles }) => (server === name ? tiles : []))
      .map(({ x, y, width, height }) => ({ left: x, top: y, right: x + width, bottom: y + height })),
  ]);
  return boxes.length > 0 ? boxes.reduce(unionBox) : null;
}

/**
 * Returns the transform that enlarges the subject to fill the picture. It is centred, unless that would leave one
 * side empty while the drawing is cut off at the other.
 */
export function cropTo(subject: Box, drawing: Box): { x: number; y: number; zoom: number } {
  const width = SIZE.width - 2 * MARGIN_PX;
  const height = SIZE.height - 2 * MARGIN_PX;
  const zoomFor = ({ left, right, top, bottom }: Box): number =>
    Math.floor(100 * Math.min(MAX_ZOOM, width / (right - left), height / (bottom - top))) / 100;
  const zoom = zoomFor(zoomFor(subject) < MIN_GAIN * zoomFor(drawing) ? drawing : subject);
  const middle = (wanted: number, from: number, to: number, length: number): number =>
    zoom * (to - from) <= length
      ? (zoom * (from + to)) / 2
      : clamp(zoom * from + length / 2, zoom * wanted, zoom * to - length / 2);
  const { x, y } = centreOf(subject);
  return {
    x: Math.round(SIZE.width / 2 - middle(x, drawing.left, drawing.right, width)),
    y: Math.round(SIZE.height / 2 - middle(y, drawing.top, drawing.bottom, height)),
    zoom,
  };
}
