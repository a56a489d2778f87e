// Measures the box around printed SVG elements, without a browser. Pure.
// Boundary: knows the shapes that scene/draw prints. Strokes and the widths of texts are not measured.
import { centredBox, unionBox } from '../../scene/diagram/geometry.ts';
import type { Box, Point } from '../../scene/diagram/geometry.ts';

type Transform = (point: Point) => Point;

/** How far a line of text may reach above or below its position, px. */
const TEXT_REACH_PX = 14;
/** The number of points at which an arc is measured. */
const ARC_SAMPLES = 24;

const numbersIn = (text: string): number[] => (text.match(/-?\d*\.?\d+(?:e-?\d+)?/g) ?? []).map(Number);

function parseTransformStep(name: string, [first = 0, second]: readonly number[]): Transform {
  if (name === 'translate') return ({ x, y }) => ({ x: x + first, y: y + (second ?? 0) });
  if (name === 'scale') return ({ x, y }) => ({ x: x * first, y: y * (second ?? first) });
  const cos = Math.cos((first * Math.PI) / 180);
  const sin = Math.sin((first * Math.PI) / 180);
  return ({ x, y }) => ({ x: x * cos - y * sin, y: x * sin + y * cos });
}

/** Parses a `transform` attribute, and returns the function that applies it and then `outer`. */
const parseTransform = (text: string, outer: Transform): Transform =>
  [...text.matchAll(/(\w+)\(([^)]*)\)/g)].reduce<Transform>((then, [, name = '', values = '']) => {
    const step = parseTransformStep(name, numbersIn(values));
    return (point) => then(step(point));
  }, outer);

/**
 * Returns points along a circular arc. The third argument has the parameters of an SVG path's `A` command.
 */
function arcPoints(from: Point, to: Point, [radius = 0, , , isLarge, sweep]: readonly number[]): Point[] {
  const chord = Math.hypot(to.x - from.x, to.y - from.y);
  if (chord === 0) return [];
  const r = Math.max(radius, chord / 2);
  const offset = ((isLarge === sweep ? -1 : 1) * Math.sqrt(r ** 2 - (chord / 2) ** 2)) / chord;
  const x = (from.x + to.x) / 2 - offset * (to.y - from.y);
  const y = (from.y + to.y) / 2 + offset * (to.x - from.x);
  const shortTurn = 2 * Math.asin(chord / 2 / r);
  const turn = (isLarge ? 2 * Math.PI - shortTurn : shortTurn) * (sweep ? 1 : -1);
  const start = Math.atan2(from.y - y, from.x - x);
  return Array.from({ length: ARC_SAMPLES }, (_, i) => {
    const angle = start + (turn * i) / ARC_SAMPLES;
    return { x: x + r * Math.cos(angle), y: y + r * Math.sin(angle) };
  });
}

const valueCounts: Readonly<Record<string, number>> = { h: 1, v: 1, c: 6, s: 4, q: 4, a: 7 };

/** Returns points that enclose a path: the ends of its segments, their control points, and points on its arcs. */
function pathPoints(path: string): Point[] {
  const points: Point[] = [];
  let at: Point = { x: 0, y: 0 };
  let start = at;
  for (const [, letter = '', text = ''] of path.matchAll(/([a-df-z])([^a-df-z]*)/gi)) {
    const command = letter.toLowerCase();
    const numbers = numbersIn(text);
    if (command === 'z') at = start;
    while (numbers.length > 0) {
      const values = numbers.splice(0, valueCounts[command] ?? 2);
      const origin = letter === command ? at : { x: 0, y: 0 };
      const pointAt = (index: number): Point => ({
        x: command === 'v' ? at.x : origin.x + (values.at(index) ?? 0),
        y: command === 'h' ? at.y : origin.y + (values.at(index + 1) ?? 0),
      });
      const end = pointAt(command === 'h' ? -1 : -2);
      if (command === 'a') points.push(...arcPoints(at, end, values));
      else for (let index = 0; index < values.length - 2; index += 2) points.push(pointAt(index));
      points.push((at = end));
    }
    if (command === 'm') start = at;
  }
  return points;
}

function shapePoints(name: string, attribute: (name: string) => string, hasText: boolean): Point[] {
  const number = (key: string): number => Number(attribute(key));
  const corner = { x: number('x'), y: number('y') };
  switch (name) {
    case 'path':
      return pathPoints(attribute('d'));
    case 'polygon':
    case 'polyline':
      return pathPoints(`M${attribute('points')}`);
    case 'line':
      return [1, 2].map((end) => ({ x: number(`x${end}`), y: number(`y${end}`) }));
    case 'rect':
      return [corner, { x: corner.x + number('width'), y: corner.y + number('height') }];
    case 'circle':
      return [-number('r'), number('r')].map((r) => ({ x: number('cx') + r, y: number('cy') + r }));
    case 'text':
    case 'tspan':
      return hasText ? [-TEXT_REACH_PX, TEXT_REACH_PX].map((dy) => ({ ...corner, y: corner.y + dy })) : [];
    default:
      return [];
  }
}

/** Returns the box around everything that this markup draws, or null if it draws nothing. */
export function drawnBounds(markup: string): Box | null {
  const transforms: Transform[] = [];
  const boxes: Box[] = [];
  for (const [, tag = '', slash, name = '', text] of markup.matchAll(/(<(\/?)(\w+)[^>]*>)([^<]*)/g)) {
    if (slash) {
      transforms.pop();
      continue;
    }
    const attribute = (key: string): string => new RegExp(` ${key}="([^"]*)"`).exec(tag)?.[1] ?? '';
    const transform = parseTransform(attribute('transform'), transforms.at(-1) ?? ((point) => point));
    if (!tag.endsWith('/>')) transforms.push(transform);
    for (const point of shapePoints(name, attribute, text !== ''))
      boxes.push(centredBox(transform(point), 0, 0));
  }
  return boxes.length > 0 ? boxes.reduce(unionBox) : null;
}
