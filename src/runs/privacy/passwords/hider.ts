// Replaces passwords by stand-ins: hidden1, hidden2 and so on. The same password always gets the same one, so a run
// goes the same way. Boundary: commands.ts and lines.ts say where passwords stand. nameless.ts replaces names.
import { isParameter, sha256 } from '../../../engine/index.ts';
import type { Config } from '../../../engine/config.ts';
import type { Action } from '../../../engine/record.ts';
import { toBytes, toText } from '../../transcript/bytes.ts';
import { isPasswordDirective, passwordsInArguments } from './commands.ts';
import type { FoundPassword } from './commands.ts';
import { passwordsInText, variablesIn } from './lines.ts';

/** Everything that is published together, and so shares its stand-ins. */
export interface PasswordSources {
  readonly configs: readonly Config[];
  readonly actions: readonly Action[];
  /** The text of the lesson that the run belongs to. Its passwords are public, and stay. */
  readonly lessonText?: string;
}

export interface PasswordHider {
  /** Whether a password has been found that needs a stand-in. */
  hasPasswords(): boolean;
  /** Returns a password's stand-in. */
  value(password: string): string;
  config(config: Config): Config;
  action(action: Action): Action;
  /** Replaces the known passwords in a key or a value, except those that may mean something else. */
  data(text: string): string;
  /** Replaces the known passwords in free text, such as a comment or a headline. */
  text(text: string): string;
}

const STAND_IN = /^hidden\d+$/;
const SHA256 = /^[\da-f]{64}$/;
/** The placeholders of Redis's own redis.conf and sentinel.conf, which a sed script must still find there. */
const PLACEHOLDER = /^(?:foobared|<[\w-]*password>|)$/;

/** The words of commands, programs and paths that people also choose as passwords. */
const RESERVED =
  /^(?:redis\W?\w*|valkey|master|mymaster|replica|primary|slave|sentinel|cluster|server|client|config|default|hello|local(?:host)?|admin|create|nodes|slots|always|false|\d{1,5}|.{1,4})$/i;

/** Whether a password may mean something else in a command: the password `redis` must not change `redis-cli`. */
const isAmbiguous = (password: string): boolean =>
  !isUnmistakable(password) && (RESERVED.test(password) || isParameter(password));

/** Whether a password cannot be a part of a word, a number or a name such as cache-01. */
const isUnmistakable = (password: string): boolean =>
  password.length >= 6 &&
  !/^(?:[A-Z]?[a-z]{1,14}|[A-Z]{1,14}|[\d.]{1,11})(?:[-:._ ](?:[a-z]{1,14}|\d{1,5}))*$/.test(password);

const escaped = (text: string): string => text.replaceAll(/[^\w\s]/g, '\\$&');
const asWord = (text: string): string => `(?<![A-Za-z\\d])${escaped(text)}(?![A-Za-z\\d])`;

const settingsOf = ({ parameters, servers }: Config) => [parameters, ...servers.map((one) => one.parameters)];

const typedTextOf = (action: Action): readonly string[] =>
  action.type === 'type' ? [action.line] : action.type === 'save' ? [action.text] : [];

/** Returns a text with `hide` applied to its passwords, and `hideRest` to what is between them. */
function replaced(
  text: string,
  found: readonly FoundPassword[],
  hide: (password: string) => string,
  hideRest: (text: string) => string,
): string {
  let result = '';
  let end = 0;
  for (const { from, to, value } of found) {
    const standIn = hide(value);
    if (standIn === value || from < end) continue;
    // Quotes that the password opens or closes halfway must stay in pairs.
    const open =
      text
        .slice(from, to)
        .replaceAll(/\\.|'[^']*'|"[^"]*"/g, '')
        .match(/["']/g) ?? [];
    result +=
      hideRest(text.slice(end, from)) + standIn + open.filter((quote) => !value.includes(quote)).join('');
    end = to;
  }
  return result + hideRest(text.slice(end));
}

/** The table of stand-ins. Passwords are byte strings in it. */
function createStandIns(taken: ReadonlySet<string>, lessonText: string) {
  const standIns = new Map<string, string>();
  let number = 0;
  function next(): string {
    while (taken.has(`hidden${++number}`));
    return `hidden${number}`;
  }
  function standInOf(password: string): string {
    const known = standIns.get(password);
    if (known !== undefined) return known;
    if (STAND_IN.test(password) || PLACEHOLDER.test(password)) return password;
    if (lessonText && new RegExp(asWord(password)).test(lessonText)) return password;
    // An ACL rule may name a password by its hash.
    const [, hashed] =
      (SHA256.test(password) && [...standIns].find(([one]) => sha256(one) === password)) || [];
    const standIn = hashed === undefined ? next() : sha256(hashed);
    standIns.set(password, standIn);
    return standIn;
  }
  return { standIns, standInOf };
}

export function createPasswordHider({ configs, actions, lessonText = '' }: PasswordSources): PasswordHider {
  const variables = variablesIn(actions.flatMap(typedTextOf));
  const inArguments = (action: Action) =>
    'argv' in action ? passwordsInArguments(action.argv, action.type === 'operate') : [];
  const passwords = new Set([
    ...configs
      .flatMap(settingsOf)
      .flatMap((settings) => Object.entries(settings))
      .flatMap(([name, value]) => (isPasswordDirective(name) ? toBytes(value) : [])),
    ...actions
      .flatMap((action) => [
        ...inArguments(action).flat(),
        ...typedTextOf(action).flatMap((text) => passwordsInText(text, variables)),
      ])
      .map(({ value }) => value),
  ]);
  const { standIns, standInOf } = createStandIns(passwords, toBytes(lessonText));
  for (const password of passwords) standInOf(password);

  const longestFirst = [...standIns.keys()].toSorted((a, b) => b.length - a.length);
  function replacer(pattern: (password: string) => string | []): (bytes: string) => string {
    const any = new RegExp(longestFirst.flatMap(pattern).join('|') || '(?!)', 'g');
    return (bytes) => (longestFirst.length > 0 ? bytes.replaceAll(any, standInOf) : bytes);
  }
  const patternOf = (password: string): string => (isUnmistakable(password) ? escaped : asWord)(password);
  const hideInData = replacer((password) => (isAmbiguous(password) ? [] : patternOf(password)));
  const hideInProse = replacer(patternOf);
  const onText = (hide: (bytes: string) => string) => (text: string) => toText(hide(toBytes(text))) ?? '';
  const hideTyped = (text: string): string =>
    replaced(text, passwordsInText(text, variables), standInOf, hideInData);
  const hideSettings = (settings: Config['parameters']): Config['parameters'] =>
    Object.fromEntries(
      Object.entries(settings).map(([name, value]) => [
        name,
        onText(isPasswordDirective(name) ? standInOf : hideInData)(value),
      ]),
    );
  return {
    hasPasswords: () => standIns.size > 0,
    value: onText(standInOf),
    data: onText(hideInData),
    text: onText(hideInProse),
    config: (config) => ({
      ...config,
      parameters: hideSettings(config.parameters),
      servers: config.servers.map((server) => ({ ...server, parameters: hideSettings(server.parameters) })),
    }),
    action(action) {
      if (action.type === 'type') return { ...action, line: hideTyped(action.line) };
      if (action.type === 'save') return { ...action, text: hideTyped(action.text) };
      if (!('argv' in action)) return action;
      const found = inArguments(action);
      const argv = action.argv.map((word, at) => replaced(word, found[at] ?? [], standInOf, hideInData));
      return { ...action, argv };
    },
  };
}
