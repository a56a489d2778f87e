// Parses a line typed into the stage's command field: a command, a bare key, or something that the field
// cannot send. Pure.
import type { AnswerTo, Question } from '../../engine';
import { toBytes } from '../../runs/transcript/bytes';
import { splitText } from '../../runs/transcript/words';
import type { ShortValue } from '../../worker/key/values';

/**
 * A parsed line of the command field. `quotes` and `curlyQuotes` are quoting mistakes, and `needsTerminal` is
 * a command that needs a connection of its own, or a line for the shell.
 */
export type FieldInput =
  | { readonly type: 'nothing' | 'quotes' | 'curlyQuotes' }
  | { readonly type: 'key'; readonly key: string }
  /** A command to send. `key` is its first key. */
  | { readonly type: 'command'; readonly argv: readonly string[]; readonly key: string | null }
  | { readonly type: 'needsTerminal'; readonly command: string };

/** Matches commands that would keep the client's connection busy, or change it for later commands. */
const CONNECTION_COMMANDS =
  /^(?:[ps]?(?:un)?subscribe|monitor|p?sync|multi|exec|discard|(?:un)?watch|wait|select|hello|auth|reset|quit|client|asking|read(?:only|write))$/i;

/**
 * Matches a curly quote at the start of a word. Phones and word processors insert them, but Redis does not
 * treat them as quotes.
 */
const curlyQuote = /(?:^|\s)[“”„‘’]/;
const straightQuoted = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'/g;

/** Whether the line starts a program such as redis-cli, and so belongs at a shell's prompt. */
export const isShellLine = (line: string): boolean =>
  /^\s*(?:redis|valkey)-(?:cli|benchmark)(?:\s|$)/.test(line);

/** Whether the line asks for a report of many lines, which only a terminal has room for. */
export const isReportLine = (line: string): boolean =>
  /^\s*(?:info|cluster\s+(?:info|nodes|shards|slots))(?:\s|$)/i.test(line);

type CommandInfoQuery = Extract<Question, { readonly kind: 'command' }>;

/** Builds the query that looks a line up in the engine's command table, which the page does not load. */
export const commandInfoQuery = (line: string): CommandInfoQuery => ({
  kind: 'command',
  argv: splitText(line.trim()) ?? line.trim().split(/\s+/),
});

/** Parses a line of the command field, given what the engine's command table says about it. */
export function parseFieldInput(
  line: string,
  { isKnown, isBlocking, keys }: AnswerTo<CommandInfoQuery>,
): FieldInput {
  const text = line.trim();
  if (text === '') return { type: 'nothing' };
  const [first = '', second] = text.split(/\s+/);
  if (isShellLine(text)) return { type: 'needsTerminal', command: first };
  const argv = splitText(text);
  const isQuoted = /^["']/.test(text) && argv?.length === 1;
  if (curlyQuote.test(first)) return { type: 'curlyQuotes' };
  // An unknown word in capitals with arguments is sent as a command, so that a typo gets the server's error.
  // So is SENTINEL, which a server's command table lacks.
  const looksLikeCommand = second !== undefined && (/^[A-Z]{3,}$/.test(first) || /^sentinel$/i.test(first));
  if (isQuoted || (!isKnown && !looksLikeCommand)) {
    return { type: 'key', key: isQuoted ? (argv[0] ?? '') : toBytes(text) };
  }
  if (curlyQuote.test(text.replace(straightQuoted, '_'))) return { type: 'curlyQuotes' };
  if (!argv) return { type: 'quotes' };
  const isName = /^client\s+setname\s/i.test(text);
  if (isBlocking || (CONNECTION_COMMANDS.test(first) && !isName))
    return { type: 'needsTerminal', command: first.toUpperCase() };
  return { type: 'command', argv, key: keys[0] ?? null };
}

/** Builds the command-table query for a line that is still being typed. An open quote is closed first. */
export const draftCommandInfoQuery = (line: string): CommandInfoQuery => ({
  kind: 'command',
  argv: splitText(line) ?? splitText(`${line}"`) ?? splitText(`${line}'`) ?? toBytes(line).trim().split(/ +/),
});

/** Returns the keys that an unfinished line names so far. */
export function draftKeysOf(line: string, info: AnswerTo<CommandInfoQuery>): readonly string[] {
  const typed = parseFieldInput(line, info);
  return typed.type === 'key' ? [typed.key] : info.keys;
}

/** Returns the command that reads the whole value of a key of this type. */
export const commandToReadKey = (key: string, type: ShortValue['type'] = 'string'): readonly string[] =>
  ({
    string: ['GET', key],
    list: ['LRANGE', key, '0', '-1'],
    hash: ['HGETALL', key],
    set: ['SMEMBERS', key],
    zset: ['ZRANGE', key, '0', '-1', 'WITHSCORES'],
    stream: ['XRANGE', key, '-', '+'],
  })[type];
