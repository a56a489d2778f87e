// The values of a nested reply in their order, whatever the form: numbered, bare, JSON, CSV, a table.
// Boundary: the nesting is dropped, since --raw has none. The names tell where a record begins.
import type { Line } from './lines';
import { hasSeveralValues, isParameter, isRecordName } from '../parsers/replyNames';

export interface Word {
  readonly text: string;
  readonly line: number;
  /** The whole of that line. */
  readonly source: Line;
  /** An empty line: an empty value, or nothing. */
  readonly isGap: boolean;
  /** In quotes, or numbered, so it is exactly what the server sent. */
  readonly isSure: boolean;
}

export function wordsIn(lines: readonly Line[]): readonly Word[] {
  const words: Word[] = [];
  let columns: readonly string[] = [];
  for (const source of lines) {
    const { number: line, text } = source;
    const cells = text.length < LONGEST_ROW ? text.split(' ') : [];
    if (cells.length > 2 && cells.every(isRecordName)) {
      columns = cells;
      continue;
    }
    const isRow = columns.length > 0 && cells.length === columns.length;
    if (!isRow && text !== '') columns = [];
    const isSure = isRow || isMarked(text);
    const values = isRow ? columns.flatMap((name, i) => [name, unquote(cells[i])]) : valuesIn(text, isSure);
    for (const value of values) words.push({ text: value, line, source, isGap: text === '', isSure });
  }
  return words;
}

const LONGEST_ROW = 4000;

const valuesIn = (text: string, isSure: boolean): readonly string[] =>
  isSure ? markedValuesIn(text) : bareValuesIn(text);

/** A line of its own, or a name and its value: `port 6379`, `port: 6379`, `nodes id 1454…`. */
function bareValuesIn(text: string): readonly string[] {
  const [, name = '', value = ''] = /^([\w-]{1,80})(?: ?[:=]>? ?| )(.*)$/.exec(text) ?? [];
  if (name === 'nodes' && value.startsWith('id ')) return [name, 'id', value.slice(3)];
  const isPair =
    (isRecordName(name) || isParameter(name)) && (!value.includes(' ') || hasSeveralValues(name));
  return isPair ? [name, unquote(value)] : [text];
}

const unquote = (text = ''): string => text.replace(/^(["'])(.*)\1$/, '$2');

const isMarked = (text: string): boolean =>
  /^(?:\d{1,6}[)#~](?: |$)|\d{1,17},(?:$|[\d"'])|["'\]}]|[[{] ?(?:["'[{\]}\d]|$)|\((?:integer|nil|empty|double)\b)/.test(
    text,
  );

/** By hand, since the text may be one line of megabytes: each character is looked at once. */
function markedValuesIn(text: string): readonly string[] {
  const values: string[] = [];
  const isNumbered = /^\d{1,6}[)#~]/.test(text);
  let at = 0;
  while (at < text.length) {
    const char = text[at] ?? '';
    if (' ,:[]{}='.includes(char) || char === '>') at++;
    else if (char === '"' || char === "'") {
      const end = endOfString(text, at);
      values.push(withoutEscapes(text.slice(at + 1, end)));
      at = end + 1;
    } else {
      const mark = markAt(text, at);
      if (mark.length > 0) {
        if (mark.startsWith('(nil')) values.push('');
        at += mark.length;
        continue;
      }
      const end = endOfWord(text, at, isNumbered);
      const word = text.slice(at, end).trim();
      values.push(word === 'null' ? '' : word);
      at = end;
    }
  }
  // `8)` with nothing behind it: some programs print no quotes.
  if (values.length === 0 && /^\d{1,6}[)#]$/.test(text)) values.push('');
  return values;
}

/** `12)` and `3#` number an element, `(integer)` and `(empty array)` say what it is. */
function markAt(text: string, at: number): string {
  const near = text.slice(at, at + 40);
  return /^(?:\d{1,6}[)#~](?= |$)|\([a-z][a-z ]{0,30}\))/.exec(near)?.[0] ?? '';
}

function endOfString(text: string, at: number): number {
  const quote = text[at];
  let end = at + 1;
  while (end < text.length && text[end] !== quote) end += text[end] === '\\' ? 2 : 1;
  return Math.min(end, text.length);
}

const withoutEscapes = (text: string): string =>
  text.includes('\\') ? text.replace(/\\(["'\\/])/g, '$1') : text;

/** A value without quotes is the rest of a numbered line. In JSON it ends with a comma or bracket. */
function endOfWord(text: string, at: number, isNumbered: boolean): number {
  if (isNumbered) return text.length;
  let end = at + 1;
  while (end < text.length && !' ,]}'.includes(text[end] ?? '')) end++;
  return end;
}
