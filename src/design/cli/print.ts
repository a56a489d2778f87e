// A scorecard as a table, and as JSON lines. Pure.
import { english } from '../../i18n/index.ts';
import { occupiedZones } from '../design.ts';
import type { Design } from '../design.ts';
import { faults } from '../faults.ts';
import { failingBeforeFault, totalOf } from '../scorecard.ts';
import type { ScoredBox } from '../scorecard.ts';
import { en } from '../texts/en.ts';
import { explanationOf, headlineOf, premisesOf, summaryOf, timeoutLineOf } from '../texts/index.ts';

/** Returns a line for each box. If orders fail before any fault, one line without a fault has those. */
export function scorecardJson(boxes: readonly ScoredBox[], letter?: string): string {
  const early = failingBeforeFault(boxes);
  return (early ? [{ fault: null, zone: null, result: early.result.before }] : boxes)
    .map(({ fault, zone, result: { requests, failed, lost, doubled, atRisk } }) =>
      JSON.stringify({
        design: letter,
        fault,
        zone,
        requests,
        failed,
        lost,
        doubled,
        ...(atRisk > 0 && { atRisk }),
      }),
    )
    .join('\n')
    .concat('\n');
}

/** `letter` names the design if it is one of two. */
export function scorecardText(design: Design, boxes: readonly ScoredBox[], letter?: string): string {
  const early = failingBeforeFault(boxes);
  const head = [
    ...(letter ? [en.page.design(letter)] : []),
    headlineOf(boxes, en),
    [summaryOf(design, en), timeoutLineOf(design, english), `Seed ${design.seed}.`]
      .filter(Boolean)
      .join('. '),
  ];
  const why = [explanationOf(design, boxes, en)].filter(Boolean);
  const rest = early ? [why] : [tableOf(design, boxes), why, assumptionsOf(design, boxes)];
  const paragraphs = [head, ...rest].filter((lines) => lines.length > 0);
  return `${paragraphs.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

function tableOf(design: Design, boxes: readonly ScoredBox[]): readonly string[] {
  const { rows, counts } = en.scorecard;
  const zones = occupiedZones(design);
  const cells = [
    ['', ...zones.map(en.zone), 'Total'],
    ...faults
      .filter((fault) => boxes.some((box) => box.fault === fault))
      .map((fault) => [
        rows[fault].title,
        ...zones.map((zone) => {
          const box = boxes.find((one) => one.fault === fault && one.zone === zone);
          return box ? counts(box.result) : '';
        }),
        counts(totalOf(boxes, fault)),
      ]),
  ];
  const widthOf = (column: number): number => Math.max(...cells.map((row) => row[column]?.length ?? 0));
  return cells.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widthOf(column)))
      .join('   ')
      .trimEnd(),
  );
}

function assumptionsOf(design: Design, boxes: readonly ScoredBox[]): readonly string[] {
  const { rows, nothingToSplit, notTested } = en.scorecard;
  return [
    ...faults.map((fault) =>
      boxes.some((box) => box.fault === fault)
        ? `${rows[fault].title} (${rows[fault].detail}).`
        : nothingToSplit,
    ),
    `${premisesOf(design, en)} A lost order had been confirmed to its customer.`,
    notTested.text,
  ];
}
