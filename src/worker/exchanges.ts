// Follows client requests over their hops and picks the one that stands in the middle of the stage: a person's command first,
// then redirects and errors, else a sample every two seconds of wall time. Pure; wall time is handed in.
import { keySlot } from '../engine';
import type { ServerMessage } from '../engine';
import type { Flight, Note } from '../engine/record';
import { replyKind } from './flights';
import type { Followed, FollowedHop } from './protocol';
import type { Places } from './watching';
import { isWorkloadName } from '../engine/names';

type Request = Extract<ServerMessage, { kind: 'request' }>;
type ReplyMessage = Extract<ServerMessage, { kind: 'reply' }>;

type How = FollowedHop['how'];
type Reply = ReplyMessage['reply'];

interface Open {
  readonly client: number;
  readonly number: number;
  readonly argv: readonly string[];
  readonly hops: FollowedHop[];
  done: boolean;
  /** 3 a person's command, 2 redirected, 1 an error, 0 nothing special. */
  rank: 0 | 1 | 2 | 3;
  /** The hop that the picture holds at. */
  held: number | null;
}

export interface Exchanges {
  readonly places: Places;
  /** The latest requests, by client and number. */
  readonly open: Map<string, Open>;
  shown: Open | null;
  /** Wall ms since `shown` came to the middle. */
  age: number;
  /** The next redirect is the one that the picture holds at. */
  favoured: boolean;
}

const FOLLOWED_AT_MOST = 256;
/** How long each is shown: the time that it takes to read, see readMs of diagram/showcase.ts. */
const SAMPLE_MS = 2000;
const REDIRECT_MS = 3600;
/** While every request is refused, the next error waits longer. */
const ERROR_MS = 4000;
/** After a jump to another instant, a request is shown if it was asked at most so long before (virtual µs). */
const RECENT_US = 100_000;
const STEPPED_US = 1_000_000;
/** A workload may try many nodes: only its last hops are shown. A person's command is shown whole. */
const LAST_HOPS = 2;
const ITEMS_READ = 8;
const BYTES_READ = 80;

export const createExchanges = (places: Places): Exchanges => ({
  places,
  open: new Map(),
  shown: null,
  age: 0,
  favoured: false,
});

const keyOf = (client: number, number: number): string => `${client}:${number}`;

/** Reads one message, and takes from it only what is on the wire. `nameOf` gives process names. */
export function followFlight(all: Exchanges, flight: Flight, nameOf: (index: number) => string): void {
  const message = flight.message as ServerMessage;
  const { servers, sentinels } = all.places;
  const isFollowed =
    message.kind === 'request' &&
    (message.aside.exchange > 0 || (sentinels.has(flight.to) && message.argv[0] === 'SENTINEL'));
  if (message.kind === 'request' && isFollowed && !servers.has(flight.from)) {
    onRequest(all, flight, message, nameOf);
  } else if (message.kind === 'reply' && !servers.has(flight.to)) {
    onReply(all, flight, message, nameOf);
  }
}

function onRequest(
  all: Exchanges,
  { from, to, sentAt }: Flight,
  message: Request,
  nameOf: (index: number) => string,
): void {
  const key = keyOf(from, message.aside.exchange);
  const isPersons = message.aside.cause > 0 && !isWorkloadName(nameOf(from));
  const found = all.open.get(key) ?? {
    client: from,
    number: message.aside.exchange,
    argv: message.argv,
    hops: [],
    done: false,
    held: null,
    rank: isPersons ? 3 : all.places.sentinels.has(to) ? 2 : 0, // asking a sentinel for the master is worth seeing
  };
  if (message.argv !== found.argv && message.argv[0]?.toUpperCase() === 'ASKING') return;
  endWaiting(found, 'disconnected', sentAt);
  found.hops.push({ to: nameOf(to), askedAt: sentAt, answeredAt: null, how: 'waiting', reply: null });
  found.done = false;
  all.open.set(key, found);
  if (all.open.size > FOLLOWED_AT_MOST) all.open.delete(all.open.keys().next().value ?? '');
  if (found.rank !== 1) offer(all, found); // a retry after an error is no news
}

function onReply(
  all: Exchanges,
  { from, to, sentAt, arrivesAt }: Flight,
  message: ReplyMessage,
  nameOf: (index: number) => string,
): void {
  const found = all.open.get(keyOf(to, message.aside.exchange));
  if (!found) return;
  const index = found.hops.findLastIndex((hop) => hop.to === nameOf(from) && hop.how === 'waiting');
  const hop = found.hops[index];
  if (!hop) return;
  const kind = replyKind(message.reply);
  const error = message.reply.type === 'error' ? message.reply.text : '';
  const how =
    kind === 'reply' ? 'ok' : kind === 'errorReply' ? 'error' : error.startsWith('ASK ') ? 'ask' : 'moved';
  found.hops[index] = { ...hop, answeredAt: arrivesAt ?? sentAt, how, reply: beginning(message.reply) };
  found.done = kind !== 'redirect' && !isRetried(error);
  if (kind === 'reply' && found.rank === 1) found.rank = 0;
  else raise(found, kind === 'redirect' ? 2 : kind === 'errorReply' ? 1 : 0);
  if (kind === 'redirect' && all.favoured) {
    all.favoured = false;
    found.held = index;
    show(all, found);
  } else offer(all, found);
}

/** Puts the next redirect in the middle, whatever stands there. */
export function favourRedirect(all: Exchanges): void {
  all.favoured = true;
}

/** Answers after which a cluster-aware client asks again by itself. */
const isRetried = (answer: string): boolean => /^(?:CLUSTERDOWN|TRYAGAIN|LOADING|MASTERDOWN) /.test(answer);

const troubles: Partial<Record<Note['type'], How>> = {
  clientTimeout: 'timeout',
  clientRefused: 'refused',
  clientDisconnected: 'disconnected',
};

/** A client's note about a node that does not answer belongs to the requests that wait there. */
export function followNote(all: Exchanges, note: Note, indexOf: (name: string) => number): void {
  if (note.type === 'staleRead') return onStaleRead(all, note, indexOf(note.process));
  const how = troubles[note.type];
  if (how && 'to' in note) {
    for (const found of all.open.values()) {
      const last = found.hops.at(-1);
      if (found.client !== indexOf(note.process) || last?.to !== note.to || last?.how !== 'waiting') continue;
      endWaiting(found, how, note.at);
      raise(found, 1);
      offer(all, found);
    }
  }
}

/** The client notices an old value itself, once the answer is there. */
function onStaleRead(
  all: Exchanges,
  { from, key }: Extract<Note, { type: 'staleRead' }>,
  client: number,
): void {
  const found = [...all.open.values()].findLast(
    ({ argv, hops, ...asked }) => asked.client === client && argv[1] === key && hops.at(-1)?.to === from,
  );
  const last = found?.hops.at(-1);
  if (!found || last?.how !== 'ok') return;
  found.hops[found.hops.length - 1] = { ...last, how: 'stale' };
  raise(found, 2);
  show(all, found);
}

function endWaiting(found: Open, how: How, at: number): void {
  const hop = found.hops.at(-1);
  if (hop?.how === 'waiting') found.hops[found.hops.length - 1] = { ...hop, how, answeredAt: at };
}

function raise(found: Open, rank: Open['rank']): void {
  if (rank > found.rank) found.rank = rank;
}

const stays = [SAMPLE_MS, ERROR_MS, REDIRECT_MS, REDIRECT_MS] as const;

/** Puts an exchange in the middle if it weighs more than the one there, or if that one has had its time. */
function offer(all: Exchanges, found: Open): void {
  const { shown, age } = all;
  if (shown === found) return;
  if (shown && age < stays[shown.rank] && found.rank <= shown.rank) return;
  if (shown && !shown.done && shown.rank === 3 && found.rank < 3) return;
  show(all, found);
}

function show(all: Exchanges, found: Open): void {
  all.shown = found;
  all.age = 0;
}

/** Wall time passes. */
export function ageExchanges(all: Exchanges, elapsedMs: number): void {
  all.age += elapsedMs;
}

/** After a jump to another instant: the latest request, if it is recent. */
export function showLatest(all: Exchanges, now: number): void {
  const latest = [...all.open.values()].findLast(({ hops }) => (hops.at(-1)?.askedAt ?? 0) > now - RECENT_US);
  all.shown = latest ?? null;
  all.age = 0;
}

/** A step may pass over seconds. Then the request from before it gives way to one of the instant that is shown. */
export function showCurrent(all: Exchanges, now: number): void {
  if ((all.shown?.hops.at(-1)?.askedAt ?? now) < now - STEPPED_US) showLatest(all, now);
}

export function forgetExchanges(all: Exchanges): void {
  all.open.clear();
  all.shown = null;
}

/** The request in the middle as the page gets it. With `slotted`, keys have slots. */
export function reportExchanges(
  { shown }: Exchanges,
  nameOf: (index: number) => string,
  slotted: boolean,
): readonly Followed[] {
  if (!shown) return [];
  const { client, number, argv, hops, done, rank } = shown;
  const key = isKeyless(argv[0] ?? '') ? undefined : argv[1];
  return [
    {
      client: nameOf(client),
      number,
      argv,
      key: key ?? null,
      slot: slotted && key !== undefined ? keySlot(key) : null,
      hops: rank === 3 ? hops : reportable(shown),
      done,
    },
  ];
}

/**
 * A workload that was refused tries one node after the other. The page shows that it was refused, and then the answer with the
 * redirect that led to it.
 */
function reportable({ hops, held }: Open): readonly FollowedHop[] {
  if (held !== null) return hops.slice(held);
  const failed = hops.find(({ how }) => isTrouble(how));
  const last = hops.at(-1);
  return failed && last?.how !== 'ok' && last?.how !== 'stale' ? [failed] : hops.slice(-LAST_HOPS);
}

const isTrouble = (how: How): boolean => !['waiting', 'ok', 'stale', 'moved', 'ask'].includes(how);

const isKeyless = (command: string): boolean =>
  /^(?:PING|ECHO|DBSIZE|READONLY|READWRITE|CLUSTER|INFO|ROLE|SENTINEL|COMMAND|ASKING)$/i.test(command);

/** An answer may be a report on a thousand nodes, but the page shows one line of it. */
function beginning(reply: Reply): Reply {
  if (reply.type === 'array' && reply.items)
    return { ...reply, items: reply.items.slice(0, ITEMS_READ).map(beginning) };
  if (reply.type === 'bulk' && reply.value !== null)
    return { ...reply, value: reply.value.slice(0, BYTES_READ) };
  return reply;
}
