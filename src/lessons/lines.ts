// The Markdown of a lesson as pieces: blocks, and lines by their sign, however an editor writes them. Source: CommonMark.
// Boundary: says which sign a line has; what it means there is for parse.ts.
import type { Mistake } from '../runs/transcript';
import type { Block } from './lesson';

export type Sign = 'title' | 'part' | 'rule' | 'question' | 'answer' | 'number' | 'hint' | 'text';

/** A line with its sign, joined with the lines that go on with it. */
export interface Line {
  readonly kind: 'line';
  readonly sign: Sign;
  readonly text: string;
  /** Where the words begin in `text`, behind the sign. */
  readonly begin: number;
  readonly line: number;
  /** Where each line of the file begins in `text`. */
  readonly joints: readonly Joint[];
}
interface Joint {
  readonly at: number;
  readonly line: number;
  /** How many characters of this line were dropped before its first word. */
  readonly indent: number;
}

export interface Fenced {
  readonly kind: 'block';
  readonly line: number;
  readonly name: string;
  readonly label: string;
  readonly block: Block;
}

/** Thrown inside the reader only, with its place in the file. */
export class WrongLine extends Error {
  readonly mistake: Mistake;
  constructor(line: number, column: number, message: string) {
    super(message);
    this.mistake = { line, column, message };
  }
}

const signs: readonly (readonly [Sign, RegExp])[] = [
  // Word processors make one dash of three hyphens.
  ['rule', /^(?:(?:[-–—]\s*){3,}|(?:\*\s*){3,}|(?:_\s*){3,}|[–—]-?)$/],
  ['title', /^#\s+/],
  ['part', /^##\s+/],
  ['question', /^[?？]\s+/],
  ['answer', /^[-*+•]\s+/],
  ['number', /^\d{1,2}[.)]\s+/],
  ['hint', /^(?:hint|힌트)\s*[:：]\s*/i],
];
const longer: ReadonlySet<Sign> = new Set<Sign>(['question', 'answer', 'number', 'hint', 'text']);

const FENCE = /^\s*(`{3,}|~{3,})\s*(\S*)\s*(.*)$/;
const names = ['world', 'do', 'goal', 'solution'];

export function piecesOf(lines: readonly string[]): readonly (Line | Fenced)[] {
  const pieces: (Line | Fenced)[] = [];
  let joined: string[] = [];
  let joints: Joint[] = [];
  let [sign, begin] = signOf('');
  for (let i = afterFrontMatter(lines); i < lines.length; i++) {
    const text = (lines[i] ?? '').trim();
    const block = readFence(lines, i);
    if (block || text === '' || text.startsWith('<!--')) {
      finish();
      if (block) pieces.push(block);
      if (block) i += block.block.lines.length + 1;
      else if (text !== '') i = endOfRemark(lines, i);
      continue;
    }
    const own = signOf(text);
    const goesOn = joined.length > 0 && longer.has(sign) && own[0] === 'text';
    if (!goesOn) finish();
    if (!goesOn) [sign, begin] = own;
    const last = joints.at(-1);
    const at = last ? last.at + (joined.at(-1)?.length ?? 0) + 1 : 0;
    joints.push({ at, line: i + 1, indent: (lines[i] ?? '').search(/\S/) });
    joined.push(text);
  }
  finish();
  return pieces;

  function finish(): void {
    const [first] = joints;
    if (!first) return;
    pieces.push({ kind: 'line', sign, text: joined.join(' '), begin, line: first.line, joints });
    joined = [];
    joints = [];
  }
}

function signOf(text: string): readonly [sign: Sign, length: number] {
  for (const [sign, form] of signs) {
    const found = form.exec(text);
    if (found) return [sign, found[0].length];
  }
  return ['text', 0];
}

/** Where a character of a joined line stands in the file. `column` is from 1. */
export function placeOf({ joints, line }: Line, column: number): Pick<Mistake, 'line' | 'column'> {
  const joint = joints.findLast(({ at }) => at < column);
  return joint ? { line: joint.line, column: column - joint.at + joint.indent } : { line, column: 1 };
}

function readFence(lines: readonly string[], start: number): Fenced | null {
  const [, fence = '', name = '', label = ''] = FENCE.exec(lines[start] ?? '') ?? [];
  if (fence === '') return null;
  for (let i = start + 1; i < lines.length; i++) {
    const [, other = '', word = ''] = FENCE.exec(lines[i] ?? '') ?? [];
    if (!other.startsWith(fence)) continue;
    if (names.includes(word.toLowerCase())) break;
    if (word !== '') continue;
    const block = { line: start + 2, lines: lines.slice(start + 1, i).map((line) => line.trimEnd()) };
    return { kind: 'block', line: start + 1, name: name.toLowerCase(), label: label.trim(), block };
  }
  throw new WrongLine(start + 1, 1, `this block has no end: expected ${fence} on a line of its own`);
}

function endOfRemark(lines: readonly string[], start: number): number {
  for (let i = start; i < lines.length; i++) if (lines[i]?.includes('-->')) return i;
  throw new WrongLine(start + 1, 1, 'this remark has no end: expected -->');
}

/** Some editors and sites keep a page's settings above it, between two rules. */
function afterFrontMatter(lines: readonly string[]): number {
  if (lines[0]?.trim() !== '---') return 0;
  return lines.findIndex((line, i) => i > 0 && line.trim() === '---') + 1;
}
