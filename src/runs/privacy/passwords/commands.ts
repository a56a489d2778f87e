// Says which words of a Redis command, or of a line of redis.conf or sentinel.conf, are passwords.
// Boundary: lines.ts splits a typed line into such words.

/** A password in a text, from `from` up to `to`. `value` is what the server receives, without quotes and escapes. */
export interface FoundPassword {
  readonly from: number;
  readonly to: number;
  readonly value: string;
}

/** The directives that take a password. `requirepass` may be misspelt. */
export const DIRECTIVES = String.raw`req\w*pas+\w*|(?:master|primary)auth|sentinel-pass|tls(?:-client)?-key-file-pass`;
const DIRECTIVE = new RegExp(`^(?:${DIRECTIVES})$`, 'i');
/** Matches an option that takes a password, even if it is misspelt. */
const OPTION = new RegExp(`^--(?:${DIRECTIVES}|cluster-from-pass|(?!askpass)\\w*(?:pass|auth)\\w*)$`);
const PAIR = new RegExp(`^(?:--)?(?:${DIRECTIVES})=`, 'i');
const URL_LOGIN = /\b(?:redis|valkey)s?:\/\/(?:[^:@/\s]*:)?([^\s/]+)@/dg;

export const isPasswordDirective = (name: string): boolean => DIRECTIVE.test(name);

/** Returns the positions of the passwords of AUTH, HELLO and MIGRATE. `lower` has the command in lower case. */
function loginPlaces(lower: readonly string[]): readonly number[] {
  if (lower[0] === 'auth') return lower.length > 2 ? [...lower.keys()].slice(2) : [1];
  if (lower[0] === 'hello') return lower.includes('auth') ? [lower.indexOf('auth') + 2] : [];
  if (lower[0] !== 'migrate') return [];
  const options = lower.slice(0, lower.includes('keys', 6) ? lower.indexOf('keys', 6) : undefined);
  return options.flatMap((word, at) =>
    at > 5 && /^auth2?$/.test(word) ? at + (word === 'auth' ? 1 : 2) : [],
  );
}

function settingPlaces(lower: readonly string[]): readonly number[] {
  const isSentinel = lower[0] === 'sentinel';
  const isSet = lower[0] === 'config' ? lower[1] === 'set' : isSentinel && !lower.includes('get');
  return lower.flatMap((word, at) => {
    // In sentinel.conf, the master's name comes between the directive and its value.
    if (isSentinel && word === 'auth-pass') return at === 1 ? 3 : at + 1;
    return (at === 0 || isSet) && DIRECTIVE.test(word) ? at + 1 : [];
  });
}

/** Matches the first word of every command and directive that may have a password. */
export const TAKES_PASSWORDS = new RegExp(
  `^(?:auth|hello|migrate|config|sentinel|acl|user|${DIRECTIVES})$`,
  'i',
);

/** Returns the positions of the passwords in a Redis command or a line of a configuration file. */
export function placesInCommand(words: readonly string[]): readonly number[] {
  if (!TAKES_PASSWORDS.test(words[0] ?? '')) return [];
  const lower = words.map((word) => word.toLowerCase());
  return [...loginPlaces(lower), ...settingPlaces(lower)];
}

/** Returns the positions of the passwords among a program's options. `-a` takes one only in a Redis client. */
export const placesInOptions = (words: readonly string[], isClient: boolean): readonly number[] =>
  words.flatMap((word, at) => (OPTION.test(word) || (isClient && word === '-a') ? at + 1 : []));

export const hasAclRules = ([first = '', second = '']: readonly string[]): boolean =>
  /^(?:user |acl setuser$)/i.test(`${first} ${second}`);

/** Returns the passwords that are a part of a word: of a URL, of `requirepass=…`, or of an ACL rule such as `>…`. */
export function passwordsInWord(word: string, isAclRule: boolean): readonly FoundPassword[] {
  const from = isAclRule && /^[<>#!]./s.test(word) ? 1 : PAIR.exec(word)?.[0].length;
  if (from !== undefined) return [{ from, to: word.length, value: word.slice(from) }];
  if (!word.includes('://')) return [];
  return [...word.matchAll(URL_LOGIN)].map(({ 1: value = '', indices }) => {
    const [start = 0, to = 0] = indices?.[1] ?? [];
    return { from: start, to, value };
  });
}

/** Returns the passwords in each word of a command. With `isOperator`, the words follow `redis-cli --cluster`. */
export function passwordsInArguments(
  words: readonly string[],
  isOperator: boolean,
): readonly (readonly FoundPassword[])[] {
  const places = isOperator ? placesInOptions(words, true) : placesInCommand(words);
  const isAcl = hasAclRules(words);
  return words.map((value, at) =>
    places.includes(at) ? [{ from: 0, to: value.length, value }] : passwordsInWord(value, isAcl),
  );
}
