// Formats the featured request for the stage: the command as it was typed and each reply as redis-cli prints
// it, both truncated to fit.
// Boundary: pure, and runs on the page. The worker sends what was on the wire.
import { formatReply } from '../../runs/rediscli/index.ts';
import type { Reply } from '../../runs/rediscli/index.ts';
import { headOf, headOfCommand, headOfReply } from '../../runs/rediscli/head.ts';
import { printable, withEllipsis } from '../../runs/rediscli/printable.ts';
import { hasScriptRun } from '../../runs/rediscli/scriptError.ts';
import { toText } from '../../runs/transcript/bytes.ts';
import { quoteText, withLetters } from '../../runs/transcript/words.ts';
import type { ClientDetails, ClientRequest, RequestHop } from '../protocol.ts';

/** A client request with its replies, formatted for the stage. */
export interface Exchange extends Pick<
  ClientRequest,
  'client' | 'program' | 'number' | 'key' | 'slot' | 'done' | 'changedAt'
> {
  /** The command as typed, such as `SET foo bar`, truncated. */
  readonly text: string;
  /** The distinct keys of a user's command, as byte strings. */
  readonly keys?: readonly string[];
  readonly hops: readonly Hop[];
  /** Set if the command has taken a lock: the instant (µs) until which its client counts on holding it. */
  readonly lockedUntil?: number;
}

export interface Hop extends Omit<RequestHop, 'reply'> {
  /** The reply as one line of text, such as `MOVED 12182 127.0.0.1:7002`, `OK` or `"Ada"`. */
  readonly answer: string;
  /** Set if a script has run and ended with this error. */
  readonly isScriptError?: true;
}

const MAX_TEXT_LENGTH = 40;

const isScript = ([command = '']: readonly string[]): boolean => /^eval(?:sha)?(?:_ro)?$/i.test(command);

/** Shortens EVAL and EVALSHA to the command's name and first key. Other commands are returned unchanged. */
const withoutScript = (argv: readonly string[], key: string | null): readonly string[] =>
  isScript(argv) ? [...argv.slice(0, 1), ...(key === null ? [] : [key])] : argv;

/** Finds the usual lock: a SET with NX and a time to live, which has got OK. Its time counts from the request. */
function lockOf([command = '', , , ...options]: readonly string[], hop: RequestHop | undefined) {
  const words = options.join(' ');
  const [, unit, ttl] = /\b([EP])X (\d+)/i.exec(words) ?? [];
  const isLock = /^SET$/i.test(command) && /\bNX\b/i.test(words) && unit !== undefined;
  if (!isLock || hop?.reply?.type !== 'simple') return null;
  return { lockedUntil: hop.askedAt + Number(ttl) * (/E/i.test(unit) ? 1_000_000 : 1000) };
}

export const formatRequest = ({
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
}: ClientRequest): Exchange => ({
  client,
  ...(program !== undefined && { program }),
  number,
  text: formatCommandLine(withoutScript(argv, key)),
  key: key === null ? null : shorten(toText(headOf(key)) ?? quoteText(headOf(key))),
  slot,
  ...(keys && { keys }),
  hops: hops.map(({ reply, ...hop }) => ({
    ...hop,
    answer: reply ? formatReplyLine(argv, reply) : '',
    ...(reply?.type === 'error' && isScript(argv) && hasScriptRun(reply.text) && { isScriptError: true }),
  })),
  done,
  ...lockOf(argv, hops.at(-1)),
  ...(changedAt !== undefined && { changedAt }),
});

/**
 * Whether the request is a setup command, which only recreates an audited deployment's state and so is
 * hidden. `setUp` has the instants of the setup actions. Each such action waits for its reply, so all setup
 * commands have been sent by the last of these instants.
 */
const isSetupCommand = (
  { argv, key, hops: [first] }: ClientRequest,
  setUp: readonly number[] = [],
): boolean =>
  setUp.length > 0 &&
  key === null &&
  /^(?:SENTINEL (?:SET|REMOVE)|CLUSTER (?:SETSLOT|RESET)) /.test(argv.join(' ')) &&
  (first?.askedAt ?? 0) <= (setUp.at(-1) ?? 0) + CONNECT_US;

/** Enough time to open a connection in a world that is built from an audited deployment. */
const CONNECT_US = 1000;

/**
 * Formats requests for the stage, and leaves out setup commands. `setUp` has the instants of the actions that
 * only recreate an audited deployment's state.
 */
export const formatExchanges = (exchanges: readonly ClientRequest[], setUp?: readonly number[]): Exchange[] =>
  exchanges.filter((one) => !isSetupCommand(one, setUp)).map(formatRequest);

export type FormattedClient = ClientDetails<Exchange>;

export const formatClients = (clients: readonly ClientDetails[] = []): FormattedClient[] =>
  clients.map(({ last, lookup, ...client }) => ({
    ...client,
    last: last && formatRequest(last),
    lookup: lookup && formatRequest(lookup),
  }));

export const formatCommandLine = (argv: readonly string[]): string =>
  shorten(headOfCommand(argv.slice(0, MAX_TEXT_LENGTH)).map(quoteText).join(' '));

export function formatReplyLine(argv: readonly string[], whole: Reply): string {
  const reply = headOfReply(whole);
  return shorten(masterAddressIn(argv, reply) ?? streamIdsIn(argv, reply) ?? replyOnOneLine(argv, reply));
}

/**
 * Returns the master's address in a sentinel's reply, such as `127.0.0.1:7000`, or null for any other reply.
 */
function masterAddressIn([command]: readonly string[], reply: Reply): string | null {
  if (command?.toUpperCase() !== 'SENTINEL' || reply.type !== 'array' || reply.items?.length !== 2)
    return null;
  return reply.items.map((item) => (item.type === 'bulk' ? (item.value ?? '') : '')).join(':');
}

/**
 * Returns the IDs of the stream entries in a reply as one line, or null if it has none. In redis-cli's
 * format, one line would show only the numbering of nested lists.
 */
function streamIdsIn([command = '']: readonly string[], reply: Reply): string | null {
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

/** Formats a reply as redis-cli does, but on one line, and without "(error)" before an error. */
const replyOnOneLine = (argv: readonly string[], reply: Reply): string =>
  reply.type === 'error'
    ? printable(reply.text)
    : withLetters(printable(formatReply(reply, argv).replaceAll(/\r?\n/g, ' '))).trimEnd();

const shorten = (text: string): string =>
  text.length > MAX_TEXT_LENGTH ? withEllipsis(text.slice(0, MAX_TEXT_LENGTH - 1)) : text;
