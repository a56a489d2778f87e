// Follows client requests over their hops. It reads only messages and notes, and is saved with each checkpoint, so it is the same
// however an instant was reached. Boundary: exchanges.ts and pausedRequest.ts choose the one that is shown.
import { failureIn, readSpec, redacted } from '../../engine';
import type { ServerMessage } from '../../engine';
import { isTrafficName } from '../../engine/names';
import type { Flight, Note } from '../../engine/record';
import { splitText } from '../../runs/transcript/words';
import { isGreeting, repeatedBy } from './programRequests';
import type { FollowedHop } from '../protocol';
import type { Places } from './watching';

type RequestMessage = Extract<ServerMessage, { kind: 'request' }>;
type ReplyMessage = Extract<ServerMessage, { kind: 'reply' }>;
type How = FollowedHop['how'];
type Reply = ReplyMessage['reply'];

export interface Request {
  readonly id: number;
  /** Empty for a command that was given to a node and is not sent yet. */
  readonly client: string;
  /** What a real program calls itself. */
  readonly program?: string;
  readonly number: number;
  readonly argv: readonly string[];
  readonly hops: readonly FollowedHop[];
  readonly done: boolean;
  /** The note of a person's command, else 0. */
  readonly cause: number;
  /** When it last changed. */
  readonly at: number;
}

export interface Requests {
  /** The requests that may still change, by id. */
  readonly open: Map<number, Request>;
  /** A person's last command; the other request that changed last; the last one that was redirected or read an old value. */
  own: Request | null;
  latest: Request | null;
  notable: Request | null;
  /** The process whose notes tell about `own`. */
  speaker: string;
  /** When each process last died or froze. */
  readonly stoppedAt: Map<string, number>;
  /** When the role or the state of each process last changed, and under NETWORK the cuts; the latest of all these. */
  readonly changedAt: Map<string, number>;
  lastChangeAt: number;
  /** When a server last started. */
  lastStartAt: number;
}

export const NETWORK = '';

const FOLLOWED_AT_MOST = 256;
/** A client gives up without a message, so a request is forgotten after this long. */
const FORGOTTEN_US = 30_000_000;
const MOST_HOPS = 17;
const MOST_PROCESSES = 65_536;
/** In place of the number that a request gets on the wire. */
const UNSENT = -1;
const ITEMS_READ = 8;
const BYTES_READ = 80;

export const createRequests = (): Requests => ({
  open: new Map(),
  own: null,
  latest: null,
  notable: null,
  speaker: '',
  stoppedAt: new Map(),
  changedAt: new Map(),
  lastChangeAt: 0,
  lastStartAt: -Infinity,
});

export const copyRequests = (all: Requests): Requests => ({
  ...all,
  open: new Map(all.open),
  stoppedAt: new Map(all.stoppedAt),
  changedAt: new Map(all.changedAt),
});

export const isRedirect = ({ how }: FollowedHop): boolean => how === 'moved' || how === 'ask';
export const isNotable = (hop: FollowedHop): boolean => isRedirect(hop) || hop.how === 'stale';

const idOf = (client: number, number: number): number => number * MOST_PROCESSES + client;
const find = ({ own, open }: Requests, id: number): Request | undefined =>
  own?.id === id ? own : open.get(id);

const withLast = ({ hops }: Request, hop: FollowedHop): FollowedHop[] => [...hops.slice(0, -1), hop];

/** An answer that arrives later than this may not have left its server yet, µs. */
export const ARRIVING_US = 10_000;

/** How long a person's command is shown after its last hop, µs. */
export const OWN_US = 5_000_000;

export const endOf = ({ hops, at }: Request): number => hops.at(-1)?.answeredAt ?? at;

/** The engine knows the answer to a long command when the command begins. The picture waits for it. */
export function withoutEarlyAnswer(request: Request, now: number): Request {
  const last = request.hops.at(-1);
  if (!last || endOf(request) <= now + ARRIVING_US) return request;
  return {
    ...request,
    hops: withLast(request, { ...last, how: 'waiting', answeredAt: null, reply: null }),
    done: false,
  };
}

function keep(all: Requests, request: Request): Request {
  all.open.set(request.id, request);
  if (request.cause === 0) {
    all.latest = request;
    if (request.hops.some(isNotable)) all.notable = request;
  } else if (request.cause >= (all.own?.cause ?? 0)) all.own = request;
  return request;
}

function forgetOld({ open }: Requests, now: number): void {
  for (const { id, done, hops, at } of open.values()) {
    const isOver = done ? (hops.at(-1)?.answeredAt ?? at) < now : at < now - FORGOTTEN_US;
    if (!isOver && open.size < FOLLOWED_AT_MOST) return;
    open.delete(id);
  }
}

/** Reads one message, and returns the request that it changes. */
export function followFlight(all: Requests, flight: Flight, places: Places): Request | null {
  const message = flight.message as ServerMessage;
  if (message.kind === 'request' && !places.servers.has(flight.from))
    return onRequest(all, flight, message, places);
  if (message.kind === 'reply' && !places.servers.has(flight.to))
    return onReply(all, flight, message, places);
  return null;
}

function onRequest(
  all: Requests,
  { from, to, sentAt: at }: Flight,
  { argv: sent, aside }: RequestMessage,
  { names, sentinels }: Places,
): Request | null {
  const { exchange: number, program } = aside;
  if (program !== undefined && isGreeting(sent)) return null;
  const argv = program === undefined ? sent : redacted(sent);
  if (number === 0 && !(sentinels.has(to) && argv[0] === 'SENTINEL')) return null;
  const id = idOf(from, number);
  const client = names[from] ?? '';
  const repeated = program === undefined ? undefined : repeatedBy(argv, all.notable);
  const before = repeated ?? (number > 0 ? find(all, id) : undefined);
  const hop: FollowedHop = {
    to: names[to] ?? '',
    askedAt: at,
    answeredAt: null,
    how: 'waiting',
    reply: null,
  };
  const ended = before?.hops.filter(({ how }) => how !== 'waiting').slice(1 - MOST_HOPS);
  const cause = aside.cause > 0 && !isTrafficName(client) ? aside.cause : 0;
  forgetOld(all, at);
  return keep(all, {
    id,
    client,
    ...(program !== undefined && { program }),
    number: repeated?.number ?? number,
    argv,
    hops: ended ? [...ended, hop] : [hop],
    done: false,
    cause,
    at,
  });
}

function onReply(
  all: Requests,
  { from, to, sentAt: at, arrivesAt }: Flight,
  { reply, aside }: ReplyMessage,
  { names }: Places,
): Request | null {
  const found = find(all, idOf(to, aside.exchange));
  const last = found?.hops.at(-1);
  if (!found || last?.how !== 'waiting' || last.to !== names[from] || arrivesAt === null) return null;
  const error = reply.type === 'error' ? reply.text : null;
  const isFailure = found.program === undefined ? error !== null : failureIn(reply) !== null;
  const how = error?.startsWith('ASK ')
    ? 'ask'
    : error?.startsWith('MOVED ')
      ? 'moved'
      : isFailure
        ? 'error'
        : 'ok';
  const written = error !== null && aside.write !== null && { hasWritten: true as const };
  const hops = withLast(found, { ...last, ...written, answeredAt: arrivesAt, how, reply: beginning(reply) });
  return keep(all, { ...found, hops, done: error === null || !isRetried(error), at });
}

/** Answers after which a cluster-aware client asks again by itself. */
const isRetried = (answer: string): boolean =>
  /^(?:MOVED|ASK|CLUSTERDOWN|TRYAGAIN|LOADING|MASTERDOWN) /.test(answer);

/** Reads one note, and returns the request that it changes. */
export function followNote(all: Requests, note: Note): Request | null {
  switch (note.type) {
    case 'command':
      return note.process === 'op' ? null : onCommand(all, note, note.argv); // the operator's line is no Redis command
    case 'typed':
      return onCommand(all, note, commandIn(note.line));
    case 'printed':
      return onPrinted(all, note);
    case 'staleRead':
      return onStaleRead(all, note);
    case 'clientTimeout':
      return onTrouble(all, note, 'timeout');
    case 'clientRefused':
      return onTrouble(all, note, 'refused');
    case 'clientDisconnected':
      return onTrouble(all, note, 'disconnected');
    case 'socketClosed':
      // Requests are not known by their connection. A server that has stopped ends them all.
      if (all.stoppedAt.get(note.by) !== (all.changedAt.get(note.by) ?? NaN)) return null;
      return onTrouble(all, { ...note, to: note.by }, 'disconnected');
    case 'killed':
    case 'unplugged':
    case 'exited':
    case 'frozen':
      all.stoppedAt.set(note.process, note.at);
      onChange(all, note.process, note.at);
      return note.type === 'exited' || note.type === 'killed' ? onEnd(all, note) : null;
    case 'added':
    case 'restarted':
      all.lastStartAt = note.at;
      return onChange(all, note.process, note.at);
    case 'thawed':
    case 'loaded':
    case 'promoted':
    case 'demoted':
    case 'becameMaster':
    case 'becameReplica':
    case 'replicates':
    case 'clusterDown':
    case 'clusterUp':
      return onChange(all, note.process, note.at);
    case 'cut':
    case 'healed':
      return onChange(all, NETWORK, note.at);
    default:
      return null;
  }
}

function onChange(all: Requests, name: string, at: number): null {
  all.changedAt.set(name, at);
  all.lastChangeAt = at;
  return null;
}

/** The Redis command in a typed line, if there is one, without what the shell does with its output. */
function commandIn(line: string): readonly string[] {
  const isCli = /^(?:redis|valkey)-cli(?:\s|$)/.test(line.trimStart());
  const words = splitText(isCli ? line.replace(/ (?:[|&#]|2?>).*/, '') : line) ?? [];
  const first = words.findIndex((word) => /^[\w-]+$/.test(word) && readSpec(word) !== null);
  const isCommand = first === 0 || (first > 0 && isCli && !words.includes('--cluster'));
  return isCommand && !/^(?:quit|help)$/i.test(words[0] ?? '') ? words.slice(first) : [];
}

/** A command counts before it is sent, since it may never get a connection. */
function onCommand(all: Requests, { n, at, process }: Note, argv: readonly string[]): null {
  if (argv.length === 0) return null;
  const client = /^[ct]\d+$/.test(process) ? process : '';
  all.speaker = process;
  all.own = { id: UNSENT, client, number: UNSENT, argv, hops: [], done: false, cause: n, at };
  return null;
}

function failed(request: Request, { to, how, at }: { to: string; how: How; at: number }): Request {
  const last = request.hops.at(-1);
  const hops =
    last?.how === 'waiting'
      ? withLast(request, { ...last, how, answeredAt: at })
      : [...request.hops.slice(1 - MOST_HOPS), { to, how, askedAt: at, answeredAt: at, reply: null }];
  return { ...request, hops, at };
}

/** redis-cli prints nothing when the connection closes after SHUTDOWN. */
function onEnd(all: Requests, { process: to, at }: Note): Request | null {
  const { own } = all;
  const last = own?.hops.at(-1);
  if (own?.argv[0]?.toUpperCase() !== 'SHUTDOWN' || last?.how !== 'waiting' || last.to !== to) return null;
  return keep(all, { ...failed(own, { to, how: 'disconnected', at }), done: true });
}

/** redis-cli tells of a lost connection only on its screen, and without the server's name. */
function onPrinted(all: Requests, { text, causes, at }: Extract<Note, { type: 'printed' }>): Request | null {
  const { own } = all;
  if (!own || !causes.some((cause) => cause === own.cause)) return null;
  const how = text.startsWith('Could not connect')
    ? 'refused'
    : text.startsWith('Error: Server closed')
      ? 'disconnected'
      : null;
  return how && keep(all, { ...failed(own, { to: '', how, at }), done: true });
}

/** A client's note about a node that does not answer belongs to the requests that wait there. */
function onTrouble(
  all: Requests,
  { process, to, at }: Note & { readonly to: string },
  how: How,
): Request | null {
  const { own, speaker, open } = all;
  const waitsThere = ({ hops }: Request) => hops.at(-1)?.how === 'waiting' && hops.at(-1)?.to === to;
  const isConnecting = ({ hops, done }: Request) =>
    !done && how !== 'disconnected' && hops.at(-1)?.how !== 'waiting';
  const hit =
    own && process === speaker && (waitsThere(own) || isConnecting(own))
      ? [own]
      : [...open.values()].filter((each) => each.client === process && waitsThere(each));
  return hit.map((each) => keep(all, failed(each, { to, how, at }))).at(-1) ?? null;
}

/** The client notices an old value itself, once the answer is there. */
function onStaleRead(
  all: Requests,
  { process, from, key, at }: Extract<Note, { type: 'staleRead' }>,
): Request | null {
  const found = [...all.open.values()].findLast(
    ({ client, argv, hops }) => client === process && argv[1] === key && hops.at(-1)?.to === from,
  );
  const last = found?.hops.at(-1);
  if (!found || last?.how !== 'ok') return null;
  return keep(all, { ...found, hops: withLast(found, { ...last, how: 'stale' }), at });
}

/** An answer may be a report on a thousand nodes, but the page shows one line of it. */
function beginning(reply: Reply): Reply {
  if (reply.type === 'array' && reply.items)
    return { ...reply, items: reply.items.slice(0, ITEMS_READ).map(beginning) };
  if (reply.type === 'bulk' && reply.value !== null)
    return { ...reply, value: reply.value.slice(0, BYTES_READ) };
  return reply;
}
