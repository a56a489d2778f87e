// The picture of one design, or of two side by side, with the scorecards and what they assume.
// Boundary: the same input gives the same SVG. The caller has replaced private names, and makes a PNG of it.
import { versionNames } from '../../engine/versions/index.ts';
import { sideLetters } from '../../export/comparison/sides.ts';
import { addBox, addText } from '../../figures/comparison/sheet.ts';
import type { Place } from '../../figures/comparison/sheet.ts';
import type { Figure } from '../../figures/picture/index.ts';
import type { Catalogue } from '../../i18n/index.ts';
import { takeAlongTextsOf } from '../../i18n/lazy/takeAlong.ts';
import { VirtualSvgElement } from '../../scene/draw/virtualSvg.ts';
import { stagePrinter } from '../../scene/stage/still.ts';
import { faults } from '../faults.ts';
import { failingBeforeFault } from '../scorecard.ts';
import { diskOf } from '../settings.ts';
import { designTextsOf, explanationOf, headlineOf, summaryOf } from '../texts/index.ts';
import { drawBoxes, drawLegend, drawRowHead } from './rows.ts';
import type { ScoredDesign } from './rows.ts';
import { clientLineOf, settingLinesOf } from './settingLines.ts';
import { drawZoneFrames, drawZones } from './zones.ts';

export interface PictureOptions {
  readonly words: Catalogue;
  readonly theme: 'light' | 'dark';
}

const MARGIN = 32;
const WIDTH_OF_ONE = 780;
const WIDTH_OF_TWO = 1320;

const distinct = <T>(values: readonly T[]): readonly T[] => [...new Set(values)];

const writeLines = (
  sheet: VirtualSvgElement,
  lines: readonly string[],
  place: Place,
  colour: string,
): number => lines.reduce((y, line) => addText(sheet, line, { ...place, y }, { size: 15, colour }), place.y);

/** Draws the designs band by band, so that their rows are aligned. Returns the y below them. */
function drawSides(
  sheet: VirtualSvgElement,
  sides: readonly ScoredDesign[],
  width: number,
  words: Catalogue,
): number {
  const texts = designTextsOf(words);
  const step = width / sides.length;
  let y = 0;
  function band(gap: number, draw: (side: ScoredDesign, place: Place, index: number) => number): void {
    const top = y + gap;
    y = Math.max(
      ...sides.map((side, index) =>
        draw(side, { x: index * step + MARGIN, y: top, width: step - 2 * MARGIN }, index),
      ),
    );
  }
  band(22, ({ design }, place, index) => {
    const name = sides.length > 1 ? `${texts.page.design(sideLetters[index] ?? '')} · ` : '';
    return addText(sheet, name + summaryOf(design, texts), place, { size: 16, colour: 'quiet' });
  });
  band(4, ({ boxes }, place) =>
    addText(sheet, headlineOf(boxes, texts), place, { size: 26, isStrong: true }),
  );
  band(2, ({ design, boxes }, place) =>
    writeLines(sheet, [explanationOf(design, boxes, texts)].filter(Boolean), place, 'quiet'),
  );
  band(8, ({ design }, place) => writeLines(sheet, settingLinesOf(design, words), place, 'ink'));
  const zonesTop = y + 14;
  band(14, ({ design }, place) => drawZones(sheet, design, place, texts));
  band(0, ({ design }, place) => {
    drawZoneFrames(sheet, design, { ...place, y: zonesTop }, place.y);
    return place.y;
  });
  const hasRows = ({ boxes }: ScoredDesign): boolean => !failingBeforeFault(boxes);
  for (const fault of faults) {
    if (!sides.some((side) => hasRows(side) && side.boxes.some((box) => box.fault === fault))) continue;
    band(16, (side, place) => (hasRows(side) ? drawRowHead(sheet, side, fault, place, texts) : place.y));
    band(0, (side, place) => (hasRows(side) ? drawBoxes(sheet, side, fault, place, texts) : place.y));
  }
  if (sides.length > 1) addBox(sheet, { x: step, y: 24, width: 1 }, y - 24, 'hairline');
  return y;
}

function assumptionsOf(sides: readonly ScoredDesign[], words: Catalogue): readonly string[] {
  const { scorecard, picture, page } = designTextsOf(words);
  const designs = sides.map(({ design }) => design);
  /** States once what holds for all designs that have it, and otherwise names each. */
  function ofEach(lines: readonly string[]): readonly string[] {
    const different = distinct(lines.filter(Boolean));
    return different.length > 1
      ? lines.map((line, index) => `${page.design(sideLetters[index] ?? '')}: ${line}`)
      : different;
  }
  const lists = designs.map(({ config }) =>
    config.deployment === 'cluster' ? scorecard.orderLists[config['order-lists']] : '',
  );
  const versions = designs.map(({ config, pieces }) =>
    versionNames(pieces.map(({ details }) => ({ version: details.version ?? config.version }))),
  );
  const splitsSentinels = sides.some(
    ({ design, boxes }) =>
      design.config.deployment === 'sentinel' && boxes.some(({ fault }) => fault === 'split'),
  );
  const seeds = distinct(designs.map(({ seed }) => seed)).join(', ');
  return [
    `${scorecard.eachBox} ${picture.reading}`,
    ...(splitsSentinels ? [picture.sentinelsInSplit] : []),
    ...(designs.some((design) => diskOf(design) !== 'log') ? [scorecard.beginsEmpty] : []),
    ...ofEach(lists),
    ...ofEach(designs.map((design) => clientLineOf(design, words))),
    scorecard.notTested.text,
    `${takeAlongTextsOf(words).source(distinct(versions).join(', '))} · ${picture.seed(seeds)}`,
  ];
}

export function designPicture(sides: readonly ScoredDesign[], { words, theme }: PictureOptions): Figure {
  const texts = designTextsOf(words);
  const sheet = new VirtualSvgElement('g');
  const width = sides.length > 1 ? WIDTH_OF_TWO : WIDTH_OF_ONE;
  const across = (y: number): Place => ({ x: MARGIN, y, width: width - 2 * MARGIN });
  const belowLegend = drawLegend(sheet, across(drawSides(sheet, sides, width, words) + 22), texts);
  const height = Math.ceil(writeLines(sheet, assumptionsOf(sides, words), across(belowLegend), 'quiet') + 22);

  const title = sides.map(({ design }) => summaryOf(design, texts)).join(' / ');
  const alt = sides
    .map(({ design, boxes }) => `${summaryOf(design, texts)}: ${headlineOf(boxes, texts)}.`)
    .join(' ');
  const printer = stagePrinter(theme);
  const body = printer.children(sheet).join('');
  const svg = printer.file({ width, height, title, description: alt, language: words.language, body });
  return { width, height, svg, title, alt, hash: null };
}
