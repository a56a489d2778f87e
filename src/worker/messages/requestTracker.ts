// Tracks client requests over their hops. A hop is one attempt at one server, with its reply or failure.
// The tracker reads only messages and notes and is saved with each checkpoint, so it is the same however an
// instant was reached.
// Boundary: featuredRequestPicker.ts and pausedRequest.ts pick the request that is shown.
import { failureIn, readSpec, redacted } from '../../engine/index.ts';
import type { ServerMessage } from '../../engine/index.ts';
import { isAction } from '../../engine/actions/notes.ts';
import { isClientName, isTerminalName, isTrafficName } from '../../engine/names.ts';
import type { Flight, Note } from '../../engine/record.ts';
import { splitText } from '../../runs/transcript/words.ts';
import { isConnectionSetup, findRepeatedRequest } from './programRequests.ts';
import type { RequestHop } from '../protocol.ts';
import type { ProcessIndex } from './sentinelFlights.ts';
import { REPLY_ARRIVAL_US } from './replyAge.ts';

type RequestMessage = Extract<ServerMessage, { kind: 'request' }>;
type ReplyMessage = Extract<ServerMessage, { kind: 'reply' }>;
type HopOutcome = RequestHop['how'];
type Reply = ReplyMessage['reply'];

export interface TrackedRequest {
  readonly id: number;
  /** The client's name. It is empty for a command that was addressed to a node and is not sent yet. */
  readonly client: string;
  /** The name that a real program gives itself. */
  readonly program?: string | undefined;
  readonly number: number;
  readonly argv: readonly string[];
  readonly hops: readonly RequestHop[];
  readonly done: boolean;
  /** The number of the note of a user's command, or 0 for any other request. */
  readonly cause: number;
  /** The instant at which the request last changed. */
  readonly at: number;
}

export interface RequestTracker {
  /** The requests that may still change, by id. */
  readonly open: Map<number, TrackedRequest>;
  /** The user's last command, or null. */
  own: TrackedRequest | null;
  /** The request that changed last, apart from the user's command. */
  latest: TrackedRequest | null;
  /** The last request, apart from the user's command, that was redirected or read a stale value. */
  notable: TrackedRequest | null;
  /** The name of the process whose notes report on the user's last command (`own`). */
  speaker: string;
  /** When each process last died or froze. */
  readonly stoppedAt: Map<string, number>;
  /**
   * When each process last changed its role or state, and when the cuts did (under the key `NETWORK_KEY`).
   */
  readonly changedAt: Map<string, number>;
  /** The latest instant in `changedAt`. */
  lastChangeAt: number;
  /** When a server last started. */
  lastStartAt: number;
  /** The number of the latest action's note. */
  lastAction: number;
}

export const NETWORK_KEY = '';

const MAX_OPEN_REQUESTS = 256;
/** An unfinished request is dropped after this long, since a client gives up without sending a message. */
const FORGET_AFTER_US = 30_000_000;
const MAX_HOPS = 17;
const MAX_PROCESSES = 65_536;
/** The placeholder for the id and the number of a request that has not been sent yet. */
const UNSENT = -1;
const MAX_REPLY_ITEMS = 8;
const MAX_REPLY_BYTES = 80;

export const createRequestTracker = (): RequestTracker => ({
  open: new Map(),
  own: null,
  latest: null,
  notable: null,
  speaker: '',
  stoppedAt: new Map(),
  changedAt: new Map(),
  lastChangeAt: 0,
  lastStartAt: -Infinity,
  lastAction: 0,
});

export const copyRequestTracker = (tracker: RequestTracker): RequestTracker => ({
  ...tracker,
  open: new Map(tracker.open),
  stoppedAt: new Map(tracker.stoppedAt),
  changedAt: new Map(tracker.changedAt),
});

export const isRedirect = ({ how }: RequestHop): boolean => how === 'moved' || how === 'ask';
export const isRedirectOrStale = (hop: RequestHop): boolean => isRedirect(hop) || hop.how === 'stale';

const idOf = (client: number, number: number): number => number * MAX_PROCESSES + client;
const find = ({ own, open }: RequestTracker, id: number): TrackedRequest | undefined =>
  own?.id === id ? own : open.get(id);

const withLastHop = ({ hops }: TrackedRequest, hop: RequestHop): RequestHop[] =>
  hops.with(hops.length - 1, hop);

/** How long a user's command is shown after its last hop. */
export const USER_COMMAND_STAYS_US = 5_000_000;

/** Returns when the last hop of a request was answered, or else when the request last changed. */
export const requestEndOf = ({ hops, at }: TrackedRequest): number => hops.at(-1)?.answeredAt ?? at;

/**
 * Returns the request with its last hop set back to waiting, if the reply is not due yet. The engine computes
 * a slow command's reply when the command starts, but the picture must not show it early.
 */
export function withoutEarlyAnswer(request: TrackedRequest, now: number): TrackedRequest {
  const last = request.hops.at(-1);
  if (!last || requestEndOf(request) <= now + REPLY_ARRIVAL_US) return request;
  return {
    ...request,
    hops: withLastHop(request, { ...last, how: 'waiting', answeredAt: null, reply: null }),
    done: false,
  };
}

function storeRequest(tracker: RequestTracker, request: TrackedRequest): TrackedRequest {
  tracker.open.set(request.id, request);
  if (request.cause === 0) {
    tracker.latest = request;
    if (request.hops.some(isRedirectOrStale)) tracker.notable = request;
  } else if (request.cause >= (tracker.own?.cause ?? 0)) tracker.own = request;
  return request;
}

function forgetOld({ open }: RequestTracker, now: number): void {
  for (const { id, done, hops, at } of open.values()) {
    const isOver = done ? (hops.at(-1)?.answeredAt ?? at) < now : at < now - FORGET_AFTER_US;
    if (!isOver && open.size < MAX_OPEN_REQUESTS) return;
    open.delete(id);
  }
}

/** Updates the tracked requests with a message. Returns the request that changed, or null. */
export function trackRequestMessage(
  tracker: RequestTracker,
  flight: Flight,
  places: ProcessIndex,
): TrackedRequest | null {
  const message = flight.message as ServerMessage;
  if (message.kind === 'request' && !places.servers.has(flight.from))
    return onRequest(tracker, flight, message, places);
  if (message.kind === 'reply' && !places.servers.has(flight.to))
    return onReply(tracker, flight, message, places);
  return null;
}

function onRequest(
  tracker: RequestTracker,
  { from, to, sentAt: at }: Flight,
  { argv: sent, aside }: RequestMessage,
  { names, sentinels }: ProcessIndex,
): TrackedRequest | null {
  const { exchange: number, program } = aside;
  if (program !== undefined && isConnectionSetup(sent)) return null;
  const argv = redacted(sent);
  if (number === 0 && !(sentinels.has(to) && argv[0] === 'SENTINEL')) return null;
  const id = idOf(from, number);
  const client = names[from] ?? '';
  const repeated = program === undefined ? undefined : findRepeatedRequest(argv, tracker.notable);
  const before = repeated ?? (number > 0 ? find(tracker, id) : undefined);
  const hop: RequestHop = {
    to: names[to] ?? '',
    askedAt: at,
    answeredAt: null,
    how: 'waiting',
    reply: null,
  };
  const ended = before?.hops.filter(({ how }) => how !== 'waiting').slice(1 - MAX_HOPS);
  const cause = aside.cause > 0 && !isTrafficName(client) ? aside.cause : 0;
  forgetOld(tracker, at);
  return storeRequest(tracker, {
    id,
    client,
    program, // no conditional spread, which is slow at thousands of requests a second
    number: repeated?.number ?? number,
    argv,
    hops: ended ? [...ended, hop] : [hop],
    done: false,
    cause,
    at,
  });
}

function onReply(
  tracker: RequestTracker,
  { from, to, sentAt: at, arrivesAt }: Flight,
  { reply, aside }: ReplyMessage,
  { names }: ProcessIndex,
): TrackedRequest | null {
  const found = find(tracker, idOf(to, aside.exchange));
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
  const hop: RequestHop = { ...last, answeredAt: arrivesAt, how, reply: truncateReply(reply) };
  const hops = withLastHop(
    found,
    error !== null && aside.write !== null ? { ...hop, hasWritten: true } : hop,
  );
  return storeRequest(tracker, { ...found, hops, done: error === null || !isRetried(error), at });
}

/** Whether a cluster-aware client retries by itself after this error. */
const isRetried = (answer: string): boolean =>
  /^(?:MOVED|ASK|CLUSTERDOWN|TRYAGAIN|LOADING|MASTERDOWN) /.test(answer);

/** Updates the tracked requests with a note. Returns the request that changed, or null. */
export function trackRequestNote(tracker: RequestTracker, note: Note): TrackedRequest | null {
  if (isAction(note)) tracker.lastAction = note.n;
  switch (note.type) {
    case 'command':
      return note.process === 'op' ? null : onCommand(tracker, note, note.argv); // the operator's line is no Redis command
    case 'typed':
      return onCommand(tracker, note, commandIn(note.line));
    case 'reply':
      return onFinalReply(tracker, note);
    case 'printed':
      return onPrinted(tracker, note);
    case 'staleRead':
      return onStaleRead(tracker, note);
    case 'clientTimeout':
      return onConnectionFailure(tracker, note, 'timeout');
    case 'clientRefused':
      return onConnectionFailure(tracker, note, 'refused');
    case 'clientDisconnected':
      return onConnectionFailure(tracker, note, 'disconnected');
    case 'socketClosed':
      // Requests are not tracked by connection, so act only if the server has stopped, which ends them all.
      if (tracker.stoppedAt.get(note.by) !== (tracker.changedAt.get(note.by) ?? NaN)) return null;
      return onConnectionFailure(tracker, { ...note, to: note.by }, 'disconnected');
    case 'killed':
    case 'unplugged':
    case 'exited':
    case 'frozen':
      tracker.stoppedAt.set(note.process, note.at);
      onChange(tracker, note.process, note.at);
      return note.type === 'exited' || note.type === 'killed' ? onEnd(tracker, note) : null;
    case 'added':
    case 'restarted':
      tracker.lastStartAt = note.at;
      return onChange(tracker, note.process, note.at);
    case 'thawed':
    case 'loaded':
    case 'promoted':
    case 'demoted':
    case 'becameMaster':
    case 'becameReplica':
    case 'replicates':
    case 'clusterDown':
    case 'clusterUp':
      return onChange(tracker, note.process, note.at);
    case 'cut':
    case 'healed':
      return onChange(tracker, NETWORK_KEY, note.at);
    default:
      return null;
  }
}

function onChange(tracker: RequestTracker, name: string, at: number): null {
  tracker.changedAt.set(name, at);
  tracker.lastChangeAt = at;
  return null;
}

/**
 * Returns the words of the Redis command in a typed line, without pipes or redirections. The list is empty if
 * there is no command.
 */
function commandIn(line: string): readonly string[] {
  const isCli = /^(?:redis|valkey)-cli(?:\s|$)/.test(line.trimStart());
  const words = splitText(isCli ? line.replace(/ (?:[|&#]|2?>).*/, '') : line) ?? [];
  const first = words.findIndex((word) => /^[\w-]+$/.test(word) && readSpec(word) !== null);
  const isCommand = first === 0 || (first > 0 && isCli && !words.includes('--cluster'));
  return isCommand && !/^(?:quit|help)$/i.test(words[0] ?? '') ? words.slice(first) : [];
}

/** Records a user's command before it is sent, since it may never get a connection. */
function onCommand(tracker: RequestTracker, { n, at, process }: Note, argv: readonly string[]): null {
  if (argv.length === 0) return null;
  const client = isClientName(process) || isTerminalName(process) ? process : '';
  tracker.speaker = process;
  tracker.own = { id: UNSENT, client, number: UNSENT, argv, hops: [], done: false, cause: n, at };
  return null;
}

function withFailedHop(
  request: TrackedRequest,
  { to, how, at }: { to: string; how: HopOutcome; at: number },
): TrackedRequest {
  const last = request.hops.at(-1);
  const hops =
    last?.how === 'waiting'
      ? withLastHop(request, { ...last, how, answeredAt: at })
      : [...request.hops.slice(1 - MAX_HOPS), { to, how, askedAt: at, answeredAt: at, reply: null }];
  return { ...request, hops, at };
}

/**
 * Ends the user's SHUTDOWN request when its server exits. redis-cli prints nothing when that connection
 * closes.
 */
function onEnd(tracker: RequestTracker, { process: to, at }: Note): TrackedRequest | null {
  const { own } = tracker;
  const last = own?.hops.at(-1);
  if (own?.argv[0]?.toUpperCase() !== 'SHUTDOWN' || last?.how !== 'waiting' || last.to !== to) return null;
  return storeRequest(tracker, { ...withFailedHop(own, { to, how: 'disconnected', at }), done: true });
}

/** Ends the user's request when its client stops retrying. The last refusal is then the command's reply. */
function onFinalReply(
  tracker: RequestTracker,
  note: Note & { readonly from: string },
): TrackedRequest | null {
  const { own } = tracker;
  if (!own || own.done || !note.causes.some((cause) => cause === own.cause)) return null;
  const last = own.hops.findLastIndex(({ to, how }) => to === note.from && how === 'error');
  return last < 0 ? null : storeRequest(tracker, { ...own, hops: own.hops.slice(0, last + 1), done: true });
}

/**
 * Marks the user's request as failed if redis-cli has printed a connection error. Only this output reveals
 * the failure, and it does not name the server.
 */
function onPrinted(
  tracker: RequestTracker,
  { text, causes, at }: Extract<Note, { type: 'printed' }>,
): TrackedRequest | null {
  const { own } = tracker;
  if (!own || !causes.some((cause) => cause === own.cause)) return null;
  const how = text.startsWith('Could not connect')
    ? 'refused'
    : text.startsWith('Error: Server closed')
      ? 'disconnected'
      : null;
  return how && storeRequest(tracker, { ...withFailedHop(own, { to: '', how, at }), done: true });
}

/**
 * Handles a timeout, a refused connection or a disconnect: marks the client's requests that wait for that
 * server as failed. Returns the last of these requests, or null.
 */
function onConnectionFailure(
  tracker: RequestTracker,
  { process, to, at }: Note & { readonly to: string },
  how: HopOutcome,
): TrackedRequest | null {
  const { own, speaker, open } = tracker;
  const waitsThere = ({ hops }: TrackedRequest) => hops.at(-1)?.how === 'waiting' && hops.at(-1)?.to === to;
  const isConnecting = ({ hops, done }: TrackedRequest) =>
    !done && how !== 'disconnected' && hops.at(-1)?.how !== 'waiting';
  const hit =
    own && process === speaker && (waitsThere(own) || isConnecting(own))
      ? [own]
      : [...open.values()].filter((each) => each.client === process && waitsThere(each));
  return hit.map((each) => storeRequest(tracker, withFailedHop(each, { to, how, at }))).at(-1) ?? null;
}

/**
 * Marks the last hop of the matching read as stale. The client notices an old value only after the reply has
 * arrived.
 */
function onStaleRead(
  tracker: RequestTracker,
  { process, from, key, at }: Extract<Note, { type: 'staleRead' }>,
): TrackedRequest | null {
  const found = [...tracker.open.values()].findLast(
    ({ client, argv, hops }) => client === process && argv[1] === key && hops.at(-1)?.to === from,
  );
  const last = found?.hops.at(-1);
  if (!found || last?.how !== 'ok') return null;
  return storeRequest(tracker, { ...found, hops: withLastHop(found, { ...last, how: 'stale' }), at });
}

/** Truncates a reply. It may be a report on a thousand nodes, but the page shows only one line of it. */
function truncateReply(reply: Reply): Reply {
  if (reply.type === 'array' && reply.items)
    return { ...reply, items: reply.items.slice(0, MAX_REPLY_ITEMS).map(truncateReply) };
  if (reply.type === 'bulk' && reply.value !== null && reply.value.length > MAX_REPLY_BYTES)
    return { ...reply, value: reply.value.slice(0, MAX_REPLY_BYTES) };
  return reply;
}
