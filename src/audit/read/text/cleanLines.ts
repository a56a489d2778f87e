// Splits a pasted text into lines, and strips what mail programs, tickets, chats, terminals and logs put
// around them.
// Boundary: it does not interpret the lines, and each keeps its original number.

const BINARY_CHECK_LENGTH = 10_000;

export interface PastedLine {
  readonly number: number;
  readonly text: string;
}

/**
 * The most lines that are read. CLUSTER SHARDS of a thousand servers has 25,000, and CONFIG GET * of one
 * server 800.
 */
export const MAX_PASTED_LINES = 500_000;

/**
 * Splits a text into numbered lines without quote marks, markup or prefixes. Returns null if there are too
 * many lines, and none for binary data.
 */
export function cleanLines(text: string): readonly PastedLine[] | null {
  if (isBinary(text.slice(0, BINARY_CHECK_LENGTH))) return [];
  const lines = splitLines(text);
  if (lines.length > MAX_PASTED_LINES) return null;
  const clean = withClusterCallPrompts(
    withoutHostPrefixes(
      lines.flatMap(({ number, text }) =>
        restoreLineBreaks(stripMarkup(text)).map((part) => ({ number, text: part })),
      ),
    ),
  );
  if (clean.length > MAX_PASTED_LINES) return null;
  return isDoubleSpaced(clean) ? clean.filter(({ text }) => text !== '') : clean;
}

const nodeStart =
  /(?<=[\w\]]) ?(?=[\da-f]{40} \S{0,300}:\d\S{0,300} (?:myself|master|slave|handshake|noflags))/;
const joinedInfo = /^(?:# \w+ )?(?:role|[a-z]+_\w+):\S+ [a-z]+_\w+:\S/;

/**
 * Splits a line that holds a whole INFO, or several lines of CLUSTER NODES. Web forms and chats turn line
 * breaks into spaces, or drop them.
 */
function restoreLineBreaks(text: string): readonly string[] {
  if (joinedInfo.test(text)) return text.split(/ (?=# |[a-z]\w{0,80}:)/, MAX_PASTED_LINES + 1);
  const hasSeveralNodes = text.indexOf('connected') !== text.lastIndexOf('connected');
  return hasSeveralNodes ? text.split(nodeStart, MAX_PASTED_LINES + 1) : [text];
}

/**
 * Turns the address that `redis-cli --cluster call` prints before each server's reply into a prompt line of
 * its own.
 */
function withClusterCallPrompts(lines: readonly PastedLine[]): readonly PastedLine[] {
  let command: string | null = null;
  return lines.flatMap((line) => {
    const { number, text } = line;
    if (text.startsWith('Calling ')) command = text.slice('Calling '.length, 100);
    const [, address, rest = ''] =
      (command === null ? null : /^([\w.:-]{1,255}:\d{1,5}):(?: (.*))?$/.exec(text)) ?? [];
    return address
      ? [
          { number, text: `${address}> ${command}` },
          { number, text: rest },
        ]
      : line;
  });
}

const prefixed = /^(\w[\w.-]{1,254}):(?: +(.*))?$/;
const knownOutput =
  /^(?:# (?:Server|Replication|Sentinel)$|role:\w|cluster_state:\w|[\da-f]{40} \S+ myself,)/;

/**
 * Regroups the output of pdsh and clush, which prefix each line with its host and mix the hosts. Each host
 * gets a prompt, followed by its lines.
 */
function withoutHostPrefixes(lines: readonly PastedLine[]): readonly PastedLine[] {
  const parts = lines.map(({ text }) => prefixed.exec(text));
  const hosts = new Set(parts.flatMap((part) => (part && knownOutput.test(part[2] ?? '') ? part[1] : [])));
  if (hosts.size === 0) return lines;
  const blocks: PastedLine[][] = [];
  const open = new Map<string, PastedLine[]>();
  for (const [at, line] of lines.entries()) {
    const { number } = line;
    const [, host = '', text = ''] = parts[at] ?? [];
    // A single prefixed line is just a reply after a label.
    if (hosts.has(host) && (open.has(host) || hosts.has(parts[at + 1]?.[1]))) {
      const block = open.get(host) ?? [{ number, text: `$ redis-cli -h ${host}` }];
      if (!open.has(host)) blocks.push(block);
      open.set(host, block);
      block.push({ number, text });
    } else if (line.text !== '' || open.size === 0) {
      open.clear();
      blocks.push([line]);
    }
  }
  return blocks.flat();
}

/**
 * Whether a text has so many NUL characters that it is a binary file. A real text may have one by mistake.
 */
const isBinary = (beginning: string): boolean => beginning.split('\0', 10).length > 5;

/**
 * Splits a text into numbered lines at LF, or at CR if it has no LF, as on old Macs. Escaped line breaks also
 * split a line.
 */
function splitLines(text: string): readonly PastedLine[] {
  const end = text.includes('\n') ? '\n' : '\r';
  const lines: PastedLine[] = [];
  let number = 1;
  for (let from = 0; from <= text.length && lines.length <= MAX_PASTED_LINES; number++) {
    const found = text.indexOf(end, from);
    const to = found < 0 ? text.length : found;
    const line = text.slice(from, to);
    const isSeveral = line.includes(String.raw`\n`);
    for (const part of isSeveral ? unescapeLines(line, MAX_PASTED_LINES + 1) : [line])
      lines.push({ number, text: part });
    from = to + 1;
  }
  return lines;
}

/**
 * Splits a line at each escaped `\n`, into at most `most` lines. Logs and redis-cli in a terminal print
 * a reply of several lines in this way.
 */
const unescapeLines = (line: string, most: number): readonly string[] =>
  line.split(/(?:\\r)?\\n/, most).map((part) => part.trim().replace(/^"(?=\S)|"$/g, ''));

const entities: ReadonlyMap<string, string> = new Map([
  ['&gt;', '>'],
  ['&lt;', '<'],
  ['&quot;', '"'],
  ['&amp;', '&'],
  ['&nbsp;', ' '],
]);

/** Matches common HTML tags. Other words in angle brackets are masked addresses, or kubectl's `<none>`. */
const htmlTag =
  /<\/?(?:a|b|i|p|br|hr|em|tt|td|th|tr|li|ul|ol|div|pre|code|span|font|html|head|body|table|tbody|thead|strong|blockquote|h\d)(?: [^<>]{0,200}|\/)?>(?!:\d)/gi;
const withoutTags = (text: string): string =>
  text.replace(htmlTag, ' ').replace(/<[\w -]{1,40}>(?=:\d)/g, (mask) => mask.replaceAll(' ', '-'));

/**
 * Undoes the links that chats make of addresses: `<mailto:ip:port@bus|ip:port@bus>`, `<http://host|host>` and
 * `[host](http://host)`.
 */
const withoutLinks = (text: string): string =>
  text
    .replace(/<(?:mailto:|tel:|https?:\/\/)(?:[^<>|\s]{1,600}\|)?([^<>|]{1,600})>/g, '$1')
    .replace(/\[([^[\]\s]{1,600})\]\((?:mailto:|https?:\/\/)[^()\s]{1,600}\)/g, '$1');

function stripMarkup(text: string): string {
  const plain = /[^ -~]/.test(text) ? toPlainCharacters(text) : text;
  const unlinked = /mailto:|tel:|https?:/.test(plain) ? withoutLinks(plain) : plain;
  const untagged = unlinked.includes('<') ? withoutTags(unlinked) : unlinked;
  const decoded = untagged.includes('&')
    ? untagged.replace(/&[a-z]{2,4};/g, (name) => entities.get(name) ?? name)
    : untagged;
  // A line that begins with >- is the rest of an open slot such as [93->-id].
  const isQuoted = /^\s{0,9}>(?!-)/.test(decoded);
  const unquoted = isQuoted ? decoded.replace(/^[\s>]+/, '') : decoded;
  return withoutTableBorders(withoutCodeMarks(unquoted.trim()));
}

/**
 * Replaces the spaces, quotes and dashes of word processors with ASCII ones, and removes ANSI colours and
 * invisible characters.
 */
const toPlainCharacters = (text: string): string =>
  text
    .replace(/\p{Cc}(?:\[[\d;?]{0,20}[A-Za-z]|\(B)/gu, '')
    .replace(/[\u200b-\u200f\u2060\ufeff\u00ad]/g, '')
    .replace(/[\u201c\u201d\u201e]/g, '"')
    .replace(/[\u2010-\u2014\u2212]/g, '-')
    .replaceAll('\0', '')
    .replace(/[\s\p{Cc}]/gu, ' ');

const codeMark = /```|\{(?:code|noformat|quote)(?::[^}]{0,50})?\}|\[\/?(?:code|quote)\]/g;

/**
 * Removes the code fences and code tags of chats and tickets, which may share the first and last line with
 * the output. A single word after a fence names a language.
 */
const withoutCodeMarks = (text: string): string =>
  /^```[\w+-]{0,20}$/.test(text)
    ? ''
    : text
        .replace(codeMark, ' ')
        .trim()
        .replace(/^`([^`]+)`$/, '$1');

const fence = /^(?:~~~|[{[]\/?(?:code|noformat|quote)\b[^\]}]{0,50}[\]}]$)/;
const bar = /[|\u2502\u2503\u2551]/;

/**
 * Turns a table row with bars between its cells into words. The table's horizontal rules and code fences
 * become empty lines.
 */
function withoutTableBorders(text: string): string {
  if (fence.test(text) || /^[-+|=: \u2500-\u257f]*$/.test(text)) return '';
  if (!bar.test(text[0] ?? '') && !text.includes(' | ')) return text;
  const cells = text.split(bar).map((cell) => cell.trim());
  const inner = cells.filter((cell, i) => cell !== '' || (i > 0 && i < cells.length - 1));
  return inner.map((cell) => cell || EMPTY_CELL).join(' ');
}

export const EMPTY_CELL = '""';

/** Whether every line is followed by an empty one, as some programs paste text. */
function isDoubleSpaced(lines: readonly PastedLine[]): boolean {
  const isFull = ({ text }: PastedLine): boolean => text !== '';
  return (
    lines.filter(isFull).length > 3 &&
    lines.every((line, i) => !isFull(line) || !isFull(lines[i + 1] ?? emptyLine))
  );
}

const emptyLine: PastedLine = { number: 0, text: '' };
