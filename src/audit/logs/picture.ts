// Draws a log story as a standalone SVG, in the style of the simulation's sequence diagram.
// Boundary: the picture has names, sentences and the first words of warnings, and no other text from a log.
import { wrapText } from '../../scene/diagram/wrap.ts';
import type { Language } from '../../i18n/index.ts';
import { aliasesOf } from '../../runs/privacy/aliases.ts';
import { NO_HEADLINE } from '../../runs/urls/query.ts';
import { estimateTextWidth } from '../../scene/diagram/fontSizes.ts';
import { createSvgPrinter } from '../../scene/draw/svgPrinter.ts';
import type { SvgColorScheme } from '../../scene/draw/svgPrinter.ts';
import { VirtualSvgElement } from '../../scene/draw/virtualSvg.ts';
import css from '../../scene/sequence/sequence.css?raw';
import { buildLogDiagram, splitLaneName } from './diagram.ts';
import type { LogDiagram, LogDiagramRow } from './diagram.ts';
import {
  formatLogDay,
  logTexts,
  formatStoryCaveats,
  formatEventSentence,
  formatOutcomeText,
  formatLogTime,
  formatOutcomeTitle,
} from './texts/index.ts';
import type { LogOutcome, LogStory, EventSummary } from './types.ts';

export interface LogPictureOptions {
  readonly language: Language;
  readonly theme?: SvgColorScheme;
  readonly width?: number;
  readonly headline?: string;
}

const MAX_ROWS = 60;
const MAX_OUTCOMES = 3;
const MARGIN_PX = 18;
/** The width of the left column, which holds the times. */
const TIME_COLUMN_PX = 104;
const FONT_SIZE_PX = 13;
const LINE_HEIGHT_PX = 17;

function appendElement(
  parent: VirtualSvgElement,
  name: string,
  attributes: object,
  text = '',
): VirtualSvgElement {
  const element = parent.appendChild(new VirtualSvgElement(name));
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
  element.textContent = text;
  return element;
}

interface PictureLayout {
  readonly sheet: VirtualSvgElement;
  readonly width: number;
  /** The distance between two lanes, in px. */
  readonly pitch: number;
  /** The y coordinate at which the next element is drawn. */
  y: number;
}

const laneX = ({ pitch }: PictureLayout, lane: number): number => TIME_COLUMN_PX + (lane + 0.5) * pitch;

function drawParagraph(page: PictureLayout, text: string, size: number, isStrong = false): void {
  const measure = (line: string): number => estimateTextWidth(line, isStrong ? 'strong' : 'plain', size);
  const letters = { 'font-size': size, 'font-weight': isStrong ? 700 : 400, 'text-anchor': 'middle' };
  const fill = `var(--hs-${isStrong ? 'ink' : 'quiet'})`;
  for (const line of wrapText(text, page.width - MARGIN_PX, measure)) {
    page.y += 1.35 * size;
    appendElement(page.sheet, 'text', { ...letters, fill, x: page.width / 2, y: page.y }, line);
  }
}

function drawSummary(page: PictureLayout, { outcomes }: LogStory, language: Language): void {
  for (const [place, one] of outcomes.slice(0, MAX_OUTCOMES).entries()) {
    if (place > 0) drawParagraph(page, formatOutcomeTitle(one, logTexts[language]), 15, true);
    drawParagraph(page, formatOutcomeText(one, logTexts[language]), 15);
    page.y += 8;
  }
}

function wrapLaneName(name: string, fits: (line: string) => boolean): string[] {
  const lines: string[] = [];
  for (const piece of splitLaneName(name))
    lines.push(lines.length > 0 && fits(lines.at(-1) + piece) ? lines.pop() + piece : piece);
  return lines;
}

function drawLaneHeads(page: PictureLayout, lanes: LogDiagram['lanes']): void {
  const widest = Math.max(
    1,
    ...lanes
      .flatMap(({ name }) => splitLaneName(name))
      .map((piece) => estimateTextWidth(piece, 'strong', 12)),
  );
  const size = Math.min(page.pitch < 64 ? 10 : 12, Math.floor((12 * (page.pitch - 6)) / widest));
  const measure = (line: string): number => estimateTextWidth(line, 'strong', size);
  const labels = lanes.map(({ name }) => wrapLaneName(name, (line) => measure(line) <= page.pitch - 8));
  const height = Math.max(1, ...labels.map(({ length }) => length)) * 15 + 10;
  for (const [lane, lines] of labels.entries()) {
    const head = appendElement(page.sheet, 'g', { class: 'hs-lane-head hs-hue-none' });
    const x = laneX(page, lane);
    const width = Math.min(page.pitch - 4, Math.max(...lines.map(measure)) + 20);
    const dashes = lanes[lane]?.hasLog ? {} : { 'stroke-dasharray': '3 3' };
    appendElement(head, 'rect', { x: x - width / 2, y: page.y, width, height, rx: 8, ...dashes });
    const top = page.y + (height - lines.length * 15) / 2 + 11.5;
    for (const [i, line] of lines.entries())
      appendElement(head, 'text', { x, y: top + 15 * i, 'font-size': size }, line);
  }
  page.y += height;
}

/** Draws the lanes of one row. They change from the states of the row above to its own at the height `y`. */
function drawLanes(
  page: PictureLayout,
  row: LogDiagramRow,
  above: LogDiagramRow | undefined,
  y: number,
): void {
  const lanes = appendElement(page.sheet, 'g', { class: 'hs-lane hs-hue-none' });
  for (const [lane, state] of (above ?? row).states.entries())
    appendElement(lanes, 'line', {
      x1: laneX(page, lane),
      x2: laneX(page, lane),
      y1: page.y,
      y2: y,
      'data-state': state,
    });
  for (const [lane, state] of row.states.entries())
    appendElement(lanes, 'line', {
      x1: laneX(page, lane),
      x2: laneX(page, lane),
      y1: y,
      y2: y + 7,
      'data-state': state,
    });
}

/**
 * Draws one event: its time, its arrow, and its sentence above the arrow. The sentence's background hides the
 * lanes.
 */
function drawRow(
  page: PictureLayout,
  row: LogDiagramRow,
  above: LogDiagramRow | undefined,
  sentence: string,
): void {
  const { sheet, width } = page;
  const measure = (line: string): number => estimateTextWidth(line, 'plain', FONT_SIZE_PX);
  const lines = wrapText(sentence, width - TIME_COLUMN_PX - 12, measure);
  const top = page.y;
  const y = page.y + lines.length * LINE_HEIGHT_PX + 16;
  drawLanes(page, row, above, y);
  const group = appendElement(sheet, 'g', { class: `hs-row hs-tone-${row.tone}`, 'data-state': 'arrived' });
  const [first, last] = row.span ?? [Math.min(...row.dots), Math.max(...row.dots)];
  for (const [i, line] of lines.entries()) {
    const half = measure(line) / 2;
    const x = Math.max(TIME_COLUMN_PX + half, Math.min(width - 6 - half, laneX(page, (first + last) / 2)));
    const ground = { x: x - half, y: top + 6 + i * LINE_HEIGHT_PX, width: 2 * half, height: LINE_HEIGHT_PX };
    appendElement(group, 'rect', { class: 'hs-row-ground', ...ground });
    appendElement(
      group,
      'text',
      { x, y: ground.y + FONT_SIZE_PX, 'font-size': FONT_SIZE_PX, 'text-anchor': 'middle' },
      line,
    );
  }
  if (row.span)
    appendElement(group, 'path', {
      class: 'hs-row-line',
      d: `M${laneX(page, first)},${y}H${laneX(page, last)}`,
    });
  for (const { lane, way } of row.tips)
    appendElement(group, 'path', {
      class: 'hs-row-tip',
      d: `M${laneX(page, lane) - 2 * way},${y}l${-8 * way},-4v8Z`,
    });
  for (const lane of row.dots)
    appendElement(group, 'circle', { class: 'hs-row-dot', cx: laneX(page, lane), cy: y, r: 5 });
  const time = { class: 'hs-row-time', x: 12, 'font-size': 12 };
  const day = formatLogDay(row.event.at);
  if (!above || day !== formatLogDay(above.event.at))
    appendElement(group, 'text', { ...time, y: y - 12 }, day);
  appendElement(group, 'text', { ...time, y: y + 4 }, formatLogTime(row.event.at));
  page.y = y + 7;
}

/** Returns the SVG source of a story: its headline, its summary, and the diagram of its last events. */
export function renderLogPicture(
  story: LogStory,
  { language, theme, width = 760, headline }: LogPictureOptions,
): string {
  const texts = logTexts[language];
  const { lanes, rows, omitted } = buildLogDiagram(story, MAX_ROWS);
  const pitch = (width - TIME_COLUMN_PX - 6) / Math.max(1, lanes.length);
  const page: PictureLayout = { sheet: new VirtualSvgElement('g'), width, pitch, y: 10 };
  const title = (headline === NO_HEADLINE ? null : headline) ?? formatOutcomeTitle(story.outcomes[0], texts);
  const sentences = rows.map(({ event }) => formatEventSentence(event, texts));
  if (headline !== NO_HEADLINE) drawParagraph(page, title, 24, true);
  page.y += 6;
  if (headline === undefined) drawSummary(page, story, language);
  if (omitted > 0) drawParagraph(page, texts.omitted(omitted), FONT_SIZE_PX);
  page.y += 18;
  drawLaneHeads(page, lanes);
  for (const [i, row] of rows.entries()) drawRow(page, row, rows[i - 1], sentences[i] ?? '');
  page.y += 10;
  for (const remark of formatStoryCaveats(story, texts)) drawParagraph(page, remark, FONT_SIZE_PX);
  const printer = createSvgPrinter(css, theme ?? 'light');
  const body = printer.children(page.sheet).join('');
  const height = Math.ceil(page.y + MARGIN_PX);
  return printer.file({ width, height, title, language, description: sentences.join(' '), body });
}

/**
 * Returns a copy of the story in which servers are called n1, n2 and sentinels s1, s2, as in a shared run.
 * Details, warnings and quoted lines are removed, since they can contain a host name.
 */
export function anonymiseStory(story: LogStory): LogStory {
  const table = aliasesOf([]);
  const aliases = new Map(
    story.processes.map(({ name, role }) => [name, table.process(name, role === 'sentinel')]),
  );
  const alias = (name: string): string => aliases.get(name) ?? '';
  const told = ({ kind, by, about, cause, count, isUneven }: EventSummary): EventSummary => {
    return { kind, by: by.map(alias), about: about && alias(about), cause, detail: '', count, isUneven };
  };
  const outcome = (one: LogOutcome): LogOutcome => ({
    ...one,
    names: one.names.map(alias),
    other: one.other && alias(one.other),
    evidence: one.evidence.map(told),
    findings: one.findings.map((finding) => ({
      ...finding,
      name: alias(finding.name ?? ''),
      names: finding.names?.map(alias),
    })),
    warnings: [],
  });
  const [first, ...others] = story.outcomes;
  const { skew } = story;
  return {
    ...story,
    processes: story.processes.map((one) => ({ ...one, name: alias(one.name), port: null, refs: [] })),
    events: story.events.map((event) => ({ ...event, ...told(event), lines: [] })),
    outcomes: [outcome(first), ...others.map(outcome)],
    skew: skew && { ...skew, ahead: alias(skew.ahead), behind: alias(skew.behind) },
    firstMasters: story.firstMasters.map(alias),
    unplaced: story.unplaced.map(alias),
    missing: story.missing.map(alias),
    unknown: [],
    watchedAddresses: [],
    clusterAddresses: [],
    flaws: story.flaws.map(({ kind }) => ({ kind, source: '' })),
  };
}
