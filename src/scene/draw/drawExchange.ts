// Draws a client's request as SVG: its rays (arrows), and the pills that hold replies. A
// new ray grows from its sender.
import { arrowAlong, pathLength, pointAt, subpathPoints } from '../diagram/paths.ts';
import { rayTones } from '../diagram/requestRays.ts';
import { pathThrough } from '../diagram/geometry.ts';
import type { Point } from '../diagram/geometry.ts';
import type { PillShape, RayShape, Scene } from '../diagram/shapes.ts';
import { RAY_GROW_MS } from '../diagram/featuredRequest.ts';
import { redrawChanged, setAttribute, setTextContent } from './drawHelpers.ts';
import type { DrawOptions, Layer } from './drawHelpers.ts';
import { easeOut, fadeIn, stopTween, tween } from './tween.ts';
import type { Layers } from './layers.ts';

/** Returns the path of the cross at the end of a request that has not arrived. */
function crossPath({ x, y }: Point, arm: number): string {
  const stroke = (side: number): string =>
    pathThrough([
      { x: x - arm, y: y - side * arm },
      { x: x + arm, y: y + side * arm },
    ]);
  return stroke(1) + stroke(-1);
}

/** Draws a ray up to the fraction `share` of its length, with the arrowhead or the cross at that end. */
function drawRayUpTo(
  group: SVGGElement,
  { path, kind, gap }: RayShape,
  share: number,
  headSize: number,
): void {
  const neck = Math.max(0, share - (headSize * 0.8) / pathLength(path));
  const parts = gap
    ? [
        [0, Math.min(neck, gap[0])],
        [gap[1], neck],
      ]
    : [[0, neck]];
  const shaft = parts
    .map(([from = 0, to = 0]) => (from < to ? pathThrough(subpathPoints(path, from, to)) : ''))
    .join('');
  setAttribute(group.querySelector('.hs-shaft'), 'd', shaft);
  // A redirect gets an outline, so that it stays visible where it crosses the slots.
  setAttribute(group.querySelector('.hs-casing'), 'd', kind === 'moved' || kind === 'ask' ? shaft : null);
  const head =
    kind === 'lost' ? crossPath(pointAt(path, neck), headSize * 0.5) : arrowAlong(path, headSize, share).head;
  setAttribute(group.querySelector('.hs-head'), 'd', share > 0.05 ? head : null);
}

/** The font size from which the arrows of requests are drawn with thicker lines. */
export const THICK_LINES_FROM_PX = 18;

const isDrawn = (element: SVGGElement) => element.dataset['drawn'] === 'yes';

export function drawRays(layers: Layers, { rays }: Pick<Scene, 'rays'>, brush: DrawOptions): void {
  const groups = layers.rays
    .selectAll<SVGGElement, RayShape>('g.hs-ray')
    .data(rays, ({ key }) => key)
    .join((enter) => {
      const group = enter.append('g');
      for (const part of ['casing', 'shaft', 'head']) group.append('path').attr('class', `hs-${part}`);
      return group;
    });
  // Only the newest ray can still be growing.
  const hasArrived = (ray: RayShape): boolean => ray !== rays.at(-1);
  redrawChanged(
    groups,
    (ray) => `${hasArrived(ray)} ${JSON.stringify(ray)}`,
    (group, ray) => {
      const element = group.node();
      if (!element) return;
      const wasDrawn = isDrawn(element);
      element.dataset['drawn'] = 'yes';
      group
        .attr('class', `hs-ray hs-ray-${ray.kind} hs-tone-${rayTones[ray.kind]}`)
        .attr('data-past', `${ray.past}`)
        .attr('data-large', brush.type.mono >= THICK_LINES_FROM_PX || null)
        .attr('data-server', ray.server)
        .attr('data-ends', `${ray.client} ${ray.server}`);
      stopTween(element, 'reach');
      if (brush.still || wasDrawn || hasArrived(ray)) return drawRayUpTo(element, ray, 1, brush.head);
      drawRayUpTo(element, ray, 0, brush.head);
      const timing = { duration: RAY_GROW_MS, ease: easeOut };
      tween(element, 'reach', timing, (share) => drawRayUpTo(element, ray, share, brush.head));
    },
  );
}

export function drawPills(layer: Layer, { pills }: Pick<Scene, 'pills'>, brush: DrawOptions): void {
  const groups = layer
    .selectAll<SVGGElement, PillShape>('g')
    .data(pills, ({ key }) => key)
    .join((enter) => {
      const group = enter.append('g');
      group.append('rect');
      group.append('text').attr('class', 'hs-mono');
      group.append('text').attr('class', 'hs-mono');
      return group;
    });
  redrawChanged(
    groups,
    (pill) => `${brush.type.mono} ${JSON.stringify(pill)}`,
    (group, pill) => {
      const element = group.node();
      if (!element) return;
      const wasDrawn = isDrawn(element);
      element.dataset['drawn'] = 'yes';
      writePill(element, pill, brush);
      stopTween(element, 'appear');
      group.attr('opacity', brush.still || wasDrawn ? 1 : 0);
      if (!brush.still && !wasDrawn) fadeIn(element, { delay: RAY_GROW_MS * 0.5, duration: 200 });
    },
  );
}

function writePill(
  element: SVGGElement,
  { tone, lines, x, y, width, height }: PillShape,
  { type }: DrawOptions,
): void {
  setAttribute(element, 'class', `hs-pill hs-tone-${tone}`);
  setAttribute(element, 'transform', `translate(${x.toFixed(1)},${y.toFixed(1)})`);
  const [rect, ...texts] = element.children;
  const box = { x: -width / 2, y: -height / 2, width, height, rx: Math.min(height / 2, type.mono * 1.05) };
  for (const [name, value] of Object.entries(box)) setAttribute(rect ?? null, name, value.toFixed(1));
  texts.forEach((text, index) => {
    setTextContent(text, lines[index] ?? '');
    setAttribute(text, 'font-size', `${type.mono}`);
    setAttribute(text, 'y', ((index - (lines.length - 1) / 2) * type.mono * 1.3).toFixed(1));
  });
}
