// Parses a command line, which may have several lines. Source: the grammar of bash, as far as Redis tutorials use it.
// Boundary: text in, tree out. Other constructs of bash are read to their end and refused, so their inner lines never run alone.
import { Refused, limits, refuse } from './limits';
import { Incomplete, nested, readQuoted, readWord, take, unsupported } from './scan';
import type { Scanner } from './scan';
import { assignmentIn, literal, plain } from './syntax';
import type { Assignment, Item, Node, Part, Redirect, Word } from './syntax';

export type Parsed =
  | { readonly type: 'parsed'; readonly node: Node }
  | { readonly type: 'incomplete'; readonly delimiter: string | null }
  | { readonly type: 'refused'; readonly message: string };

interface HereDocument {
  readonly delimiter: string;
  readonly quoted: boolean;
  readonly stripsTabs: boolean;
  /** Filled in at the end of the line. */
  readonly parts: Part[];
}

interface Parser extends Scanner {
  readonly documents: HereDocument[];
}

const NOTHING: Node = { immutable: true, type: 'list', items: [] };
const ENDS: ReadonlySet<string> = new Set(['do', 'done', 'then', 'elif', 'else', 'fi', 'esac', '}', ')']);

/** `text` has no line end after its last line. */
export function parse(text: string): Parsed {
  try {
    if (text.length > limits.text) refuse('sh: stopped. A command may be 256 KiB long.');
    const parser = parserOf(`${text}\n`, 0);
    const node = readList(parser, []);
    return parser.refusal === null ? { type: 'parsed', node } : { type: 'refused', message: parser.refusal };
  } catch (error) {
    if (error instanceof Incomplete) return { type: 'incomplete', delimiter: error.delimiter };
    if (error instanceof Refused) return { type: 'refused', message: error.message };
    throw error;
  }
}

const parserOf = (text: string, depth: number): Parser => ({
  text,
  at: 0,
  depth,
  refusal: null,
  documents: [],
  readInner,
});

function readInner(scanner: Scanner, text?: string): Node {
  if (text === undefined) return readUntil(scanner as Parser, ')');
  return readApart(scanner, `${text}\n`, (inner) => nested(inner, () => readList(inner, [])));
}

/** Reads a text that is complete already: the inside of backticks, or a here-document. */
function readApart<T>(outer: Scanner, text: string, read: (inner: Parser) => T): T {
  const inner = parserOf(text, outer.depth);
  try {
    const result = read(inner);
    outer.refusal ??= inner.refusal;
    return result;
  } catch (error) {
    if (error instanceof Incomplete) refuse('sh: syntax error: a quote or a bracket is not closed');
    throw error;
  }
}

/** Skips blanks, escaped line ends and a comment. The text ends here only if its last line end was escaped. */
function skipBlanks(parser: Parser): void {
  while (take(parser, /[ \t]+|\\\n|#[^\n]*/y));
  if (parser.at >= parser.text.length) throw new Incomplete();
}

/** Skips empty lines. Returns false at the end of the text. */
function skipLines(parser: Parser): boolean {
  while (parser.at < parser.text.length) {
    skipBlanks(parser);
    if (!take(parser, /\n/y)) return true;
    for (const open of parser.documents.splice(0)) readDocument(parser, open);
  }
  return false;
}

function expectMore(parser: Parser): void {
  if (!skipLines(parser)) throw new Incomplete();
}

/** The next word if it could be a keyword, or a closing bracket. */
function peek(parser: Parser): string {
  const { at } = parser;
  const word = take(parser, /\)|(?:[a-z]{2,8}|[{}!]|\[\[)(?=[ \t\n;&|()<>])/y) ?? '';
  parser.at = at;
  return word;
}

function unexpected(parser: Parser): never {
  const token = take(parser, /&&|\|\||;;|[;&|()<>]|[^ \t\n;&|()<>]{1,40}/y) ?? 'newline';
  return refuse(parser.refusal ?? `sh: syntax error near unexpected token \`${token}'`);
}

/** Reads commands up to one of `ends`, or without any up to the end of the text. */
function readList(parser: Parser, ends: readonly string[]): Node {
  const items: Item[] = [];
  while (skipLines(parser)) {
    if (ends.includes(peek(parser))) return { immutable: true, type: 'list', items };
    const chain = readChain(parser);
    const isBackground = take(parser, /&/y) !== null;
    items.push({
      after: 'any',
      node: isBackground ? { immutable: true, type: 'background', body: chain } : chain,
    });
    if (!isBackground && take(parser, /;(?!;)|(?=\n)/y) === null && !ends.includes(peek(parser)))
      unexpected(parser);
  }
  if (ends.length > 0) throw new Incomplete();
  return { immutable: true, type: 'list', items };
}

function readUntil(parser: Parser, end: string): Node {
  const node = nested(parser, () => readList(parser, [end]));
  parser.at += end.length;
  return node;
}

function readChain(parser: Parser): Node {
  const first = readPipe(parser);
  const items: Item[] = [{ after: 'any', node: first }];
  for (let sign = take(parser, /&&|\|\|/y); sign !== null; sign = take(parser, /&&|\|\|/y)) {
    expectMore(parser);
    items.push({ after: sign === '&&' ? 'success' : 'failure', node: readPipe(parser) });
  }
  return items.length === 1 ? first : { immutable: true, type: 'list', items };
}

function readPipe(parser: Parser): Node {
  const first = readCommand(parser);
  const stages = [first];
  while (take(parser, /\|(?!\|)/y)) {
    if (take(parser, /&/y)) unsupported(parser, '|&', 'Use 2>&1 |.');
    expectMore(parser);
    stages.push(readCommand(parser));
  }
  return stages.length === 1 ? first : { immutable: true, type: 'pipe', stages };
}

function readCommand(parser: Parser): Node {
  const keyword = peek(parser);
  if (ENDS.has(keyword)) unexpected(parser);
  if (keyword === 'for') return readFor(parser);
  if (skipUnsupported(parser, keyword)) {
    readRedirects(parser);
    return NOTHING;
  }
  if (!take(parser, /\(/y)) return readSimple(parser);
  const body = readUntil(parser, ')');
  return { immutable: true, type: 'subshell', body, words: [], redirects: readRedirects(parser) };
}

const LOOP = 'Use a loop such as: for i in {1..100}; do ...; done';

/** Reads a construct that the shell does not run. False if none begins here. */
function skipUnsupported(parser: Parser, keyword: string): boolean {
  if (keyword === 'while' || keyword === 'until' || keyword === 'select') {
    unsupported(parser, keyword, `${LOOP}. To wait, use sleep.`);
    parser.at += keyword.length;
    readUntil(parser, 'do');
    readUntil(parser, 'done');
  } else if (keyword === 'if') {
    unsupported(parser, 'if', 'Use && and ||.');
    for (let word = keyword; word !== 'fi'; word = peek(parser)) {
      parser.at += word.length;
      nested(parser, () => readList(parser, ['then', 'elif', 'else', 'fi']));
    }
    parser.at += 'fi'.length;
  } else if (keyword === 'case') {
    unsupported(parser, 'case', 'Use && and ||.');
    if (!take(parser, /[^]*?\besac\b/y)) throw new Incomplete();
  } else if (keyword === 'time' || keyword === '!') {
    unsupported(parser, keyword, keyword === '!' ? 'Use && and ||.' : 'Type the command without it.');
    parser.at += keyword.length;
    skipBlanks(parser);
    nested(parser, () => readCommand(parser));
  } else if (take(parser, /\[\[ [^]*? \]\]/y))
    unsupported(parser, '[[ ... ]]', 'Use grep -q, with && and ||.');
  else if (keyword === '{') {
    unsupported(parser, '{ ... }', 'Use ( ... ).');
    parser.at += keyword.length;
    readUntil(parser, '}');
  } else if (take(parser, /function +[\w.:-]+ *(?:\( *\))?|[\w.:-]+ *\( *\)/y)) {
    unsupported(parser, 'a function', 'Type its commands, or use a for loop.');
    expectMore(parser);
    nested(parser, () => readCommand(parser));
  } else if (take(parser, /\(\([^\n]*?\)\)/y)) unsupported(parser, '((...))', 'Use i=$((i + 1)).');
  else return false;
  return true;
}

function readFor(parser: Parser): Node {
  parser.at += 'for'.length;
  skipBlanks(parser);
  const words: Word[] = [];
  const name = take(parser, /[A-Za-z_]\w*/y);
  if (name !== null) {
    expectMore(parser);
    if (peek(parser) === 'in') {
      parser.at += 'in'.length;
      for (let word = nextWord(parser); word.length > 0; word = nextWord(parser)) words.push(word);
    } else if (peek(parser) === 'do' || take(parser, /;/y)) unsupported(parser, 'for without in', LOOP);
    else unexpected(parser);
  } else if (take(parser, /\(\([^\n]*?\)\)[ \t]*/y)) unsupported(parser, 'for ((...))', LOOP);
  else unexpected(parser);
  take(parser, /;/y);
  expectMore(parser);
  if (peek(parser) !== 'do') unexpected(parser);
  parser.at += 'do'.length;
  const body = readUntil(parser, 'done');
  return { immutable: true, type: 'for', name: name ?? '', words, body, redirects: readRedirects(parser) };
}

function nextWord(parser: Parser): Word {
  skipBlanks(parser);
  return readWord(parser);
}

function readSimple(parser: Parser): Node {
  const assignments: Assignment[] = [];
  const words: Word[] = [];
  const redirects: Redirect[] = [];
  for (;;) {
    for (const redirect of readRedirects(parser)) redirects.push(redirect);
    const word = readWord(parser);
    if (word.length === 0) break;
    const assignment = words.length === 0 ? assignmentIn(word) : null;
    if (assignment) assignments.push(assignment);
    else words.push(word);
    if (assignment && take(parser, /\([^)]*\)/y))
      unsupported(parser, 'an array', 'Use a list: PORTS="7000 7001".');
  }
  if (assignments.length + words.length + redirects.length === 0) unexpected(parser);
  return { immutable: true, type: 'simple', assignments, words, redirects };
}

function readRedirects(parser: Parser): Redirect[] {
  const redirects: Redirect[] = [];
  for (;;) {
    skipBlanks(parser);
    if (take(parser, /[<>]\(/y)) {
      unsupported(parser, '<(...)', 'Use a pipe or a file.');
      readUntil(parser, ')');
      continue;
    }
    const sign = take(parser, /&>>?|\d{0,9}(?:<<[<-]?|>>|>&|[<>])/y);
    if (sign === null) return redirects;
    const start = parser.at;
    const word = nextWord(parser);
    if (word.length === 0) unexpected(parser);
    redirects.push(...redirectsOf(parser, sign, word, parser.text.slice(start, parser.at)));
  }
}

function redirectsOf(parser: Parser, sign: string, word: Word, written: string): Redirect[] {
  const how = sign.replace(/^[\d&]+/, '');
  const isInput = how.startsWith('<');
  const fd = Number(/^\d+/.exec(sign)?.[0] ?? (isInput ? 0 : 1));
  if ((isInput ? fd !== 0 : fd !== 1 && fd !== 2) || (how === '>&' && !/^ *[12]$/.test(written)))
    unsupported(parser, sign + written, 'Use <, >, >>, 2> or 2>&1.');
  if (how === '<<<') return [{ fd, how: '<<', word: [...word, literal('\n')] }];
  if (how.startsWith('<<')) {
    const parts: Part[] = [];
    const delimiter = written.replaceAll(/^[ \t]+|["'\\]/g, '');
    parser.documents.push({ delimiter, quoted: /["'\\]/.test(written), stripsTabs: how === '<<-', parts });
    return [{ fd, how: '<<', word: parts }];
  }
  const redirect = { fd, how: how as Redirect['how'], word };
  return sign.startsWith('&') ? [redirect, { fd: 2, how: '>&', word: [plain('1')] }] : [redirect];
}

function readDocument(parser: Parser, { delimiter, quoted, stripsTabs, parts }: HereDocument): void {
  let text = '';
  for (;;) {
    if (stripsTabs) take(parser, /\t+/y);
    const line = take(parser, /[^\n]*\n/y);
    if (line === null) throw new Incomplete(delimiter);
    if (line === `${delimiter}\n`) break;
    text += line;
  }
  parts.push(literal(quoted ? text : ''));
  if (!quoted) for (const part of readApart(parser, text, (inner) => readQuoted(inner, ''))) parts.push(part);
}
