// Draws the bars of keys, the mark of a hot key, piles of writes, and memory beside disk as SVG.
// Boundary: draws shapes as they come.
import { rounded } from '../diagram/geometry';
import { mend, write } from '../draw/brush';
import type { Brush, Layer } from '../draw/brush';
import type { HistogramShape, HotShape, PileShape, StoreShape } from './dataShapes';
import { MOST_SHEETS, SHEETS_WIDTH } from './piles';
import type { RingScene } from './shapes';

export function drawHistogram(layer: Layer, { data }: RingScene): void {
  const paths = layer
    .selectAll<SVGPathElement, HistogramShape>('path.hs-keys')
    .data(data ? [data.histogram] : [])
    .join((enter) => enter.append('path').attr('class', 'hs-keys'));
  mend(
    paths,
    ({ path }) => path,
    (bars, { path, width }) => void bars.attr('d', path).attr('stroke-width', rounded(width)),
  );
}

export function drawData(layer: Layer, { data }: RingScene, brush: Brush): void {
  drawHot(layer, data?.hot ?? null, brush);
  drawPiles(layer, data?.piles ?? [], brush);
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

/** From the ground up. A lost pile is the outline of the same sheets. */
function sheetsPath(sheets: number, size: number): string {
  const step = (size * 1.7) / MOST_SHEETS;
  const [width, height] = [rounded(size), rounded(step * 0.6)];
  return Array.from(
    { length: sheets },
    (_, sheet) => `M${sheet % 2},${rounded((sheets / 2 - sheet - 0.8) * step)}h${width}v${height}h${-width}Z`,
  ).join('');
}

function drawPiles(layer: Layer, piles: readonly PileShape[], { type }: Brush): void {
  const groups = layer
    .selectAll<SVGGElement, PileShape>('g.hs-pile')
    .data(piles, ({ kind, name }) => `${kind} ${name}`)
    .join((enter) => {
      const group = enter.append('g').attr('class', ({ kind }) => `hs-pile hs-pile-${kind}`);
      group.append('path');
      return group;
    });
  mend(
    groups,
    (pile) => `${type.facts} ${JSON.stringify(pile)}`,
    (group, { box, sheets, lines }) => {
      group
        .attr('transform', `translate(${rounded(box.left)},${rounded((box.top + box.bottom) / 2)})`)
        .attr('font-size', type.facts);
      group.select('path').attr('d', sheetsPath(sheets, type.facts));
      group
        .selectAll<SVGTextElement, string>('text')
        .data(lines)
        .join('text')
        .attr('class', 'hs-strong')
        .attr('x', rounded(type.facts * SHEETS_WIDTH))
        .attr('y', (_, line) => rounded((line - (lines.length - 1) / 2) * type.line * 0.9))
        .each((line, index, texts) => write(texts[index] ?? null, line));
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
      const [width, height] = [box.right - box.left, type.line + 8];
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
