// Draws the rows of a scorecard, and its legend. Pure.
import { drawStrip, drawSwatch } from '../../export/comparison/strip.ts';
import type { StripPath } from '../../export/comparison/strip.ts';
import { addElement, addText, textWidth } from '../../figures/comparison/sheet.ts';
import type { Place } from '../../figures/comparison/sheet.ts';
import type { VirtualSvgElement } from '../../scene/draw/virtualSvg.ts';
import type { Design } from '../design.ts';
import { FAULT_AT_S } from '../faults.ts';
import type { Fault } from '../faults.ts';
import { lossOf, totalOf, worstOf } from '../scorecard.ts';
import type { ScoredBox, Total } from '../scorecard.ts';
import type { DesignTexts } from '../texts/types.ts';
import { addFrame, columnOf } from './zones.ts';

export interface ScoredDesign {
  readonly design: Design;
  /** All boxes of its scorecard. */
  readonly boxes: readonly ScoredBox[];
}

const PADDING = 10;
const STRIP_HEIGHT = 20;
const SWATCH = 16;
const QUIET = { size: 15, colour: 'quiet' };

function addPaths(sheet: VirtualSvgElement, paths: readonly StripPath[]): void {
  for (const { d, fill } of paths) addElement(sheet, 'path', { d, fill });
}

function countStyle(total: Total, size: number) {
  const { failed, doubled } = total;
  const lost = lossOf(total);
  const isStrong = lost + failed + doubled > 0;
  return { size, isStrong, colour: lost > 0 ? 'failed' : isStrong ? 'ink' : 'quiet' };
}

/** Writes a row's name on the left and its total on the right, and returns the y below them. */
export function drawRowHead(
  sheet: VirtualSvgElement,
  { boxes }: ScoredDesign,
  fault: Fault,
  place: Place,
  texts: DesignTexts,
): number {
  const { title, detail } = texts.scorecard.rows[fault];
  const count = boxes.filter((box) => box.fault === fault).length;
  const total = totalOf(boxes, fault);
  const y = addText(sheet, title, place, { size: 18, isStrong: true });
  if (count > 1) {
    const style = { ...countStyle(total, 18), isRightAligned: true };
    addText(sheet, texts.picture.total(texts.scorecard.counts(total)), place, style);
  }
  return addText(sheet, detail, { ...place, y }, QUIET) + 4;
}

/** Draws a row's boxes, and returns the y below them. */
export function drawBoxes(
  sheet: VirtualSvgElement,
  { design, boxes }: ScoredDesign,
  fault: Fault,
  place: Place,
  { scorecard }: DesignTexts,
): number {
  const placed = boxes
    .filter((box) => box.fault === fault)
    .map((box) => ({ box, column: box.zone === null ? place : columnOf(design, box.zone, place) }));
  if (placed.length === 0) return addText(sheet, scorecard.nothingToSplit, place, QUIET);
  const bottoms = placed.map(({ box: { result, run }, column }) => {
    const inside = { x: column.x + PADDING, y: column.y + PADDING, width: column.width - 2 * PADDING };
    const span = { start: 0, end: run.end, faultAt: FAULT_AT_S * 1_000_000 };
    addPaths(sheet, drawStrip(result.fates, span, { ...inside, height: STRIP_HEIGHT }));
    return addText(
      sheet,
      scorecard.counts(result).replaceAll(/(\d) /g, '$1\u00a0'),
      { ...inside, y: inside.y + STRIP_HEIGHT + 5 },
      countStyle(result, 16),
    );
  });
  const bottom = Math.max(...bottoms) + 5;
  for (const { box, column } of placed)
    addFrame(sheet, column, bottom - place.y, box === worstOf(boxes) ? 'ink' : 'hairline');
  return bottom;
}

export function drawLegend(sheet: VirtualSvgElement, place: Place, { scorecard }: DesignTexts): number {
  let { x } = place;
  for (const fate of ['served', 'failed', 'lost'] as const) {
    addPaths(sheet, drawSwatch(fate, { x, y: place.y + 2, width: SWATCH, height: SWATCH }));
    addText(sheet, scorecard.legend[fate], { ...place, x: x + SWATCH + 6 }, { size: 15 });
    x += SWATCH + textWidth(scorecard.legend[fate], { size: 15 }) + 30;
  }
  return place.y + SWATCH + 12;
}
