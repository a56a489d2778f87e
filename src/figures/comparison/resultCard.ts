// Draws the result of a comparison for its picture: the sentence, the strips, their numbers, and what it rests on.
import type { TakeAlongTexts } from '../../i18n/texts/panels/takeAlong.ts';
import type { Both, ComparisonResult } from '../../runs/comparison/result.ts';
import type { VirtualSvgElement } from '../../scene/draw/virtualSvg.ts';
import type { ResultText } from '../../story/compare/resultText.ts';
import { addBox, addElement, addText, textWidth } from './sheet.ts';
import type { Place } from './sheet.ts';
import { axisOf, drawStrip, drawSwatch, fatesOf } from '../../export/comparison/strip.ts';
import type { StripPath } from '../../export/comparison/strip.ts';

export interface DescribedResult {
  readonly result: ComparisonResult;
  readonly text: ResultText;
}

interface Card extends DescribedResult {
  readonly labels: Both<string>;
  readonly texts: TakeAlongTexts;
}

const PADDING = 32;
const GAP = 20;
const NAME_WIDTH = 230;
const NUMBERS_WIDTH = 290;
const STRIP_HEIGHT = 52;
const SWATCH = 16;
const plain = { size: 17 } as const;
const strong = { size: 17, isStrong: true } as const;
const quiet = { size: 15, colour: 'quiet' } as const;

function addPaths(sheet: VirtualSvgElement, paths: readonly StripPath[]): void {
  for (const { d, fill } of paths) addElement(sheet, 'path', { d, fill });
}

/** Draws the time axis and the legend below the strips, and returns the y below them. */
function drawLegend(
  sheet: VirtualSvgElement,
  { result, text: { legend }, texts }: Card,
  place: Place,
): number {
  if (!legend) return place.y;
  const style = { ...quiet, isCentred: true };
  const ends = axisOf(result).marks.map(({ x, seconds }) =>
    addText(
      sheet,
      texts.seconds(seconds),
      { x: place.x + x * place.width - 50, y: place.y, width: 100 },
      style,
    ),
  );
  const y = Math.max(place.y, ...ends) + 6;
  let { x } = place;
  function addLabel(label: string): number {
    const below = addText(sheet, label, { x, y, width: place.width }, quiet);
    x += textWidth(label, quiet) + GAP;
    return below;
  }
  const below = addLabel(legend.name);
  for (const fate of fatesOf(result)) {
    const box = { x, y: y + 2, width: SWATCH, height: SWATCH };
    if (fate === 'waiting') addBox(sheet, box, SWATCH, 'surface').setAttribute('stroke', 'var(--hs-quiet)');
    else addPaths(sheet, drawSwatch(fate, box));
    x += SWATCH + 6;
    addLabel(legend[fate]);
  }
  return below;
}

/** Draws a row for each side with its name, its strip and its numbers, and returns the y below them. */
function drawSides(sheet: VirtualSvgElement, card: Card, place: Place): number {
  const { result, text, labels } = card;
  const left = place.x + NAME_WIDTH + GAP;
  const right = place.x + place.width;
  const strip = { x: left, width: right - NUMBERS_WIDTH - GAP - left };
  const numbers = text.legend
    ? { x: right - NUMBERS_WIDTH, width: NUMBERS_WIDTH }
    : { x: left, width: right - left };
  let { y } = place;
  let belowStrip = y;
  for (const side of [0, 1] as const) {
    y += 14;
    const { requests } = result.sides[side];
    const { timeouts, counts, notes } = text.sides[side];
    const name = { x: place.x, width: NAME_WIDTH };
    const belowName = addText(
      sheet,
      timeouts,
      { ...name, y: addText(sheet, labels[side], { ...name, y }, strong) },
      quiet,
    );
    const belowCounts = addText(
      sheet,
      counts.map((count) => count.text).join(', '),
      { ...numbers, y },
      strong,
    );
    const belowNotes = notes.reduce(
      (top, note) => addText(sheet, note, { ...numbers, y: top }, quiet),
      belowCounts,
    );
    if (text.legend) {
      addBox(sheet, { ...strip, y }, STRIP_HEIGHT, 'surface').setAttribute('stroke', 'var(--hs-hairline)');
      if (requests)
        addPaths(sheet, drawStrip(requests, axisOf(result).span, { ...strip, y, height: STRIP_HEIGHT }));
      belowStrip = y + STRIP_HEIGHT;
    }
    y = Math.max(belowName, belowNotes, belowStrip);
  }
  return Math.max(y, drawLegend(sheet, card, { ...strip, y: belowStrip + 4 }));
}

/** Draws the result in a frame, and returns the y below it. */
export function drawResultCard(sheet: VirtualSvgElement, card: Card, outer: Place): number {
  const { sentence, detail, restsOn, caveat } = card.text;
  const frame = addBox(sheet, outer, 0, 'surface', 16);
  frame.setAttribute('stroke', 'var(--hs-hairline)');
  const at = (y: number): Place => ({ x: outer.x + PADDING, y, width: outer.width - 2 * PADDING });
  let y = addText(sheet, sentence, at(outer.y + 22), { size: 26, isStrong: true });
  y = addText(sheet, detail, at(y + 4), { ...plain, colour: 'quiet' });
  y = drawSides(sheet, card, at(y));
  y = addText(sheet, restsOn.text, at(y + GAP), quiet);
  y = addText(sheet, caveat, at(y + 2), quiet) + 24;
  frame.setAttribute('height', y - outer.y);
  return y;
}
