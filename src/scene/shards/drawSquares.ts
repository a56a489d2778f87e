// Draws the small squares that represent a server's keys as SVG. Each row of squares is one dashed line,
// which keeps the SVG small. New squares fly in from their source server.
import { pointBetween, roundToTenth } from '../diagram/geometry';
import type { Point } from '../diagram/geometry';
import { hueClass } from '../diagram/hues';
import {
  translateTo,
  MOVE_DURATION_MS,
  setAttributes,
  setAttribute,
  animateAttributes,
} from '../draw/drawHelpers';
import type { DrawOptions, Layer } from '../draw/drawHelpers';
import { tween } from '../draw/tween';
import type { ShardsScene, SquaresShape } from './shapes';

/** The side of a square, as a share of the distance between two squares. */
const SQUARE_SIDE_SHARE = 0.78;

/**
 * Returns the SVG attributes that draw the squares from index `first` on, each smaller by `inset` px on all
 * sides.
 */
function attributesOf({ count, columns, pitch, shard }: SquaresShape, first = 0, inset = 0) {
  const step = Math.floor(10 * pitch) / 10;
  const side = roundToTenth(pitch * SQUARE_SIDE_SHARE - 2 * inset);
  const gap = roundToTenth(step - side);
  let d = '';
  for (let at = first; at < count;) {
    const column = at % columns;
    const length = Math.min(count - at, columns - column);
    const y = (Math.floor(at / columns) + 0.5) * step;
    d += `M${roundToTenth(column * step + inset)},${roundToTenth(y)}h${roundToTenth(length * step - gap)}`;
    at += length;
  }
  return {
    class: `hs-squares ${hueClass(shard)}`,
    d,
    'stroke-width': side,
    'stroke-dasharray': `${side} ${gap}`,
  };
}

function flySquares(
  layer: Layer,
  shape: SquaresShape,
  first: number,
  { from, to }: Record<'from' | 'to', Point>,
): void {
  const path = layer.append('path').node();
  if (!path) return;
  setAttributes(path, { ...attributesOf(shape, first), transform: translateTo(from) });
  const place = (share: number): void =>
    setAttribute(path, 'transform', translateTo(pointBetween(from, to, share)));
  tween(path, 'arrive', { duration: 2 * MOVE_DURATION_MS }, place, () => path.remove());
}

/** Animates the keys that sharding by a modulo would move. They fly to all other servers in equal shares. */
function scatterMovedSquares(layer: Layer, from: SquaresShape, all: readonly SquaresShape[]): void {
  const others = all.filter((other) => other !== from);
  const edge = (at: number): number => from.count - Math.round((at * from.hollow) / others.length);
  others.forEach((to, at) => flySquares(layer, { ...from, count: edge(at) }, edge(at + 1), { from, to }));
}

function drawHollowSquares(layer: Layer, squares: readonly SquaresShape[]): void {
  layer
    .selectAll<SVGPathElement, SquaresShape>('path.hs-holes')
    .data(squares.filter(({ hollow }) => hollow > 0))
    .join('path')
    .each(function place(shape) {
      const holes = attributesOf(shape, shape.count - shape.hollow, 1.2);
      setAttributes(this, { ...holes, class: 'hs-squares hs-holes', transform: translateTo(shape) });
    });
}

/**
 * Shows that the scale has changed: the old squares shrink into the room that their keys now take, and fade.
 */
function shrinkOldSquares(layer: Layer, before: SquaresShape, now: SquaresShape): void {
  const path = layer.append('path').node();
  if (!path) return;
  setAttributes(path, { ...attributesOf(before), transform: translateTo(now) });
  const lastSize = Math.sqrt(before.keysEach / now.keysEach);
  const shrink = (share: number): void =>
    setAttributes(path, {
      transform: `${translateTo(now)} scale(${1 + (lastSize - 1) * share})`,
      opacity: 1 - share,
    });
  tween(path, 'shrink', { duration: 3 * MOVE_DURATION_MS }, shrink, () => path.remove());
}

const lastDrawnSquares = new WeakMap<Element, SquaresShape>();

export function drawSquares(layer: Layer, { squares }: ShardsScene, brush: DrawOptions): void {
  layer
    .selectAll<SVGPathElement, SquaresShape>('path.hs-stored')
    .data(squares, ({ server }) => server)
    .join('path')
    .each(function fill(shape) {
      const { server, count, keysEach, source } = shape;
      const attributes = attributesOf(shape);
      setAttributes(this, {
        ...attributes,
        class: `${attributes.class} hs-stored`,
        'data-squares': count,
        'data-on': server,
      });
      const before = lastDrawnSquares.get(this);
      lastDrawnSquares.set(this, shape);
      const previousCount = before ? Math.ceil((before.count * before.keysEach) / keysEach) : count;
      const from = squares.find((other) => other.server === source);
      if (from && !brush.still && previousCount < count)
        flySquares(layer, shape, previousCount, { from, to: shape });
      if (before && before.keysEach < keysEach && !brush.still) shrinkOldSquares(layer, before, shape);
      if (before?.hollow === 0 && shape.hollow > 0 && !brush.still)
        scatterMovedSquares(layer, shape, squares);
    })
    .call(animateAttributes, brush, (shape: SquaresShape) => ({ transform: translateTo(shape) }));
  drawHollowSquares(layer, squares);
}
