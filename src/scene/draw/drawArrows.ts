// Draws messages as labelled arrows in SVG. A new arrow grows from its sender.
import { centreOf } from '../diagram/geometry.ts';
import { arrowAlong } from '../diagram/paths.ts';
import type { Tone } from '../diagram/shapes.ts';
import type { ArrowKind } from '../diagram/input.ts';
import { arrowKey } from '../signs/messageArrows.ts';
import type { ArrowShape } from '../signs/messageArrows.ts';
import { redrawChanged, rectAttributes, setAttributes, setAttribute } from './drawHelpers.ts';
import type { DrawOptions, Layer } from './drawHelpers.ts';
import { easeOut, stopTween, tween } from './tween.ts';

const arrowStyles: Readonly<Record<ArrowKind, readonly [name: string, tone: Tone]>> = {
  noAnswer: ['no-answer', 'suspected'],
  report: ['report', 'failed'],
  voteRequest: ['vote-request', 'asking'],
  vote: ['vote', 'agreed'],
  promote: ['promote', 'asking'],
  promoted: ['promoted', 'agreed'],
  handover: ['handover', 'asking'],
  publish: ['publish', 'agreed'],
  update: ['update', 'ink'],
};

const growTiming = { duration: 450, ease: easeOut };
/** The fraction of its length that a growing arrow must have reached before its label appears. */
const LABEL_FROM_SHARE = 0.6;

function drawArrowUpTo(group: Element, { path }: ArrowShape, share: number, headSize: number): void {
  const { shaft, head } = arrowAlong(path, headSize, share);
  setAttribute(group.querySelector('.hs-casing'), 'd', shaft);
  setAttribute(group.querySelector('.hs-shaft'), 'd', shaft);
  setAttribute(group.querySelector('.hs-head'), 'd', head);
  for (const part of ['rect', 'text'])
    setAttribute(group.querySelector(part), 'opacity', share < LABEL_FROM_SHARE ? '0' : null);
}

export function drawArrows(
  layer: Layer,
  arrows: readonly ArrowShape[],
  { type, head, still }: DrawOptions,
): void {
  const em = type.facts;
  const groups = layer
    .selectAll<SVGGElement, ArrowShape>('g.hs-arrow')
    .data(arrows.toReversed(), arrowKey) // shared words lie above the lines of the later arrows
    .join('g');
  redrawChanged(
    groups,
    ({ path, words }) => JSON.stringify([em, path.points, words]),
    (group, arrow) => {
      const element = group.node();
      if (!element) return;
      const { kind, from, to, words, isBlocked } = arrow;
      const [name, tone] = arrowStyles[kind];
      const isNew = element.firstChild === null;
      group.text('');
      setAttributes(element, {
        class: `hs-arrow hs-tone-${isBlocked ? 'failed hs-blocked' : tone}`,
        'data-arrow': name,
        'data-from': from,
        'data-to': to,
        'data-ends': `${from} ${to}`,
      });
      setAttributes(group.append('path').node(), { class: 'hs-casing', 'stroke-width': em * 0.45 });
      setAttributes(group.append('path').node(), { class: 'hs-shaft', 'stroke-width': em * 0.18 });
      group.append('path').attr('class', 'hs-head');
      if (words) {
        setAttributes(group.append('rect').node(), rectAttributes(words.box, em));
        setAttributes(group.append('text').text(words.text).node(), {
          ...centreOf(words.box),
          'font-size': em,
        });
      }
      const draw = (share: number): void => drawArrowUpTo(element, arrow, share, Math.max(head, em * 0.75));
      stopTween(element, 'reach');
      if (still || !isNew) draw(1);
      else tween(element, 'reach', growTiming, draw);
    },
  );
}
