// Draws a log story as a standalone SVG, in the style of the simulation's sequence diagram.
// Boundary: the picture has names, sentences and the first words of warnings, and no other text from a log.
import { wrap } from '../../scene/diagram/wrap';
import type { Language } from '../../i18n';
import { numbering } from '../../runs/share/aliases';
import { NO_HEADLINE } from '../../runs/share/query';
import { roughly } from '../../scene/diagram/type';
import { createPrinter } from '../../scene/draw/print';
import type { Scheme } from '../../scene/draw/print';
import { SheetElement } from '../../scene/draw/sheet';
import css from '../../scene/sequence/sequence.css?raw';
import { diagramOf, piecesOf } from './diagram';
import type { Diagram, Row } from './diagram';
import { dayOf, logTexts, remarksOn, sentenceOf, textOf, timeOf, titleOf } from './texts';
import type { Outcome, Story, Told } from './types';

export interface PictureOptions {
  readonly language: Language;
  readonly theme?: Scheme;
  readonly width?: number;
  readonly headline?: string;
}

const MOST_ROWS = 60;
const MOST_OUTCOMES = 3;
const MARGIN = 18;
/** The width of the left column, which holds the times. */
const GUTTER = 104;
const SIZE = 13;
const LINE = 17;

function add(parent: SheetElement, name: string, attributes: object, text = ''): SheetElement {
  const element = parent.appendChild(new SheetElement(name));
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
  element.textContent = text;
  return element;
}

interface Page {
  readonly sheet: SheetElement;
  readonly width: number;
  /** The distance between two lanes, in px. */
  readonly pitch: number;
  /** The y coordinate at which the next element is drawn. */
  y: number;
}

const xOf = ({ pitch }: Page, lane: number): number => GUTTER + (lane + 0.5) * pitch;

function paragraph(page: Page, text: string, size: number, isStrong = false): void {
  const measure = (line: string): number => roughly(line, isStrong ? 'strong' : 'plain', size);
  const letters = { 'font-size': size, 'font-weight': isStrong ? 700 : 400, 'text-anchor': 'middle' };
  const fill = `var(--hs-${isStrong ? 'ink' : 'quiet'})`;
  for (const line of wrap(text, page.width - MARGIN, measure)) {
    page.y += 1.35 * size;
    add(page.sheet, 'text', { ...letters, fill, x: page.width / 2, y: page.y }, line);
  }
}

function drawSummary(page: Page, { outcomes }: Story, language: Language): void {
  for (const [place, one] of outcomes.slice(0, MOST_OUTCOMES).entries()) {
    if (place > 0) paragraph(page, titleOf(one, logTexts[language]), 15, true);
    paragraph(page, textOf(one, logTexts[language]), 15);
    page.y += 8;
  }
}

function linesOf(name: string, fits: (line: string) => boolean): string[] {
  const lines: string[] = [];
  for (const piece of piecesOf(name))
    lines.push(lines.length > 0 && fits(lines.at(-1) + piece) ? lines.pop() + piece : piece);
  return lines;
}

function drawHeads(page: Page, lanes: Diagram['lanes']): void {
  const widest = Math.max(
    1,
    ...lanes.flatMap(({ name }) => piecesOf(name)).map((piece) => roughly(piece, 'strong', 12)),
  );
  const size = Math.min(page.pitch < 64 ? 10 : 12, Math.floor((12 * (page.pitch - 6)) / widest));
  const measure = (line: string): number => roughly(line, 'strong', size);
  const labels = lanes.map(({ name }) => linesOf(name, (line) => measure(line) <= page.pitch - 8));
  const height = Math.max(1, ...labels.map(({ length }) => length)) * 15 + 10;
  for (const [lane, lines] of labels.entries()) {
    const head = add(page.sheet, 'g', { class: 'hs-lane-head hs-hue-none' });
    const x = xOf(page, lane);
    const width = Math.min(page.pitch - 4, Math.max(...lines.map(measure)) + 20);
    const dashes = lanes[lane]?.hasLog ? {} : { 'stroke-dasharray': '3 3' };
    add(head, 'rect', { x: x - width / 2, y: page.y, width, height, rx: 8, ...dashes });
    const top = page.y + (height - lines.length * 15) / 2 + 11.5;
    for (const [i, line] of lines.entries())
      add(head, 'text', { x, y: top + 15 * i, 'font-size': size }, line);
  }
  page.y += height;
}

/**
 * Draws one event: its time, its arrow, and its sentence above the arrow. The sentence's background hides the
 * lanes.
 */
function drawRow(page: Page, row: Row, above: Row | undefined, sentence: string): void {
  const { sheet, width } = page;
  const measure = (line: string): number => roughly(line, 'plain', SIZE);
  const lines = wrap(sentence, width - GUTTER - 12, measure);
  const top = page.y;
  const y = page.y + lines.length * LINE + 16;
  const lanes = add(sheet, 'g', { class: 'hs-lane hs-hue-none' });
  for (const [lane, state] of (above ?? row).states.entries())
    add(lanes, 'line', { x1: xOf(page, lane), x2: xOf(page, lane), y1: top, y2: y, 'data-state': state });
  for (const [lane, state] of row.states.entries())
    add(lanes, 'line', { x1: xOf(page, lane), x2: xOf(page, lane), y1: y, y2: y + 7, 'data-state': state });
  const group = add(sheet, 'g', { class: `hs-row hs-tone-${row.tone}`, 'data-state': 'arrived' });
  const [first, last] = row.span ?? [Math.min(...row.dots), Math.max(...row.dots)];
  for (const [i, line] of lines.entries()) {
    const half = measure(line) / 2;
    const x = Math.max(GUTTER + half, Math.min(width - 6 - half, xOf(page, (first + last) / 2)));
    const ground = { x: x - half, y: top + 6 + i * LINE, width: 2 * half, height: LINE };
    add(group, 'rect', { class: 'hs-row-ground', ...ground });
    add(group, 'text', { x, y: ground.y + SIZE, 'font-size': SIZE, 'text-anchor': 'middle' }, line);
  }
  if (row.span)
    add(group, 'path', { class: 'hs-row-line', d: `M${xOf(page, first)},${y}H${xOf(page, last)}` });
  for (const { lane, way } of row.tips)
    add(group, 'path', { class: 'hs-row-tip', d: `M${xOf(page, lane) - 2 * way},${y}l${-8 * way},-4v8Z` });
  for (const lane of row.dots)
    add(group, 'circle', { class: 'hs-row-dot', cx: xOf(page, lane), cy: y, r: 5 });
  const time = { class: 'hs-row-time', x: 12, 'font-size': 12 };
  const day = dayOf(row.event.at);
  if (!above || day !== dayOf(above.event.at)) add(group, 'text', { ...time, y: y - 12 }, day);
  add(group, 'text', { ...time, y: y + 4 }, timeOf(row.event.at));
  page.y = y + 7;
}

/** Returns the SVG source of a story: its headline, its summary, and the diagram of its last events. */
export function pictureOf(story: Story, { language, theme, width = 760, headline }: PictureOptions): string {
  const texts = logTexts[language];
  const { lanes, rows, omitted } = diagramOf(story, MOST_ROWS);
  const pitch = (width - GUTTER - 6) / Math.max(1, lanes.length);
  const page: Page = { sheet: new SheetElement('g'), width, pitch, y: 10 };
  const title = (headline === NO_HEADLINE ? null : headline) ?? titleOf(story.outcomes[0], texts);
  const sentences = rows.map(({ event }) => sentenceOf(event, texts));
  if (headline !== NO_HEADLINE) paragraph(page, title, 24, true);
  page.y += 6;
  if (headline === undefined) drawSummary(page, story, language);
  if (omitted > 0) paragraph(page, texts.omitted(omitted), SIZE);
  page.y += 18;
  drawHeads(page, lanes);
  for (const [i, row] of rows.entries()) drawRow(page, row, rows[i - 1], sentences[i] ?? '');
  page.y += 10;
  for (const remark of remarksOn(story, texts)) paragraph(page, remark, SIZE);
  const printer = createPrinter(css, theme ?? 'light');
  const body = printer.children(page.sheet).join('');
  const height = Math.ceil(page.y + MARGIN);
  return printer.file({ width, height, title, language, description: sentences.join(' '), body });
}

/**
 * Returns a copy of the story in which servers are called n1, n2 and sentinels s1, s2, as in a shared run.
 * Details, warnings and quoted lines are removed, since they can contain a host name.
 */
export function withoutNames(story: Story): Story {
  const server = numbering((number) => `n${number}`);
  const sentinel = numbering((number) => `s${number}`);
  const aliases = new Map(
    story.processes.map(({ name, role }) => [name, (role === 'sentinel' ? sentinel : server)(name)]),
  );
  const alias = (name: string): string => aliases.get(name) ?? '';
  const told = ({ kind, by, about, cause, count, isUneven }: Told): Told => {
    return { kind, by: by.map(alias), about: about && alias(about), cause, detail: '', count, isUneven };
  };
  const outcome = (one: Outcome): Outcome => ({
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
