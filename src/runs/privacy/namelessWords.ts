// Hides names, addresses, ids and users in the arguments of commands, so that they mean the same in the renamed run.
// Boundary: a number is a port or a name only where its place says so. Keys and values stay, unless they name a server.
// Forty hex digits in a command about keys, channels or scripts are no node id.
import type { Aliases } from './aliases.ts';
import { firstKey, isPlainDirective, sha1 } from '../../engine/index.ts';
import type { Config } from '../../engine/config.ts';
import { isPasswordDirective } from './passwords/commands.ts';
import { isPrivateWord } from './privateWords.ts';

/** The node ids that the simulation has made up. */
export type OwnIds = Pick<ReadonlySet<string>, 'has'>;

export interface TypedHiding {
  /**
   * Hides the names in the words of a command. With `isOperator`, they follow `redis-cli --cluster`, which
   * takes a server's name for its address.
   */
  words(words: readonly string[], isOperator?: boolean): readonly string[];
  /** Hides the names in a line of a shell or of redis-cli. */
  line(line: string): string;
  /** Hides the names in free text, such as a headline, also where they are part of a longer name. */
  text(text: string): string;
}

interface KnownNames {
  readonly aliases: Aliases;
  readonly names: ReadonlySet<string>;
  readonly ips: ReadonlySet<string>;
  readonly ports: ReadonlyMap<string, string>;
  /**
   * Maps server names, hosts, zones and free-text settings to their aliases. It has only those that cannot be
   * taken for an ordinary word or a number.
   */
  readonly telling: ReadonlyMap<string, string>;
  /** Maps the SHA of each script in which a name was hidden to its new SHA. */
  readonly scripts: Map<string, string>;
  id(id: string): string;
}

const NODE_ID = /\b[\da-f]{40}\b/gi;
const IPV4 = /^\d{1,3}(?:\.\d{1,3}){3}$/;
const URL_USER = /(?<=\b(?:redis|valkey)s?:\/\/)[^:@/]+(?=:[^/]*@)/g;
const BUS_OFFSET = 10_000;
const isTelling = (word: string): boolean =>
  word.length > 2 && !/^(?:\d+|master|replica|default)$/i.test(word);

function knownOf({ servers, parameters }: Config, aliases: Aliases, ownIds: OwnIds): KnownNames {
  const texts = [parameters, ...servers.map((server) => server.parameters)]
    .flatMap((settings) => Object.entries(settings))
    .filter(([name, value]) => !isPasswordDirective(name) && !isPlainDirective(name, value))
    .flatMap(([, value]) => (isTelling(value) ? value : []));
  const telling = [
    ...texts.map((text) => [text, aliases.word(text)] as const),
    ...servers.flatMap(({ zone }) => (zone === null ? [] : [[zone, aliases.zone(zone)] as const])),
    ...servers.flatMap(({ host }) => (host === null ? [] : [[host, aliases.host(host)] as const])),
    ...servers.map(({ name }) => [name, aliases.name(name)] as const),
  ];
  return {
    aliases,
    names: new Set(servers.map(({ name }) => name)),
    ips: new Set(servers.map(({ ip }) => ip)),
    ports: new Map([
      ...servers.map(({ port, bus }) => [`${bus}`, `${aliases.port(port) + BUS_OFFSET}`] as const),
      ...servers.map(({ port }) => [`${port}`, `${aliases.port(port)}`] as const),
    ]),
    telling: new Map(telling.filter(([word]) => isTelling(word))),
    scripts: new Map(),
    id: (id) => (ownIds.has(id) ? id : aliases.id(id)),
  };
}

const isAddress = (word: string, { ips }: KnownNames): boolean =>
  ips.has(word) || IPV4.test(word) || word === 'localhost';

/** Matches an address with its port, or a run of the characters that names have. */
const piece = /(\[[\da-f:]+\]|[\da-f]*:[\da-f]*:[\da-f:]*[\da-f]|[\w.-]+)(?::(\d+)(?:@(\d+))?(?![\w.]))?/gi;

function hideText(text: string, isData: boolean, known: KnownNames): string {
  const { aliases, ports, telling } = known;
  const portOf = (port: string): string => ports.get(port) ?? port;
  const hideAddress = (ip: string): string => (ip === 'localhost' ? ip : aliases.ip(ip));
  function hidePiece(whole: string, head: string, port?: string, bus?: string): string {
    const ip = head.replaceAll(/[[\]]/g, '');
    // In fd00::1:6379 the last colon ends the address.
    const [, bare = '', ownPort = ''] = /^(.*):(\d+)$/.exec(ip) ?? [];
    if (!known.ips.has(ip) && known.ips.has(bare)) return `${hideAddress(bare)}:${portOf(ownPort)}`;
    const name = telling.get(head) ?? head.split('.').flatMap((label) => telling.get(label) ?? [])[0];
    const hidden = isAddress(ip, known) || ip.includes('::') ? hideAddress(ip) : name;
    if (hidden === undefined) return whole;
    return hidden + (port ? `:${portOf(port)}` : '') + (bus ? `@${portOf(bus)}` : '');
  }
  const exact = isAddress(text, known) ? undefined : telling.get(text);
  return (
    exact ??
    text
      .replaceAll(URL_USER, (user) => aliases.word(user))
      .replaceAll(NODE_ID, (id) => (isData ? (known.scripts.get(id.toLowerCase()) ?? id) : known.id(id)))
      .replaceAll(piece, hidePiece)
  );
}

const isAboutData = (argv: readonly string[]): boolean =>
  /^(?:eval(?:sha)?(?:_ro)?|script|keys|scan|publish|p?(?:un)?subscribe)$/i.test(argv[0] ?? '') ||
  (!/^cluster$/i.test(argv[0] ?? '') && firstKey(argv) !== null);

/** Matches what comes before the Redis command in a line of a shell. */
const program =
  /^\s*(?:echo\s+|(?:redis|valkey)-cli\s+(?:(?:-[hpaunri]|--user|--pass)\s+\S+\s+|-(?!-cluster)\S+\s+)*)?/;

const commandIn = (text: string): readonly string[] =>
  text.replace(program, '').replaceAll(/["']/g, '').trim().split(/\s+/);

function hideWords(
  words: readonly string[],
  isOperator: boolean,
  isData: boolean,
  known: KnownNames,
): readonly string[] {
  const { aliases, names, ports } = known;
  const lower = words.map((word) => word.toLowerCase());
  const isPort = (at: number): boolean =>
    ports.has(words[at] ?? '') &&
    (/^-p$|port$/.test(lower[at - 1] ?? '') ||
      isAddress(words[at - 1] ?? '', known) ||
      lower[at - 3] === 'meet');
  return words.map((word, at) => {
    const before = lower[at - 1] ?? '';
    if (isPrivateWord(lower, at, word)) return aliases.word(word);
    if (isPort(at)) return ports.get(word) ?? word;
    const [, named = ''] = /^<(.+)>$/.exec(word) ?? [];
    if (names.has(named)) return `<${aliases.name(named)}>`;
    const takesNames =
      (isOperator || lower.includes('--cluster')) &&
      !/^--cluster-(?:slots|replicas|timeout|pipeline)$/.test(before);
    const [name = '', weight] = word.split('=');
    if (takesNames && !isAddress(word, known) && name.split(',').every((each) => names.has(each)))
      return (
        name
          .split(',')
          .map((each) => aliases.name(each))
          .join() + (weight === undefined ? '' : `=${weight}`)
      );
    const hidden = hideText(word, isData, known);
    if (hidden !== word && /^(?:eval|eval_ro|load)$/.test(before))
      known.scripts.set(sha1(word), sha1(hidden));
    return before === '-h' && hidden === word && !isAddress(word, known) ? aliases.word(word) : hidden;
  });
}

const typedWord = /(?:'[^']*'|"(?:\\.|[^"\\])*"|\S)+/g;
const typedCommand = /(?:'[^']*'|"(?:\\.|[^"\\])*"|[^|;&\n])+/g;

/** Hides the names in one command of a typed line. What it prints in quotes may be commands again. */
function hideCommand(command: string, known: KnownNames): string {
  const parts = (command.match(typedWord) ?? []).map((word) => /^(["']?)(.*)\1$/s.exec(word) ?? []);
  const words = parts.map(([, , text = '']) => text);
  const hidden = hideWords(words, false, isAboutData(commandIn(command)), known);
  const prints = words.includes('echo') || words.includes('printf');
  let at = -1;
  return command.replaceAll(typedWord, () => {
    const [, quote = '', text = ''] = parts[++at] ?? [];
    const isScript = prints && /\s/.test(text) && quote !== '' && !/^private\d+$/.test(hidden[at] ?? '');
    const inner = isScript ? text.split(/(\\r\\n|\\n)/).map((line) => hideLine(line, known)) : [hidden[at]];
    return quote + inner.join('') + quote;
  });
}

const hideLine = (line: string, known: KnownNames): string =>
  line.replaceAll(typedCommand, (command) => hideCommand(command, known));

const escapeRegExp = (text: string): string => text.replaceAll(/[^\w\s]/g, '\\$&');

function hideFreeText(text: string, known: KnownNames): string {
  const aliases = new Map(known.telling);
  for (const name of known.names) if (/\D\d/.test(name)) aliases.set(name, known.aliases.name(name));
  const names = [...aliases.keys()].toSorted((a, b) => b.length - a.length).map(escapeRegExp);
  const anyName = new RegExp(`(?<![a-z\\d])(?:${names.join('|') || '(?!)'})(?![a-z\\d])`, 'gi');
  // Addresses come first, since a name may be part of one.
  return text.replaceAll(piece, (whole) => {
    const [, bare = whole, dots = ''] = /^(.*?)(\.*)$/.exec(whole) ?? [];
    const hidden = hideText(bare, true, known);
    return (hidden === bare ? bare.replaceAll(anyName, (name) => aliases.get(name) ?? name) : hidden) + dots;
  });
}

export function typedHiding(config: Config, aliases: Aliases, ownIds: OwnIds): TypedHiding {
  const known = knownOf(config, aliases, ownIds);
  return {
    words: (words, isOperator = false) =>
      hideWords(words, isOperator, !isOperator && isAboutData(words), known),
    line: (line) => hideLine(line, known),
    text: (text) => hideFreeText(text, known),
  };
}
