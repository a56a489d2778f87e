// The links of a class in a text as a teacher has it: a list, a mail, a table with names, Markdown, HTML. Lines that a mail program
// has broken are rejoined. Boundary: finds the links and what is beside them; verdict.ts reads them.
import { linesOf } from '../runs/transcript';
import { readTask } from './handedIn';
import type { Task } from './handedIn';

export interface Pasted {
  /** The line of the text, from 1. */
  readonly line: number;
  /** What was beside the link, or on the line above it: a name, a time. */
  readonly beside: string;
  readonly task: Task | null;
  /** The run, as codec.ts reads it. */
  readonly link: string;
}

interface Row {
  readonly line: number;
  text: string;
}

// A sign of an address may be escaped, and its escape as well.
const COLON = '(?::|%(?:25)*3a)';
const DOT = '(?:\\.|%(?:25)*2e)';
/** A link that was cut short may lack its payload. */
const LINK = new RegExp(`(?:#|%(?:25)*23)([dj]\\d{1,3}${COLON}([0-9a-z]{0,6})(?:${DOT}([\\w-]*))?)`, 'i');
const HANDED = '[?&](?:handed)(?:=|%(?:25)*3d)';
const WITHIN = '[^\\s"\'<>()[\\]|,;]';
/** A word with a link in it, and with what a program has added after the payload. */
const ADDRESS = new RegExp(
  `(?<!${WITHIN})${WITHIN}*(?:${LINK.source}(?:&${WITHIN}*)?|${HANDED}${WITHIN}*)`,
  'gi',
);
/** An address from its query to its payload. */
const HEAD = /[?&]handed=[^\s#]{1,999}#[dj]\d{1,3}(?::|%3a)[0-9a-z]{1,6}\.[\w-]/i;

export function linksIn(text: string): readonly Pasted[] {
  const rows = rejoinLines(linesOf(plain(text)).map((line, i) => ({ line: i + 1, text: line })));
  return rows.flatMap(({ line, text: row }, i) => {
    const found = new Map([...row.matchAll(ADDRESS)].map((match) => [match[1] ?? 'd1:', match[0]]));
    if (found.size === 0) return [];
    const above = rows[i - 1]?.text ?? '';
    const beside = wordsOf(row) || (LINK.test(above) ? '' : wordsOf(above));
    return [...found].map(([link, address]) => ({ line, beside, task: taskOf(address), link }));
  });
}

const entities: Readonly<Record<string, string>> = { amp: '&', quot: '"', lt: '<', gt: '>', nbsp: ' ' };

/** Without the escapes of HTML, and of mail that was saved as a file (quoted-printable). */
function plain(text: string): string {
  const isQuoted = /handed=3D/i.test(text);
  const unquoted = isQuoted
    ? text
        .replaceAll(/=\r?\n/g, '')
        .replaceAll(/(?:=[0-9a-f]{2})+/gi, (codes) => decoded(codes.replaceAll('=', '%')) ?? codes)
    : text;
  return unquoted
    .replaceAll(/&(amp|quot|lt|gt|nbsp);/g, (_, name: string) => entities[name] ?? '')
    .replaceAll(/&#(x?)([0-9a-f]{1,5});/gi, (_, hex: string, code: string) =>
      String.fromCodePoint(Number.parseInt(code, hex ? 16 : 10) || 32),
    );
}

function decoded(text: string): string | null {
  try {
    return decodeURIComponent(text);
  } catch {
    return null;
  }
}

/** A payload says how long it is, so its next lines are known by their length. */
function rejoinLines(rows: readonly Row[]): readonly Row[] {
  const all: Row[] = [];
  for (let i = 0; i < rows.length; i++) {
    const row = { ...(rows[i] as Row) };
    const heads = linesOfHead(row.text, rows.slice(i + 1, i + 4));
    for (let more = 0; more < heads; more++) row.text = row.text.trimEnd() + unindented(rows[++i]);
    const count = linesOfPayload(row.text, rows.slice(i + 1, i + 1 + MOST_LINES));
    for (let more = 0; more < count; more++) row.text = row.text.trimEnd() + unindented(rows[++i]);
    all.push(row);
  }
  return all;
}

/** How many of the next lines belong to an address that is broken before its payload. */
function linesOfHead(text: string, next: readonly Row[]): number {
  let address = text.trimEnd().split(/\s/).at(-1) ?? '';
  if (!/[?&]/.test(address) || HEAD.test(address)) return 0;
  for (const [i, row] of next.entries()) {
    const [word = ''] = unindented(row).split(/\s/);
    if (/[?/]/.test(word.split('#')[0] ?? '')) return 0; // another address
    address += word;
    if (HEAD.test(address)) return i + 1;
  }
  return 0;
}

/** No program breaks lines after less than 50 characters; 10 KB are 200 such lines. */
const MOST_LINES = 400;
const unindented = (row: Row | undefined): string => (row?.text ?? '').replace(/^[>\s]+/, '');

/** How many of the next lines belong to a payload that is broken at the end of its own line. */
function linesOfPayload(text: string, next: readonly Row[]): number {
  const [, , length = '', payload = ''] = new RegExp(`${LINK.source}\\s*$`, 'i').exec(text) ?? [];
  let missing = Number.parseInt(length || '0', 36) - payload.length;
  if (length === '' || missing <= 0) return 0;
  for (const [i, row] of next.entries()) {
    const line = unindented(row);
    const [own = ''] = /^[\w-]+/.exec(line) ?? [];
    if (own.length >= missing) return i + 1;
    if (own === '' || own !== line.trimEnd()) return 0;
    missing -= own.length;
  }
  return 0;
}

function taskOf(address: string): Task | null {
  const begin = address.search(/handed(?:=|%)/i);
  if (begin < 0) return null;
  let query = address.slice(begin).split(/#|%(?:25)*23/i, 1)[0] ?? '';
  for (let pass = 0; pass < 3; pass++) query = decoded(query) ?? query;
  return readTask(query);
}

/** A line without its links, tags and the signs of tables, lists and Markdown. */
const wordsOf = (line: string): string =>
  line
    .replaceAll(
      ADDRESS,
      (word) => ` ${/^(?:(?!(?:https?|file)(?::|%)).)*(?=https?|file)/i.exec(word)?.[0] ?? ''} `,
    )
    .replaceAll(/<[^<>]*>|[[\]<>"*`]|\(\s*\)/g, ' ')
    .split(/[\t|;,]/)
    .map((cell) => cell.replaceAll(/\s+/g, ' ').replace(/^[\s:>–-]+|[\s:–-]+$/g, ''))
    .filter((cell) => cell !== '')
    .join(', ');
