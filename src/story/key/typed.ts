// What a line in the field on the stage means: a command, a bare key, or something that the field cannot send. Pure.
import type { AnswerTo, Question } from '../../engine';
import { toBytes } from '../../runs/transcript/bytes';
import { splitText } from '../../runs/transcript/words';
import type { ShortValue } from '../../worker/key/values';

export type Typed =
  | { readonly type: 'nothing' | 'quotes' | 'curlyQuotes' }
  | { readonly type: 'key'; readonly key: string }
  /** `key` is its first one. */
  | { readonly type: 'command'; readonly argv: readonly string[]; readonly key: string | null }
  | { readonly type: 'needsTerminal'; readonly command: string };

/** These commands would keep the client's connection busy, or change it for the commands after them. */
const ownConnection =
  /^(?:[ps]?(?:un)?subscribe|monitor|p?sync|multi|exec|discard|(?:un)?watch|wait|select|hello|auth|reset|quit|client|asking|read(?:only|write))$/i;

/** Phones and word processors put them in. Redis would store them, and split the words between them. */
const curlyQuote = /(?:^|\s)[“”„‘’]/;
const straightQuoted = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'/g;

type CommandQuestion = Extract<Question, { readonly kind: 'command' }>;

/** The table of commands is in the engine, which the page does not load. */
export const questionOf = (line: string): CommandQuestion => ({
  kind: 'command',
  argv: splitText(line.trim()) ?? line.trim().split(/\s+/),
});

export function readTyped(line: string, { isKnown, isBlocking, keys }: AnswerTo<CommandQuestion>): Typed {
  const text = line.trim();
  if (text === '') return { type: 'nothing' };
  const [first = '', second] = text.split(/\s+/);
  const argv = splitText(text);
  const isQuoted = /^["']/.test(text) && argv?.length === 1;
  if (curlyQuote.test(first)) return { type: 'curlyQuotes' };
  // A misspelt command gets the server's error.
  if (isQuoted || (!isKnown && !(second !== undefined && /^[A-Z]{3,}$/.test(first)))) {
    return { type: 'key', key: isQuoted ? (argv[0] ?? '') : toBytes(text) };
  }
  if (curlyQuote.test(text.replace(straightQuoted, '_'))) return { type: 'curlyQuotes' };
  if (!argv) return { type: 'quotes' };
  const isName = /^client\s+setname\s/i.test(text);
  if (isBlocking || (ownConnection.test(first) && !isName))
    return { type: 'needsTerminal', command: first.toUpperCase() };
  return { type: 'command', argv, key: keys[0] ?? null };
}

/** The question about a line that is being typed, with its open quote closed. */
export const draftQuestionOf = (line: string): CommandQuestion => ({
  kind: 'command',
  argv: splitText(line) ?? splitText(`${line}"`) ?? splitText(`${line}'`) ?? toBytes(line).trim().split(/ +/),
});

/** The keys that a line names so far. */
export function draftKeysOf(line: string, known: AnswerTo<CommandQuestion>): readonly string[] {
  const typed = readTyped(line, known);
  return typed.type === 'key' ? [typed.key] : known.keys;
}

/** The command that reads a key of this type. */
export const readCommand = (key: string, type: ShortValue['type'] = 'string'): readonly string[] =>
  ({
    string: ['GET', key],
    list: ['LRANGE', key, '0', '-1'],
    hash: ['HGETALL', key],
    set: ['SMEMBERS', key],
    zset: ['ZRANGE', key, '0', '-1', 'WITHSCORES'],
    stream: ['XRANGE', key, '-', '+'],
  })[type];
