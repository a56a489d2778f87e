// Finds the passwords in typed text: lines for a shell or for redis-cli, and the lines of a configuration file.
// Boundary: it goes by the text alone, and runs nothing. A password that a script computes is not found.
import { splitArguments } from '../../../engine/quoting.ts';
import {
  DIRECTIVES,
  TAKES_PASSWORDS,
  hasAclRules,
  passwordsInWord,
  placesInCommand,
  placesInOptions,
} from './commands.ts';
import type { FoundPassword } from './commands.ts';

/** The shell variables of a run. `isPassword` says whether a variable's value is one. */
export interface Variables {
  isDefined(name: string): boolean;
  isPassword(name: string): boolean;
  /** Is told of a variable that stands where a password belongs. */
  markAsPassword(name: string): void;
}

/** A word with its place in the line. `places` has the range in the line of each character of `value`. */
interface Word extends FoundPassword {
  readonly places: readonly (readonly [from: number, to: number])[];
}

const QUOTED = String.raw`'[^']*'|"(?:\\.|[^"\\])*"`;
const SHELL_TOKEN = new RegExp(
  String.raw`(?:\d?[<>]+&? *)?(?:${QUOTED}|\\.|\$\([^()]*\)|[^\s|;&()<>])+|[|;&()]`,
  'gs',
);
const REDIS_TOKEN = /(?:"(?:\\.|[^"\\])*"|'(?:\\'|[^'])*'|\S)+/g;
/** Matches a prompt that was pasted with its line, or the sign of a comment. */
const BEFORE_LINE = /^\s*(?:\S+:\d+(?:\[\d+\])?>\s|[$>]\s|#+)?\s*/;
const BEFORE_PROGRAM = /^(?:sudo|time|do|then|else|if|while|until|!|\{|\w+=.*)$/s;
const CLIENT = /(?:redis|valkey)-(?:cli|benchmark)$/;
const TAKES_VALUE = /^(?:-[hpaunrisdDt]|--(?:user|pass|cacert|cert|key|sni))$/;
/** Matches the programs whose quoted text may be commands or settings. For others it is data. */
const RUNS_TEXT = /^(?:echo|printf|(?:ba)?sh|eval|watch|ssh|alias|docker|kubectl)$/;
const ASSIGNMENT = /^([a-z_]\w*)=/i;
/** Text that is nested deeper is not searched. */
const MAX_DEPTH = 4;
/** Words longer than this are data, and are not split into characters. */
const MAX_WORD_LENGTH = 65_536;

/** Removes the quotes and escapes of a shell's word. */
function shellWord(text: string, from: number): Word {
  const places: (readonly [number, number])[] = [];
  let value = '';
  let quote = '';
  for (let at = 0; at < Math.min(text.length, MAX_WORD_LENGTH); at++) {
    const start = at;
    const character = text.charAt(at);
    if (character === quote || (quote === '' && /["']/.test(character) && text.includes(character, at + 1))) {
      quote = quote === '' ? character : '';
      continue;
    }
    if (character === '\\' && (quote === '' || (quote === '"' && /["\\$`]/.test(text.charAt(at + 1))))) at++;
    value += text.charAt(at);
    places.push([from + start, from + at + 1]);
  }
  return { from, to: from + text.length, value, places };
}

/** Turns the ranges in a word's value into ranges in its line. */
const inLine = ({ places }: Word, found: readonly FoundPassword[]): readonly FoundPassword[] =>
  found.flatMap(({ from, to, value }) => {
    const [start, end] = [places[from]?.[0], places[to - 1]?.[1]];
    return start === undefined || end === undefined ? [] : { from: start, to: end, value };
  });

const shifted = (found: readonly FoundPassword[], by: number): readonly FoundPassword[] =>
  found.map(({ from, to, value }) => ({ from: from + by, to: to + by, value }));

/** Returns the passwords of a line that Redis itself splits, so that `;`, `&` and `>` are ordinary characters. */
function inRedisLine(line: string): readonly FoundPassword[] {
  const words = [...line.matchAll(REDIS_TOKEN)].map(({ 0: text, index }) => ({
    from: index,
    to: index + text.length,
    value: splitArguments(text)?.[0] ?? text,
  }));
  const values = words.map(({ value }) => value);
  const places = placesInCommand(values);
  return words.flatMap((word, at) => {
    if (places.includes(at)) return word;
    const parts = passwordsInWord(word.value, hasAclRules(values));
    return shifted(parts, word.from + line.slice(word.from, word.to).search(/[^"']/));
  });
}

/** Returns the passwords that a script of sed looks for or writes. A pattern such as `.*` is none. */
function inSedScript(script: string): readonly FoundPassword[] {
  const delimiter = /(?:^|[;/\d$\s])s([^\w\s\\])/.exec(script)?.[1] ?? '\n';
  const before = String.raw`(?:${DIRECTIVES}|auth-pass +\S+) +|(?<=\W)foobared[${delimiter.replace(/[\]^]/, '\\$&')}]`;
  const value = String.raw`((?:\\[^n]|[^\s\\${delimiter.replace(/[\]^]/, '\\$&')}])+)`;
  return [...script.matchAll(new RegExp(`(?<=${before})${value}`, 'gi'))].flatMap(({ 0: text, index }) =>
    /\.[*+]|\\[(\d]|^\[|^(?:g|\*)$/.test(text) || TAKES_PASSWORDS.test(text)
      ? []
      : { from: index, to: index + text.length, value: text.replaceAll(/\\(.)|^"|"$/g, '$1') },
  );
}

/** Returns the position of the Redis command that a program sends or prints, or -1. */
function startOfCommand(values: readonly string[], client: number): number {
  if (client < 0) {
    const echo = values.indexOf('echo');
    return echo < 0 ? -1 : values.findIndex((value, at) => at > echo && !/^-[neE]+$/.test(value));
  }
  let at = client + 1;
  while (values[at]?.startsWith('-')) at += TAKES_VALUE.test(values[at] ?? '') ? 2 : 1;
  return at;
}

/** Returns the default in `${NAME:-default}`, for a text that begins at `from`. */
function defaultIn(text: string, from: number): FoundPassword | null {
  const [, before = '', value] = /^(\$\{\w+:?[-=])(.+)\}$/.exec(text) ?? [];
  return value ? { from: from + before.length, to: from + text.length - 1, value } : null;
}

/** Returns the password in a shell's word that stands where one belongs. */
function asPassword(word: Word, line: string): readonly FoundPassword[] {
  const fallback = defaultIn(word.value, 0);
  if (fallback) return inLine(word, [fallback]);
  // The shell expands a $ outside single quotes, so the program gets another password than was typed.
  const isExpanded = /.\$\w/.test(line.slice(word.from, word.to).replaceAll(/'[^']*'|\\./g, '_'));
  return [isExpanded ? { ...word, value: `${word.value}\0` } : word];
}

function inShellCommand(all: readonly Word[], line: string, variables: Variables, depth: number) {
  const isAcl = all.some(({ value }) => /^setuser$/i.test(value));
  const words = all.filter(({ from }) => isAcl || !/^\d?[<>]/.test(line.slice(from, from + 2)));
  const values = words.map(({ value }) => value);
  const program = values.findIndex((value) => !BEFORE_PROGRAM.test(value));
  const isUnknown = /^[$-]/.test(values[program] ?? ''); // a variable, or options without their program
  const client = isUnknown ? program : values.findIndex((value) => CLIENT.test(value));
  const start = startOfCommand(values, client);
  const places = [
    ...placesInOptions(values, client >= 0),
    ...(start < 0 ? [] : placesInCommand(values.slice(start)).map((at) => at + start)),
  ];
  const runsText = values.some((value) => RUNS_TEXT.test(value));
  function inWord(word: Word): readonly FoundPassword[] {
    const { value } = word;
    const [assigned = '', name = ''] = ASSIGNMENT.exec(value) ?? [];
    const rest = value.slice(assigned.length);
    if (name && variables.isPassword(name) && !rest.startsWith('-'))
      return [defaultIn(rest, assigned.length) ?? { from: assigned.length, to: value.length, value: rest }];
    if (values[program] === 'sed') return inSedScript(value);
    const isCode = runsText || name !== '' || /\$\(|`/.test(value);
    if (!isCode || !/\s/.test(value)) return passwordsInWord(value, isAcl);
    const [opening = ''] = /^(?:\$\(|`)/.exec(rest) ?? [];
    const inner = opening ? rest.slice(opening.length, -1) : rest;
    return shifted(passwordsInText(inner, variables, depth + 1), assigned.length + opening.length);
  }
  // The text after <<< is the program's input.
  const inputs = all
    .filter(({ from }) => line.startsWith('<<<', from))
    .flatMap((word) => {
      const [sign = ''] = /^<+ */.exec(word.value) ?? [];
      return inLine(
        word,
        shifted(passwordsInText(word.value.slice(sign.length), variables, depth + 1), sign.length),
      );
    });
  return [
    ...words.flatMap((word, at) =>
      places.includes(at) ? asPassword(word, line) : inLine(word, inWord(word)),
    ),
    ...inputs,
  ];
}

function inShellLine(line: string, variables: Variables, depth: number): readonly FoundPassword[] {
  const commands: Word[][] = [[]];
  for (const { 0: text, index } of line.matchAll(SHELL_TOKEN))
    if (/^[|;&()]$/.test(text)) commands.push([]);
    else commands.at(-1)?.push(shellWord(text, index));
  return commands.flatMap((words) => inShellCommand(words, line, variables, depth));
}

/** Whether a found value is only a reference to the password. The variable that it names is marked. */
function isReference({ value }: FoundPassword, variables: Variables): boolean {
  const [, name = ''] = /^\$\{?(\w+)/.exec(value) ?? [];
  if (variables.isDefined(name)) variables.markAsPassword(name);
  return variables.isDefined(name) || /^(?:\$\(|\$\{|`|%s$)/.test(value);
}

/** Returns the passwords in a text, in order. Within quotes, `\n` ends a line, as it does for echo and printf. */
export function passwordsInText(text: string, variables: Variables, depth = 0): readonly FoundPassword[] {
  if (depth > MAX_DEPTH) return [];
  const lines = text.matchAll(
    depth === 0 ? /[^\r\n]+/g : /(?<=^|[\r\n]|\\[rn])(?!\\[rn]).+?(?=$|[\r\n]|\\[rn])/g,
  );
  return [...lines]
    .flatMap(({ 0: whole, index }) => {
      const line = whole.replace(BEFORE_LINE, '');
      const isForRedis = TAKES_PASSWORDS.test(line.split(/\s/, 1)[0] ?? '');
      const found = isForRedis ? inRedisLine(line) : inShellLine(line, variables, depth);
      return shifted(found, index + whole.length - line.length);
    })
    .filter((found) => !isReference(found, variables))
    .toSorted((a, b) => a.from - b.from);
}

/** Returns the variables of a run's typed texts. One with a name such as REDIS_PASSWORD holds a password. */
export function variablesIn(texts: readonly string[]): Variables {
  const defining = /\b(\w+)=|\b(?:for|read(?: +-\w+)*) +(\w+)/g;
  const defined = new Set(texts.flatMap((text) => [...text.matchAll(defining)].map(([, a, b]) => a ?? b)));
  const marked = new Set<string>();
  const variables: Variables = {
    isDefined: (name) => defined.has(name) || /^\d$/.test(name),
    isPassword: (name) => marked.has(name) || /(?:^|_)(?:pass(?:word|wd)?|auth|secret)$/i.test(name),
    markAsPassword: (name) => void marked.add(name),
  };
  for (const text of texts) passwordsInText(text, variables);
  return variables;
}
