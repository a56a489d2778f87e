// The exchange in the middle of the stage in words: a command as it was typed and an answer as redis-cli prints it, both cut to
// the room on the stage. Boundary: runs on the page; the worker sends what was on the wire. Pure.
import { formatReply } from '../../runs/rediscli';
import type { Reply } from '../../runs/rediscli';
import { headOf, headOfCommand, headOfReply } from '../../runs/rediscli/head';
import { printable, withEllipsis } from '../../runs/rediscli/printable';
import { hasScriptRun } from '../../runs/rediscli/scriptError';
import { toText } from '../../runs/transcript/bytes';
import { quoteText, withLetters } from '../../runs/transcript/words';
import type { ClientDetails, Followed, FollowedHop } from '../protocol';

export interface Exchange extends Pick<
  Followed,
  'client' | 'program' | 'number' | 'key' | 'slot' | 'done' | 'changedAt'
> {
  /** As typed: `SET foo bar`, shortened for the eye. */
  readonly text: string;
  /** The distinct keys of a person's command, as bytes. */
  readonly keys?: readonly string[];
  readonly hops: readonly Hop[];
}

export interface Hop extends Omit<FollowedHop, 'reply'> {
  /** The answer's text as the wire has it: `MOVED 12182 127.0.0.1:7002`, `OK`, `"Ada"`. */
  readonly answer: string;
  /** A script has run, and ended with this error. */
  readonly isScriptError?: true;
}

const TEXT_LENGTH = 40;

const isScript = ([command = '']: readonly string[]): boolean => /^eval(?:sha)?(?:_ro)?$/i.test(command);

/** Like any other command, a script is known by its first key. */
const withoutScript = (argv: readonly string[], key: string | null): readonly string[] =>
  isScript(argv) ? [...argv.slice(0, 1), ...(key === null ? [] : [key])] : argv;

export const inWords = ({
  client,
  program,
  number,
  argv,
  key,
  slot,
  keys,
  hops,
  done,
  changedAt,
}: Followed): Exchange => ({
  client,
  ...(program !== undefined && { program }),
  number,
  text: commandLine(withoutScript(argv, key)),
  key: key === null ? null : shorten(toText(headOf(key)) ?? quoteText(headOf(key))),
  slot,
  ...(keys && { keys }),
  hops: hops.map(({ reply, ...hop }) => ({
    ...hop,
    answer: reply ? replyLine(argv, reply) : '',
    ...(reply?.type === 'error' && isScript(argv) && hasScriptRun(reply.text) && { isScriptError: true }),
  })),
  done,
  ...(changedAt !== undefined && { changedAt }),
});

/** A command that brings about a pasted state is nobody's request. Each waits for its answer, so all are sent by the last instant. */
const isSetUp = ({ argv, key, hops: [first] }: Followed, setUp: readonly number[] = []): boolean =>
  setUp.length > 0 &&
  key === null &&
  /^(?:SENTINEL (?:SET|REMOVE)|CLUSTER (?:SETSLOT|RESET)) /.test(argv.join(' ')) &&
  (first?.askedAt ?? 0) <= (setUp.at(-1) ?? 0) + CONNECT_US;

/** Time enough to open a connection in such a world. */
const CONNECT_US = 1000;

/** `setUp` has the instants of the actions that only bring about a pasted state. */
export const shownExchanges = (exchanges: readonly Followed[], setUp?: readonly number[]): Exchange[] =>
  exchanges.filter((one) => !isSetUp(one, setUp)).map(inWords);

export type ShownClient = ClientDetails<Exchange>;

export const shownClients = (clients: readonly ClientDetails[] = []): ShownClient[] =>
  clients.map(({ last, lookup, ...client }) => ({
    ...client,
    last: last && inWords(last),
    lookup: lookup && inWords(lookup),
  }));

export const commandLine = (argv: readonly string[]): string =>
  shorten(headOfCommand(argv.slice(0, TEXT_LENGTH)).map(quoteText).join(' '));

export function replyLine(argv: readonly string[], whole: Reply): string {
  const reply = headOfReply(whole);
  return shorten(placeIn(argv, reply) ?? idsIn(argv, reply) ?? answerOf(argv, reply));
}

/** The address of the master in a sentinel's answer: `127.0.0.1:7000`. */
function placeIn([command]: readonly string[], reply: Reply): string | null {
  if (command?.toUpperCase() !== 'SENTINEL' || reply.type !== 'array' || reply.items?.length !== 2)
    return null;
  return reply.items.map((item) => (item.type === 'bulk' ? (item.value ?? '') : '')).join(':');
}

/** The entries of a stream by their IDs. On one line, the numbers of redis-cli's nested lists would be all there is to see. */
function idsIn([command = '']: readonly string[], reply: Reply): string | null {
  const entries = entriesIn(command.toUpperCase(), reply);
  const ids = entries.flatMap((entry) => itemsOf(entry).slice(0, 1));
  return ids.flatMap((id) => (id.type === 'bulk' ? `${id.value} …` : [])).join(', ') || null;
}

const itemsOf = (reply: Reply | undefined): readonly Reply[] =>
  (reply?.type === 'array' && reply.items) || [];

function entriesIn(command: string, reply: Reply): readonly Reply[] {
  if (['XRANGE', 'XREVRANGE', 'XCLAIM'].includes(command)) return itemsOf(reply);
  if (command === 'XAUTOCLAIM') return itemsOf(itemsOf(reply)[1]);
  if (command !== 'XREAD' && command !== 'XREADGROUP') return [];
  const streams = reply.type === 'map' ? reply.pairs : itemsOf(reply).map(itemsOf);
  return streams.flatMap(([, entries]) => itemsOf(entries));
}

/** An error is shown without redis-cli's "(error)", and the lines of a report as one. */
const answerOf = (argv: readonly string[], reply: Reply): string =>
  reply.type === 'error'
    ? printable(reply.text)
    : withLetters(printable(formatReply(reply, argv).replaceAll(/\r?\n/g, ' '))).trimEnd();

const shorten = (text: string): string =>
  text.length > TEXT_LENGTH ? withEllipsis(text.slice(0, TEXT_LENGTH - 1)) : text;
