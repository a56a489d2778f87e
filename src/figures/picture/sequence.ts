// The sequence diagram as a figure: SVG by the page's own drawing, and the same rows as Mermaid text.
import { select } from 'd3';
import type { Instant } from '../../engine/index.ts';
import { clock } from '../../i18n/index.ts';
import { sequenceTextsOf } from '../../i18n/lazy/sequence.ts';
import { estimateTextWidth } from '../../scene/diagram/fontSizes.ts';
import { createSvgPrinter } from '../../scene/draw/svgPrinter.ts';
import { VirtualSvgElement } from '../../scene/draw/virtualSvg.ts';
import { drawSequenceHeads, drawSequenceRows, shardEntriesOf } from '../../scene/sequence/drawSequence.ts';
import { layOutSequence } from '../../scene/sequence/layout.ts';
import css from '../../scene/sequence/sequence.css?raw';
import { buildSequence, traceRequestFor } from '../../scene/sequence/sequence.ts';
import { storyOf } from '../../story/chapters/index.ts';
import type { Figure, FigureOptions, FigureRun } from './figure.ts';
import { authored, footHeight, surroundOf, headHeight, paragraphOf, widthOf } from './surround.ts';
import { mermaidOf } from './mermaid.ts';
import { saidAt, versionsAt } from './moment.ts';
import { watch } from './watch.ts';
import type { Work } from './work.ts';

const FONT_SIZE = 13;
/** The height into which rows are fitted before the figure grows, px. */
const USUAL_HEIGHT = 620;
/** Makes the labels' outlines white in a transparent light figure, since its PNG and most pages are white. */
const CLEAR_CSS = ':root { --hs-paper: light-dark(#ffffff, #0f1318); }';

const layerIn = (sheet: VirtualSvgElement) => select(sheet as unknown as SVGGElement).append('g');

export function* stillSequence(run: FigureRun, options: FigureOptions): Work<Figure> {
  const { words, theme = 'light', follow: key = null } = options;
  const moment = yield* watch(run, key).momentAt(options.at ?? run.at);
  const { at, facts, nodes, hash } = moment;
  const said = authored(saidAt(moment, words), at, options);
  const width = widthOf(options);
  const chapters = storyOf({ ...facts, nodes }, facts.stillLost);
  const triple = { config: run.config, seed: run.seed, timeline: run.timeline, end: at as Instant };
  const { trace } = yield {
    messages: [{ type: 'trace', wanted: { triple, key, ...traceRequestFor(chapters) } }],
    elapsed: 0,
  };
  if (!trace) throw new Error('the run has sent no trace');
  const sequence = buildSequence(trace, chapters, words, options);
  const layout = layOutSequence(
    sequence,
    { width, height: USUAL_HEIGHT, fontSize: FONT_SIZE, measure: estimateTextWidth },
    words,
  );
  const sheet = new VirtualSvgElement('g');
  const head = headHeight(said, options) + 8;
  const shards = new Map(shardEntriesOf(nodes));
  const whole = layerIn(sheet).attr('transform', `translate(0,${head}) scale(${width / layout.width})`);
  drawSequenceHeads(whole.append('g'), layout, shards);
  drawSequenceRows(whole.append('g').attr('transform', `translate(0,${layout.headHeight})`), layout, shards);
  const size = {
    width,
    height: head + Math.ceil((layout.height * width) / layout.width) + footHeight(options),
  };
  const isClear = options.bare === true && !options.keepsBackground;
  const printer = createSvgPrinter(isClear ? css + CLEAR_CSS : css, theme);
  const result = paragraphOf(said.headline, said.line);
  const svg = printer.file({
    ...size,
    isClear,
    language: words.language,
    title: said.headline,
    description: paragraphOf(
      `${clock(at)} ${said.headline}`,
      said.line,
      ...layout.rows.map(({ sentence }) => sentence),
    ),
    body: [
      ...printer.children(sheet),
      ...surroundOf(said, { at, height: size.height, versions: versionsAt(moment) }, printer, options),
    ].join(''),
  });
  const mermaid = mermaidOf(sequence, said, words);
  return {
    ...size,
    svg,
    mermaid,
    isEmpty: layout.rows.length === 0,
    hash,
    title: said.headline,
    alt: paragraphOf(sequenceTextsOf(words).name, result),
  };
}
