// The command that follows an answer's advice, such as the same command with keys that share a hash tag. Pure.
// Boundary: loaded on demand. advises.ts says which answers have advice.
import { hasTag } from '../../engine/server/keyspace/slot.ts';
import { quoteText } from '../../runs/transcript/words.ts';
import { closestCommandName } from '../commands/commandNames.ts';
import { parseFieldInput } from '../commands/fieldInput.ts';
import type { Note } from '../state/run.ts';
import type { AdvisingReason } from './advises.ts';
import { tagOf } from './commandPlacement.ts';
import { scriptLoadedAs } from './pastCause.ts';
import type { UserCommand } from './userCommand.ts';

type Argv = readonly string[];

export interface AdviceInput {
  readonly command: UserCommand;
  /** The indexes of the keys in the command's arguments. A value may look the same as a key. */
  readonly keyPositions: readonly number[];
  readonly notes: readonly Note[];
}

/**
 * Returns a function that gives each of these keys the same hash tag, and keeps different keys different. Braces go
 * around a common prefix if there is one, as in {user}:42. Otherwise a tag goes in front, where it is always the
 * first.
 */
function taggerFor(keys: Argv): (key: string) => string {
  const [prefix] = /^[^{}:]+(?=:)/.exec(keys[0] ?? '') ?? [];
  if (prefix && keys.every((key) => key.startsWith(`${prefix}:`)))
    return (key) => `{${prefix}}${key.slice(prefix.length)}`;
  const tag = tagOf(keys.find(hasTag) ?? 'tag');
  const tagged = (key: string): string => `{${tag}}:${key}`;
  if (keys.some((key) => keys.includes(tagged(key)))) return tagged;
  return (key) => (hasTag(key) && tagOf(key) === tag ? key : tagged(key));
}

function withSharedTag({ command: { argv }, keyPositions }: AdviceInput): Argv | null {
  const tag = taggerFor(argv.filter((_, at) => keyPositions.includes(at)));
  return keyPositions.length > 1
    ? argv.map((word, at) => (keyPositions.includes(at) ? tag(word) : word))
    : null;
}

/** Where the last argument of a command begins, for the commands that end with one free text. */
const TEXT_POSITIONS: readonly (readonly [RegExp, number])[] = [
  [/^(?:ECHO|PING)$/, 1],
  [/^(?:M?SET(?:NX)?|GETSET|APPEND|S?PUBLISH|SISMEMBER)$/, 2],
  [/^(?:P?SETEX|HM?SET|HSETNX|LSET|LREM|SETRANGE)$/, 3],
];

/** Matches the options with which a SET may end. */
const SET_OPTIONS = /(?: (?:[NX]X|GET|KEEPTTL|[EP]X(?:AT)? \d+))+$/i;

function withQuotedText({ command: { name, argv } }: AdviceInput): Argv | null {
  const [, at] = TEXT_POSITIONS.find(([names]) => names.test(name)) ?? [];
  if (at === undefined || argv.length < at + 2) return null;
  const options = (name === 'SET' && SET_OPTIONS.exec(argv.slice(at).join(' '))?.[0].trim().split(' ')) || [];
  const end = argv.length - options.length;
  const areWords = options.every((word, index) => word === argv[end + index]);
  return [
    ...argv.slice(0, at),
    argv.slice(at, areWords ? end : undefined).join(' '),
    ...(areWords ? options : []),
  ];
}

/** EVAL takes the script to the server that has the keys, whichever that is. */
function withWholeScript({ command: { name, argv, note }, notes }: AdviceInput): Argv | null {
  const script = scriptLoadedAs(argv[1] ?? '', note, notes);
  return script === undefined ? null : [name.replace('SHA', ''), script, ...argv.slice(2)];
}

function withNextCursor({ command: { argv, reply } }: AdviceInput): Argv | null {
  const cursor = reply?.type === 'array' ? reply.items?.[0] : undefined;
  return cursor?.type === 'bulk' && cursor.value !== null ? argv.with(1, cursor.value) : null;
}

const again = ({ command }: AdviceInput): Argv => command.argv;

const advisers: Readonly<Record<AdvisingReason, (input: AdviceInput) => Argv | null>> = {
  crossSlot: withSharedTag,
  unquotedValue: withQuotedText,
  unquotedArguments: withQuotedText,
  misspelled: ({ command: { name, argv } }) => argv.with(0, closestCommandName(name) ?? name),
  // With several keys, the error does not say which one it means.
  wrongType: ({ command: { keys } }) => (keys.length === 1 ? ['TYPE', ...keys] : null),
  partialScan: withNextCursor,
  queued: () => ['EXEC'],
  scriptElsewhere: withWholeScript,
  scriptForgotten: withWholeScript,
  diedWhileBlocked: again,
  unanswered: again,
};

export interface Advice {
  readonly argv: Argv;
  /** The command as a person would type it. */
  readonly line: string;
}

/** Returns the command that the reason advises, or null if there is none that the field could send. */
export function adviceFor(reason: AdvisingReason, input: AdviceInput): Advice | null {
  const argv = advisers[reason](input);
  const line = argv?.map(quoteText).join(' ') ?? '';
  return argv && parseFieldInput(line).type === 'command' ? { argv, line } : null;
}
