// Draws the hot key marker, and a single server's bars for memory and disk, as SVG.
// Boundary: only draws the given shapes.
import { rounded } from '../diagram/geometry';
import { mend, write } from '../draw/brush';
import type { Brush, Layer } from '../draw/brush';
import type { HotShape, StoreShape } from './dataShapes';
import type { RingScene } from './shapes';

export function drawData(layer: Layer, { data }: RingScene, brush: Brush): void {
  drawHot(layer, data?.hot ?? null, brush);
  drawStores(layer, data?.stores ?? [], brush);
}

function drawHot(layer: Layer, hot: HotShape | null, { type }: Brush): void {
  const groups = layer
    .selectAll<SVGGElement, HotShape>('g.hs-hot')
    .data(hot ? [hot] : [])
    .join((enter) => {
      const group = enter.append('g').attr('class', 'hs-hot');
      group.append('path');
      group.append('text').attr('class', 'hs-strong').attr('text-anchor', 'middle');
      return group;
    });
  mend(
    groups,
    (shape) => `${type.mono} ${JSON.stringify(shape)}`,
    (group, { path, text, x, y }) => {
      group.select('path').attr('d', path);
      group
        .select('text')
        .attr('x', rounded(x))
        .attr('y', rounded(y))
        .attr('font-size', type.mono)
        .text(text);
    },
  );
}

function drawStores(layer: Layer, stores: readonly StoreShape[], { type }: Brush): void {
  const groups = layer
    .selectAll<SVGGElement, StoreShape>('g.hs-store')
    .data(stores, ({ kind }) => kind)
    .join((enter) => {
      const group = enter.append('g').attr('class', ({ kind }) => `hs-store hs-store-${kind} hs-hue-0`);
      for (const part of ['room', 'filled'])
        group.append('rect').attr('class', `hs-store-${part}`).attr('rx', 5);
      for (const part of ['title', 'keys', 'pending']) group.append('text').attr('class', `hs-store-${part}`);
      return group;
    });
  mend(
    groups,
    (store) => `${type.facts} ${JSON.stringify(store)}`,
    (group, { box, filled, title, keys, pending }) => {
      const width = box.right - box.left;
      const height = type.line + 8;
      group
        .attr('transform', `translate(${rounded(box.left)},${rounded(box.top)})`)
        .attr('font-size', type.mono);
      for (const [part, share] of [
        ['room', 1],
        ['filled', filled],
      ] as const)
        group
          .select(`.hs-store-${part}`)
          .attr('y', type.line)
          .attr('width', rounded(width * share))
          .attr('height', height);
      const lineAt = (part: string, y: number) =>
        group.select<SVGTextElement>(`.hs-store-${part}`).attr('y', rounded(y));
      write(lineAt('title', type.line * 0.4).node(), title);
      write(
        lineAt('keys', type.line + height / 2)
          .attr('x', 8)
          .attr('font-size', type.facts)
          .node(),
        keys,
      );
      write(lineAt('pending', type.line * 1.6 + height).node(), pending);
    },
  );
}
