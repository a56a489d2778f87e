// Draws the labels beside nodes, and the replication arrows, as SVG.
import { select } from 'd3';
import { redrawChanged, setAttributes, setAttribute, setTextContent } from './drawHelpers.ts';
import type { DrawOptions, Layer } from './drawHelpers.ts';
import { SCISSORS_PATH } from './drawCuts.ts';
import { fileIconPath, pathThrough } from '../diagram/geometry.ts';
import { hueClass } from '../diagram/hues.ts';
import type { KeyName, LabelLine, LinkShape, NodeShape, Scene } from '../diagram/shapes.ts';
import { wholeKeyText } from '../../story/commands/text.ts';

export function drawLabels(layer: Layer, { nodes }: Scene, { type }: DrawOptions): void {
  const groups = layer
    .selectAll<SVGGElement, NodeShape>('g.hs-label')
    .data(
      nodes.filter(({ label }) => label !== null),
      ({ name }) => name,
    )
    .join((enter) => enter.append('g').attr('class', 'hs-label'))
    .attr('data-label', ({ name }) => name)
    .attr('data-recedes', ({ recedes }) => recedes || null)
    .attr('data-dimmed', ({ isDimmed }) => isDimmed ?? null);
  redrawChanged(
    groups,
    ({ label }) => `${type.title} ${JSON.stringify(label)}`,
    (group, { name, label }) => {
      if (!label) return;
      const { x, y, anchor, lines } = label;
      group
        .selectAll<SVGTextElement, LabelLine>('text')
        .data(lines)
        .join('text')
        .each(function place(line, index) {
          const isStrong = (index === 0 && !line.isPlain) || line.isStrong;
          if (line.keys) writeKeys(this, line.keys, name);
          else writeLine(this, line, type.facts);
          const pile = line.pile ? ` hs-pile hs-pile-${line.pile}` : '';
          setAttribute(this, 'class', `hs-tone-${line.tone}${isStrong ? ' hs-strong' : ''}${pile}`);
          setAttribute(this, 'data-caption-of', line.pile ? name : null);
          setAttribute(this, 'text-anchor', anchor);
          setAttribute(this, 'font-size', `${isStrong ? type.title : type.facts}`);
          setAttribute(this, 'x', x.toFixed(1));
          setAttribute(this, 'y', (y + (index - (lines.length - 1) / 2) * type.line).toFixed(1));
        });
    },
  );
}

function writeKeys(element: Element, keys: readonly KeyName[], server: string): void {
  const line = select(element).text('');
  keys.forEach(({ text, key, isLost }, index) => {
    if (index > 0) line.append('tspan').text(', ');
    const span = line
      .append('tspan')
      .attr('class', isLost ? 'hs-lost-name' : null)
      .text(text);
    if (key === null) return;
    if (isLost) span.attr('data-lost', wholeKeyText(key));
    else span.attr('data-key', wholeKeyText(key)).attr('data-on', server);
  });
}

function writeLine(element: Element, line: LabelLine, asideSize: number): void {
  if (!line.aside) return setTextContent(element, line.text);
  const { text, aside } = line;
  const parts = text.startsWith(aside)
    ? [aside, text.slice(aside.length)]
    : [text.slice(0, -aside.length), aside];
  element.textContent = '';
  for (const part of parts) {
    const span = select(element).append('tspan').text(part);
    if (part === aside) span.attr('class', 'hs-aside').attr('font-size', asideSize);
  }
}

export function drawLinks(layer: Layer, { links, thread, nodes }: Scene): void {
  const dimmed = new Set(nodes.flatMap(({ name, isDimmed }) => (isDimmed ? name : [])));
  layer
    .selectAll<SVGPathElement, string>('path.hs-thread')
    .data(thread ? [pathThrough(thread)] : [])
    .join((enter) => enter.insert('path', ':first-child').attr('class', 'hs-thread'))
    .attr('d', (d) => d);
  const groups = layer
    .selectAll<SVGGElement, LinkShape>('g.hs-link')
    .data(links, ({ key }) => key)
    .join((enter) => {
      const group = enter.append('g').attr('role', 'button').attr('tabindex', -1);
      for (const part of ['near', 'shaft', 'copied', 'head', 'sign'])
        group.append('path').attr('class', `hs-${part}`);
      return group;
    })
    .attr('data-ends', ({ master, key }) => `${master} ${key}`)
    .attr('data-recedes', ({ recedes }) => recedes || null)
    .attr('data-dimmed', ({ key }) => dimmed.has(key) || null);
  redrawChanged(
    groups,
    (link) => JSON.stringify(link),
    (group, { name, shard, state, isCut, hasIcon, spoken, selected, path, shaft, copied, head, middle }) => {
      group
        .attr('class', `hs-link ${hueClass(shard)}`)
        .attr('data-link', name)
        .attr('data-state', state)
        .attr('aria-label', spoken)
        .attr('aria-pressed', `${selected}`);
      group.select('.hs-near').attr('d', pathThrough(path.points));
      group.select('.hs-shaft').attr('d', shaft);
      group.select('.hs-copied').attr('d', copied);
      group.select('.hs-head').attr('d', head);
      group
        .select('.hs-sign')
        .attr('d', isCut ? SCISSORS_PATH : hasIcon ? (linkIcons[state] ?? null) : null)
        .attr(
          'transform',
          `translate(${middle.x.toFixed(1)},${middle.y.toFixed(1)}) rotate(${isCut ? 0 : middle.turn.toFixed(0)})`,
        );
    },
  );
  drawRdbIcons(layer, links);
}

function drawRdbIcons(layer: Layer, links: readonly LinkShape[]): void {
  layer
    .selectAll<SVGGElement, unknown>('g.hs-rdb')
    .data(links.flatMap(({ file, shard }) => (file ? { ...file, shard } : [])))
    .join((enter) => {
      const group = enter.append('g').attr('aria-hidden', true);
      group.append('path');
      group.append('text').attr('class', 'hs-mono').text('RDB');
      return group;
    })
    .each(function place({ x, y, size, shard }) {
      const box = {
        left: x - size * 1.3,
        right: x + size * 1.3,
        top: y - size * 0.75,
        bottom: y + size * 0.7,
      };
      setAttributes(this, { class: `hs-rdb ${hueClass(shard)}` });
      setAttributes(this.querySelector('path'), { d: fileIconPath(box, size * 0.45) });
      setAttributes(this.querySelector('text'), { x, y, 'font-size': size });
    });
}

/**
 * The icon in the gap of a replication arrow: a clock for a replica that is behind, a bar for a broken link.
 */
const linkIcons: Partial<Record<LinkShape['state'], string>> = {
  behind: 'M-6.5,0A6.5,6.5 0 1 1 6.5,0A6.5,6.5 0 1 1 -6.5,0M0,-3.6V0H2.8',
  parted: 'M2.5,-7L-2.5,7',
};
