// Argument lines as redis-cli reads and writes them. Source: sdssplitargs, sdscatrepr and sdsneedsrepr in sds.c.
// Boundary: byte strings on both sides; text becomes bytes elsewhere.

const blank = /[ \t\n\r\v\f]/;
const letters: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07' };
const escapes: Readonly<Record<string, string>> = {
  '\\': '\\\\',
  '"': '\\"',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\x07': '\\a',
  '\b': '\\b',
};

/** The arguments on a line, or null if a quote is not closed or a character directly follows a closing quote. */
export function splitArguments(line: string): string[] | null {
  const found: string[] = [];
  let at = 0;
  for (;;) {
    while (at < line.length && blank.test(line.charAt(at))) at += 1;
    if (at >= line.length) return found;
    const word = readWord(line, at);
    if (word === null) return null;
    found.push(word.text);
    at = word.end;
  }
}

interface Word {
  readonly text: string;
  /** The position after the word. */
  readonly end: number;
}

/** Reads one word of a line. Quotes may open anywhere in it, but it ends at the closing quote. */
function readWord(line: string, start: number): Word | null {
  let text = '';
  for (let at = start; at < line.length; at++) {
    const character = line.charAt(at);
    if (blank.test(character)) return { text, end: at };
    if (character === '"' || character === "'") {
      const quoted = character === '"' ? readDoubleQuoted(line, at + 1) : readSingleQuoted(line, at + 1);
      const closed = quoted !== null && (quoted.end >= line.length || blank.test(line.charAt(quoted.end)));
      return closed ? { text: text + quoted.text, end: quoted.end } : null;
    }
    text += character;
  }
  return { text, end: line.length };
}

function readDoubleQuoted(line: string, start: number): Word | null {
  let end = start;
  while (end < line.length && line[end] !== '"') end += line[end] === '\\' ? 2 : 1;
  if (end >= line.length) return null;
  return { text: line.slice(start, end).replace(/\\(?:x[0-9a-f]{2}|[^])/gi, unescaped), end: end + 1 };
}

const unescaped = (escape: string): string =>
  escape.length > 2
    ? String.fromCharCode(Number.parseInt(escape.slice(2), 16))
    : (letters[escape.charAt(1)] ?? escape.charAt(1));

function readSingleQuoted(line: string, start: number): Word | null {
  let text = '';
  for (let at = start; at < line.length; at++) {
    if (line.charAt(at) === "'") return { text, end: at + 1 };
    if (line.startsWith("\\'", at)) at += 1;
    text += line.charAt(at);
  }
  return null;
}

/** Returns bytes in double quotes, with escapes. */
export const represent = (bytes: string): string =>
  `"${bytes.replace(/[^ !#-[\]-~]/gu, (character) => escaped[character.charCodeAt(0)] ?? inHex(character))}"`;

const inHex = (character: string): string => `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`;

/** How each byte is written inside quotes, by its code. */
const escaped = Array.from({ length: 256 }, (_, code) => String.fromCharCode(code)).map(
  (character) => escapes[character] ?? inHex(character),
);

/** Writes a word that splitArguments reads back: unquoted if possible, else in double quotes. */
export function quoteArgument(bytes: string): string {
  return bytes === '' || /[^!#-&(-[\]-~]/.test(bytes) ? represent(bytes) : bytes;
}

/** Cuts a byte string to at most so many bytes. A letter of UTF-8 is not cut in two. */
export function cutAtLetter(bytes: string, most: number): string {
  let end = most;
  while (end > most - 3 && (bytes.charCodeAt(end) & 0xc0) === 0x80) end -= 1;
  return bytes.slice(0, end);
}

const PIECE = 1024; // as many arguments as every engine takes

/** Returns a text with one character for each byte. */
export function byteString(bytes: Uint8Array): string {
  let text = '';
  for (let at = 0; at < bytes.length; at += PIECE)
    text += String.fromCharCode(...bytes.subarray(at, at + PIECE));
  return text;
}
