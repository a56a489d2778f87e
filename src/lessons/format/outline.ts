// Splits a lesson at its markers. A marker counts on any line outside a fence, also where CommonMark would continue a paragraph or a list.
// Source: docs/reference/lessons.md. Boundary: parse.ts gives the markers their meaning, and markdown.ts reads the prose between them.
import type { Mistake } from '../../runs/transcript/index.ts';

/** Matches a code fence: `$1` is its backticks, `$2` its name and `$3` its label. */
export const FENCE = /^(`{3,}|~{3,})\s*(\S*)\s*(.*)$/;
export const blockNames = ['world', 'do', 'goal', 'solution'];

const markers = [
  ['fence', FENCE],
  ['comment', /^<!--/],
  ['blank', /^$/],
  // Word processors make one dash of three hyphens.
  ['rule', /^(?:(?:[-–—]\s*){3,}|(?:\*\s*){3,}|(?:_\s*){3,}|[–—]-?)$/],
  ['title', /^#\s+/],
  ['part', /^##\s+/],
  ['name', /^(?=\{\\?#[^{}]*\}$)/],
  ['question', /^[?？]\s+/],
  ['bullet', /^[-*+•]\s+/],
  ['number', /^\d{1,2}[.)]\s+/],
  ['headline', /^headline\s*[:：]\s*/],
  ['follow', /^follow:\s+(?=`[^`]+`$)/],
  ['view', /^view:\s+(?=(?:sequence|ring|shards|flow|card)$)/],
  ['mesh', /^mesh:\s+(?=yes$)/],
  ['compare', /^compare:\s+(?=modulo$)/],
  ['style', /^style:\s+(?=tour$)/],
  ['slider', /^slider:\s+(?=traffic$)/],
  ['story', /^story:\s+(?=hidden$)/],
  ['rotate', /^rotate:\s+(?=[ns]\d)/],
  ['buttons', /^buttons:\s+(?=[^`]*`)/],
  ['chips', /^chips:\s+(?=`)/],
  ['moves', /^moves \(\d[\w.]*\):\s+/],
  ['faults', /^faults:\s+(?=[a-z]+(?:,\s*[a-z]+)*$)/],
  ['stuck', /^stuck:\s+/],
  ['why', /^why:\s+/],
  ['hint', /^(?:hint|힌트)\s*[:：]\s*/i],
] as const;

const oneLine: ReadonlySet<string> = new Set(
  'blank rule title part name follow view mesh compare style slider story rotate faults'.split(' '),
);

/** A piece of a lesson's file: a line with its kind of marker, and the lines that continue it. */
export interface Segment {
  readonly marker: (typeof markers)[number][0] | 'text';
  /** The number of its first line, from 1. */
  readonly line: number;
  readonly lines: readonly string[];
  /** The lines, trimmed and joined with spaces. */
  readonly text: string;
  /** Where the words begin in `text`, after the marker. */
  readonly begin: number;
}

/** A syntax error with its position in the file. It is thrown only inside the parser. */
export class WrongLine extends Error {
  readonly mistake: Mistake;
  constructor(line: number, column: number, message: string) {
    super(message);
    this.mistake = { line, column, message };
  }
}

export function segmentsOf(lines: readonly string[]): readonly Segment[] {
  const trimmed = lines.map((line) => line.trim());
  const segments: Segment[] = [];
  let start = trimmed[0] === '---' ? trimmed.indexOf('---', 1) + 1 : 0; // after the front matter
  while (start < lines.length) {
    const { marker, begin } = markerOf(trimmed[start]);
    const end = lastLine(marker, trimmed, start) + 1;
    const text = trimmed.slice(start, end).join(' ');
    if (marker !== 'blank')
      segments.push({ marker, begin, text, line: start + 1, lines: lines.slice(start, end) });
    start = end;
  }
  return segments;
}

function markerOf(line = ''): Pick<Segment, 'marker' | 'begin'> {
  const [marker, pattern] = markers.find(([, each]) => each.test(line)) ?? [];
  return { marker: marker ?? 'text', begin: pattern?.exec(line)?.[0].length ?? 0 };
}

function lastLine(marker: Segment['marker'], lines: readonly string[], start: number): number {
  if (oneLine.has(marker)) return start;
  if (marker === 'fence') return closingFence(lines, start);
  if (marker === 'comment') {
    for (let i = start; i < lines.length; i++) if (lines[i]?.includes('-->')) return i;
    throw new WrongLine(start + 1, 1, 'this comment has no end: expected -->');
  }
  let last = start;
  while (markerOf(lines[last + 1]).marker === 'text') last++;
  const isItem = marker === 'bullet' || marker === 'number';
  if (isItem && markerOf(lines[last + 1]).marker === 'name') last++; // an answer was wrapped before its name
  return last;
}

function closingFence(lines: readonly string[], start: number): number {
  const [, fence = ''] = FENCE.exec(lines[start] ?? '') ?? [];
  for (let i = start + 1; i < lines.length; i++) {
    const [, other = '', name = ''] = FENCE.exec(lines[i] ?? '') ?? [];
    if (!other.startsWith(fence)) continue;
    if (name === '') return i;
    if (blockNames.includes(name.toLowerCase())) break;
  }
  throw new WrongLine(start + 1, 1, `this block has no end: expected ${fence} on a line of its own`);
}

/** The position in the file of a column of `text`, from 1. */
export function positionOf({ line, lines }: Segment, column: number): Pick<Mistake, 'line' | 'column'> {
  let rest = column;
  for (const [i, text] of lines.entries()) {
    const length = text.trim().length + 1;
    if (rest <= length || i === lines.length - 1) return { line: line + i, column: rest + text.search(/\S/) };
    rest -= length;
  }
  return { line, column };
}
