// Parses a line typed into the stage's command field: a command, a bare key, or something that the field
// cannot send. Pure.
import type { AnswerTo, Question } from '../../engine/index.ts';
import { toBytes } from '../../runs/transcript/bytes.ts';
import { splitText } from '../../runs/transcript/words.ts';
import { closestCommandName, isCommandName } from './commandNames.ts';

/**
 * A parsed line of the command field. `quotes` and `curlyQuotes` are quoting mistakes, and `needsTerminal` is
 * a command such as SUBSCRIBE, or a line for the shell.
 */
export type FieldInput =
  | { readonly type: 'nothing' | 'quotes' | 'curlyQuotes' }
  | { readonly type: 'key'; readonly key: string }
  | { readonly type: 'command'; readonly argv: readonly string[] }
  | { readonly type: 'needsTerminal'; readonly command: string };

/** Matches commands after which a connection no longer gives one reply for each command in RESP2, or is reset. */
const TERMINAL_COMMANDS =
  /^(?:[ps]?(?:un)?subscribe|monitor|p?sync|reset|quit|asking|hello 3|client (?:reply|tracking|caching))(?: |$)/i;

/**
 * Matches a curly quote at the start of a word. Phones and word processors insert them, but Redis does not
 * treat them as quotes.
 */
const curlyQuote = /(?:^|\s)[“”„‘’]/;
const straightQuoted = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'/g;

/** Whether the line starts a program such as redis-cli, and so belongs at a shell's prompt. */
export const isShellLine = (line: string): boolean =>
  /^\s*(?:redis|valkey)-(?:cli|benchmark)(?:\s|$)/.test(line);

/** Whether the first word of a line is a command, or a program such as redis-cli. */
export const startsWithCommand = (line: string): boolean =>
  isShellLine(line) || /^\s*sentinel\s/i.test(line) || isCommandName(line.trim().split(/\s/)[0] ?? '');

/** Whether a line is neither a command nor one word nor a key in quotes, and so may be meant as a search. */
export const isPhrase = (line: string): boolean => /^[^"'].*\s/.test(line.trim()) && !startsWithCommand(line);

type CommandInfoQuery = Extract<Question, { readonly kind: 'command' }>;

/** Parses a line of the command field. */
export function parseFieldInput(line: string): FieldInput {
  const text = line.trim();
  if (text === '') return { type: 'nothing' };
  const [first = '', second] = text.split(/\s+/);
  if (isShellLine(text)) return { type: 'needsTerminal', command: first };
  const argv = splitText(text);
  const isQuoted = /^["']/.test(text) && argv?.length === 1;
  if (curlyQuote.test(first)) return { type: 'curlyQuotes' };
  const name = argv?.[0] ?? first;
  // An unknown word with arguments is sent as a command if it is in capitals or resembles one, so that a typo
  // gets the server's error. So is SENTINEL, which a server's command table lacks.
  const looksLikeCommand =
    second !== undefined &&
    (/^[A-Z]{3,}$/.test(first) || /^sentinel$/i.test(first) || closestCommandName(first) !== undefined);
  if (isQuoted || (!isCommandName(name) && !looksLikeCommand)) {
    return { type: 'key', key: isQuoted ? (argv[0] ?? '') : toBytes(text) };
  }
  if (curlyQuote.test(text.replace(straightQuoted, '_'))) return { type: 'curlyQuotes' };
  if (!argv) return { type: 'quotes' };
  if (TERMINAL_COMMANDS.test(argv.slice(0, 2).join(' ')))
    return { type: 'needsTerminal', command: first.toUpperCase() };
  return { type: 'command', argv };
}

/** Builds the query for the keys of a line that is still being typed. An open quote is closed first. */
export const draftCommandInfoQuery = (line: string): CommandInfoQuery => ({
  kind: 'command',
  argv: splitText(line) ?? splitText(`${line}"`) ?? splitText(`${line}'`) ?? toBytes(line).trim().split(/ +/),
});

/** Returns the keys that an unfinished line names so far. */
export function draftKeysOf(line: string, info: AnswerTo<CommandInfoQuery>): readonly string[] {
  const typed = parseFieldInput(line);
  return typed.type === 'key' ? [typed.key] : info.keys;
}
