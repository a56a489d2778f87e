// The lines of a paste without what mail, tickets, terminals and logs put around them.
// Boundary: no line is judged here, and each keeps the number that it had in the text.

const LOOKED_AT = 10_000;

export interface Line {
  readonly number: number;
  readonly text: string;
}

/** A thousand servers fill less than this, whatever the form. What comes later in a text is not read. */
export const MOST_LINES = 20_000;
/** A server with every other slot has a line of 50,000 characters. Replies in JSON are one line. */
const LONGEST_LINE = 2_000_000;

export function cleanLines(text: string): readonly Line[] {
  if (isBinary(text.slice(0, LOOKED_AT))) return [];
  const clean = split(text).map(({ number, text }) => ({ number, text: strip(text) }));
  return isDoubleSpaced(clean) ? clean.filter(({ text }) => text !== '') : clean;
}

/** A program or a picture has many of these characters, a text by mistake has one. */
const isBinary = (beginning: string): boolean => beginning.split('\0', 10).length > 5;

/** Windows ends lines with CR and LF, old Macs did with CR alone. */
function split(text: string): readonly Line[] {
  const end = text.includes('\n') ? '\n' : '\r';
  const lines: Line[] = [];
  let number = 1;
  for (let from = 0; from <= text.length && lines.length < MOST_LINES; number++) {
    const found = text.indexOf(end, from);
    const to = found < 0 ? text.length : found;
    const line = text.slice(from, Math.min(to, from + LONGEST_LINE));
    const isSeveral = line.includes(String.raw`\n`);
    for (const part of isSeveral ? unescapeLines(line, MOST_LINES - lines.length) : [line])
      lines.push({ number, text: part });
    from = to + 1;
  }
  return lines;
}

/** Logs and redis-cli in a terminal print a reply of several lines as one string with \n in it. */
const unescapeLines = (line: string, most: number): readonly string[] =>
  line.split(/(?:\\r)?\\n/, most).map((part) => part.replace(/^\s*"(?=\S)|"\s*$/g, ''));

const entities: ReadonlyMap<string, string> = new Map([
  ['&gt;', '>'],
  ['&lt;', '<'],
  ['&quot;', '"'],
  ['&amp;', '&'],
  ['&nbsp;', ' '],
]);

function strip(text: string): string {
  const plain = /[^ -~]/.test(text) ? toPlain(text) : text;
  const untagged = plain.includes('<') ? plain.replace(/<\/?[a-z][^<>]{0,200}>/gi, ' ') : plain;
  const decoded = untagged.includes('&')
    ? untagged.replace(/&[a-z]{2,4};/g, (name) => entities.get(name) ?? name)
    : untagged;
  // A line that begins with >- is the rest of an open slot such as [93->-id].
  const isQuoted = /^\s{0,9}>(?!-)/.test(decoded);
  const unquoted = isQuoted ? decoded.replace(/^[\s>]+/, '') : decoded;
  return withoutFrame(unquoted.trim());
}

/** Blanks, quotes and dashes of word processors as redis-cli prints them, and no colours of a terminal. */
const toPlain = (text: string): string =>
  text
    .replace(/\p{Cc}\[[\d;]{0,20}m/gu, '')
    .replace(/[\u200b-\u200f\u2060\ufeff\u00ad]/g, '')
    .replace(/[\u201c\u201d\u201e]/g, '"')
    .replace(/[\u2010-\u2014\u2212]/g, '-')
    .replaceAll('\0', '')
    .replace(/[\s\p{Cc}]/gu, ' ');

const fence = /^(?:```|~~~|[{[]\/?(?:code|noformat|quote)\b[^\]}]{0,50}[\]}]$)/;
const bar = /[|\u2502\u2503\u2551]/;

/** A row of a table, in which the cells stand between bars. Its rules, and the fences of code, are empty lines. */
function withoutFrame(text: string): string {
  if (fence.test(text) || /^[-+|=: \u2500-\u257f]*$/.test(text)) return '';
  if (!bar.test(text[0] ?? '') && !text.includes(' | ')) return text;
  const cells = text.split(bar).map((cell) => cell.trim());
  const inner = cells.filter((cell, i) => cell !== '' || (i > 0 && i < cells.length - 1));
  return inner.map((cell) => cell || EMPTY_CELL).join(' ');
}

export const EMPTY_CELL = '""';

/** Some programs put an empty line after each line. */
function isDoubleSpaced(lines: readonly Line[]): boolean {
  const isFull = ({ text }: Line): boolean => text !== '';
  return (
    lines.filter(isFull).length > 3 &&
    lines.every((line, i) => !isFull(line) || !isFull(lines[i + 1] ?? empty))
  );
}

const empty: Line = { number: 0, text: '' };
