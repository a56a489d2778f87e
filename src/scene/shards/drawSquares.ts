// Draws the small squares that represent a server's data as SVG. Each row of squares is one dashed line,
// which keeps the SVG small. New squares fly in from their source server.
import { pathThrough, pointBetween, roundToTenth } from '../diagram/geometry.ts';
import type { Point } from '../diagram/geometry.ts';
import { hueClass } from '../diagram/hues.ts';
import {
  translateTo,
  MOVE_DURATION_MS,
  setAttributes,
  setAttribute,
  animateAttributes,
} from '../draw/drawHelpers.ts';
import type { DrawOptions, Layer } from '../draw/drawHelpers.ts';
import { tween } from '../draw/tween.ts';
import { SQUARE_SIDE_SHARE } from './cardSize.ts';
import type { ShardsScene, SquaresShape } from './shapes.ts';

/** Returns the distance between squares as it is drawn, so that rounding errors do not add up along a row. */
const stepOf = (pitch: number): number => Math.floor(10 * pitch) / 10;

/**
 * Returns the SVG attributes that draw the squares from index `first` on, each smaller by `inset` px on all
 * sides.
 */
function attributesOf({ base, count, columns, pitch, shard }: SquaresShape, first = 0, inset = 0) {
  const step = stepOf(pitch);
  const side = roundToTenth(pitch * SQUARE_SIDE_SHARE - 2 * inset);
  const gap = roundToTenth(step - side);
  const margin = (columns * (pitch - step) + gap) / 2;
  let d = '';
  for (let at = base + first; at < base + count;) {
    const column = at % columns;
    const length = Math.min(base + count - at, columns - column);
    const y = -(Math.floor(at / columns) + 0.5) * pitch;
    d += `M${roundToTenth(margin + column * step)},${roundToTenth(y)}h${roundToTenth(length * step - gap)}`;
    at += length;
  }
  return {
    class: `hs-squares ${hueClass(shard)}`,
    d,
    'stroke-width': side,
    'stroke-dasharray': `${side} ${gap}`,
  };
}

/** Returns the outline of the cells that the server's overhead takes. */
function basePath({ base, columns, pitch }: SquaresShape): string {
  const [rows, rest] = [Math.floor(base / columns), base % columns];
  const corners = [
    [0, 0],
    [columns, 0],
    [columns, rows],
    [rest, rows],
    [rest, rows + 1],
    [0, rows + 1],
  ] as const;
  return `${pathThrough(corners.map(([column, row]) => ({ x: column * pitch, y: -row * pitch })))}Z`;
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

/** Draws one path of this class for each shape. It follows its card when that moves. */
function drawPart(
  layer: Layer,
  name: string,
  squares: readonly SquaresShape[],
  attributesFor: (shape: SquaresShape) => Readonly<Record<string, string | number>>,
  brush: DrawOptions,
): void {
  layer
    .selectAll<SVGPathElement, SquaresShape>(`path.${name}`)
    .data(squares, ({ server }) => server)
    .join('path')
    .each(function place(shape) {
      const attributes = attributesFor(shape);
      setAttributes(this, { ...attributes, class: `${attributes['class'] ?? ''} ${name}`.trim() });
    })
    .call(animateAttributes, brush, (shape: SquaresShape) => ({ transform: translateTo(shape) }));
}

/** Draws the base, and the outlines and hollow squares. Those are squares with a smaller, blank one on top. */
function drawOtherCells(layer: Layer, squares: readonly SquaresShape[], brush: DrawOptions): void {
  const withOutlines = (shape: SquaresShape): SquaresShape => ({
    ...shape,
    count: shape.count + shape.outlines,
  });
  const based = squares.filter(({ base }) => base > 0);
  const outlined = squares.filter(({ outlines }) => outlines > 0);
  const holed = squares.filter(({ hollow, outlines }) => hollow + outlines > 0);
  drawPart(layer, 'hs-base', based, (shape) => ({ d: basePath(shape) }), brush);
  drawPart(layer, 'hs-outlines', outlined, (shape) => attributesOf(withOutlines(shape), shape.count), brush);
  drawPart(
    layer,
    'hs-holes',
    holed,
    (shape) => attributesOf(withOutlines(shape), shape.count - shape.hollow, Math.min(1.2, shape.pitch / 6)),
    brush,
  );
}

/**
 * Shows that the scale has changed: the old squares shrink into the room that their keys now take, and fade.
 */
function shrinkOldSquares(layer: Layer, before: SquaresShape, now: SquaresShape): void {
  const path = layer.append('path').node();
  if (!path) return;
  setAttributes(path, { ...attributesOf(before), transform: translateTo(now) });
  const lastSize = Math.sqrt(before.unit / now.unit);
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
      const { server, count, unit, source } = shape;
      const attributes = attributesOf(shape);
      setAttributes(this, {
        ...attributes,
        class: `${attributes.class} hs-stored`,
        'data-squares': count,
        'data-on': server,
      });
      const before = lastDrawnSquares.get(this);
      lastDrawnSquares.set(this, shape);
      const previousCount = before ? Math.ceil((before.count * before.unit) / unit) : count;
      const from = squares.find((other) => other.server === source);
      if (from && !brush.still && previousCount < count)
        flySquares(layer, shape, previousCount, { from, to: shape });
      if (before && before.unit < unit && !brush.still) shrinkOldSquares(layer, before, shape);
      if (before?.hollow === 0 && shape.hollow > 0 && !brush.still)
        scatterMovedSquares(layer, shape, squares);
    })
    .call(animateAttributes, brush, (shape: SquaresShape) => ({ transform: translateTo(shape) }));
  drawOtherCells(layer, squares, brush);
}
