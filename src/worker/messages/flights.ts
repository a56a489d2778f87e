// Samples the messages between nodes ("flights") for the stage to draw. It keeps every message that decides
// something, and rate-limits heartbeats and streams to a few per second of wall time.
// Source: the messages of engine/cluster and engine/server.
import type { BusMessage, ServerMessage } from '../../engine';
import type { Flight } from '../../engine/record';
import { FLIGHT_STRIDE, flightKinds } from '../protocol';
import type { FlightKind } from '../protocol';
import { watchKind } from './watching';
import type { Places } from './watching';

interface Drawn {
  readonly from: number;
  readonly to: number;
  readonly kind: FlightKind;
  readonly sentAt: number;
  readonly arrivesAt: number | null;
  readonly suspicion: boolean;
  /** The process that the message is about, given by its interned id, its run id or its address. */
  readonly names: number | string | undefined;
}

/** Returns the index of the process with this interned id, run id or address, or -1. */
export type Finder = (name: number | string) => number;

/** The kinds of message that are rate-limited. */
type Thinned = 'ping' | 'suspicion' | 'stream' | 'key';

export interface Flights {
  /**
   * The processes that are drawn on the stage. Clients are not among them: requests.ts follows their
   * requests.
   */
  readonly places: Places;
  drawn: Drawn[];
  /** A token bucket for each kind: how many more may be drawn. Wall time refills it. */
  readonly allowance: Map<Thinned, number>;
  /** The links (`from * 4096 + to`) on which a PING was drawn, so that its PONG is drawn too. */
  readonly awaited: Set<number>;
  /** Virtual µs when arrived messages were last removed to make room. */
  clearedAt: number;
  /** The messages that cuts have just dropped, in order. They are not in the engine's event queue. */
  lost: Flight[];
}

/** How many messages of each kind are drawn per second of wall time. Other kinds have no limit. */
const perSecond: Readonly<Record<Thinned, number>> = { ping: 3, suspicion: 2, stream: 5, key: 8 };
const BURST = 2;
/**
 * From this many servers on, only messages that decide something are drawn, and only for a sample of about a
 * dozen servers.
 */
const MULTITUDE = 100;
const SAMPLE = 12;
/** The maximum number of messages that one frame draws. */
const MOST = 400;
const CLEARED_EVERY_US = 10_000;
/**
 * How long a message that never arrives, because of a cut or a dead process, is drawn in flight (virtual µs).
 */
const LOST_FOR_US = 1000;

export const createFlights = (places: Places): Flights => ({
  places,
  drawn: [],
  allowance: new Map(),
  awaited: new Set(),
  clearedAt: -Infinity,
  lost: [],
});

/**
 * Whether the message is a heartbeat that will not be drawn. This is a fast path, since most messages in a
 * large cluster are.
 */
export function isPassing({ allowance, awaited, places }: Flights, flight: Flight): boolean {
  const message = flight.message as BusMessage | ServerMessage;
  if (message.kind !== 'ping' && message.kind !== 'pong') return false;
  if (places.servers.size >= MULTITUDE) return true;
  if (message.aside.failing && message.aside.failing.size > 0) return false;
  return message.kind === 'ping' ? (allowance.get('ping') ?? BURST) < 1 : awaited.size === 0;
}

/** Returns how a message is drawn, or null if it is never drawn. */
function drawnOf(flight: Flight, { servers, sentinels }: Places): Drawn | null {
  const { from, to, sentAt, arrivesAt } = flight;
  if (!servers.has(from) || !servers.has(to)) return null;
  const message = flight.message as BusMessage | ServerMessage;
  const watch =
    sentinels.has(from) || sentinels.has(to) ? watchKind(flight.message as ServerMessage) : undefined;
  const kind = watch === undefined ? kindOf(message) : watch?.kind;
  if (!kind) return null;
  const many = servers.size;
  if (
    many >= MULTITUDE &&
    (isThinned(kind) || kind === 'pong' || (from + to) % Math.ceil(many / SAMPLE) !== 0)
  )
    return null;
  const suspicion = watch?.suspicion ?? ('gossip' in message && (message.aside.failing?.size ?? 0) > 0);
  const names = message.kind === 'fail' ? message.about : watch?.names;
  return { from, to, kind, sentAt, arrivesAt, suspicion, names };
}

/** Adds a message to those that are drawn, if its kind is drawn and the limits allow it. */
export function takeFlight(flights: Flights, flight: Flight): void {
  const drawn = drawnOf(flight, flights.places);
  if (!drawn || (flights.drawn.length >= MOST && !hasMadeRoom(flights, drawn.sentAt))) return;
  if (isAllowed(flights, drawn)) flights.drawn.push(drawn);
}

/** Remembers a message that will never arrive, so that a paused frame can still draw it for a moment. */
export function takeLost({ lost }: Flights, flight: Flight): void {
  while (lost[0] && lost[0].sentAt + LOST_FOR_US <= flight.sentAt) lost.shift();
  if (lost.length < MOST) lost.push(flight);
}

/** Replaces the sampled messages with all drawable messages that are in flight now. */
export function showExactly(flights: Flights, underWay: readonly Flight[], now: number): void {
  flights.drawn = [...underWay, ...flights.lost].flatMap((flight) => drawnOf(flight, flights.places) ?? []);
  flights.awaited.clear();
  forgetArrived(flights, now);
}

/**
 * Removes the messages that have arrived, and returns whether there is room for another. It is throttled,
 * because scanning all messages for each new one would cost more than the engine itself.
 */
function hasMadeRoom(flights: Flights, now: number): boolean {
  if (now < flights.clearedAt + CLEARED_EVERY_US && now >= flights.clearedAt) return false;
  flights.clearedAt = now;
  forgetArrived(flights, now);
  return flights.drawn.length < MOST;
}

const isThinned = (kind: FlightKind): kind is FlightKind & Thinned => kind in perSecond;

function isAllowed({ allowance, awaited }: Flights, { from, to, kind, suspicion }: Drawn): boolean {
  if (kind === 'pong' && !suspicion) return awaited.delete(to * 4096 + from);
  const thinned = suspicion ? 'suspicion' : kind;
  if (thinned !== 'suspicion' && !isThinned(thinned)) return true;
  const left = allowance.get(thinned) ?? BURST;
  if (left < 1) return false;
  allowance.set(thinned, left - 1);
  if (thinned === 'ping') awaited.add(from * 4096 + to);
  return true;
}

/** Refills the rate limit of each kind of message for `elapsedMs` of wall time. */
export function refill({ allowance }: Flights, elapsedMs: number): void {
  for (const [kind, rate] of Object.entries(perSecond) as [Thinned, number][])
    allowance.set(kind, Math.min(BURST, (allowance.get(kind) ?? BURST) + (rate * elapsedMs) / 1000));
}

/**
 * Returns the kind to draw for a message about the process `about`. A sentinel answers a vote request with
 * the leader that it has chosen. If that is another sentinel, the answer is drawn as a plain PONG.
 */
function shownAs({ kind, to, names }: Drawn, about: number): FlightKind {
  if (names === undefined) return kind;
  if (kind === 'vote' && about !== to) return 'pong';
  return kind === 'update' && about < 0 ? 'ping' : kind;
}

/**
 * Packs the messages that are in flight, or were sent since the last frame, into `Frame.flights`. Then it
 * removes those that have arrived.
 */
export function printFlights(flights: Flights, now: number, find: Finder = () => -1): Float64Array {
  const numbers = new Float64Array(flights.drawn.length * FLIGHT_STRIDE);
  flights.drawn.forEach((drawn, index) => {
    const { from, to, sentAt, arrivesAt, suspicion, names } = drawn;
    const about = names === undefined ? -1 : find(names);
    const kind = flightKinds.indexOf(shownAs(drawn, about));
    const row = [from, to, kind, sentAt, arrivesAt ?? NaN, suspicion ? 1 : 0, about];
    numbers.set(row, index * FLIGHT_STRIDE);
  });
  forgetArrived(flights, now);
  return numbers;
}

function forgetArrived(flights: Flights, now: number): void {
  flights.drawn = flights.drawn.filter(({ arrivesAt, sentAt }) => (arrivesAt ?? sentAt + LOST_FOR_US) > now);
}

/** Returns the kind to draw for a message between two nodes, or null if it is not drawn. */
function kindOf(message: BusMessage | ServerMessage): FlightKind | null {
  switch (message.kind) {
    case 'meet':
      return 'ping';
    case 'ping':
    case 'pong':
    case 'fail':
    case 'update':
    case 'stream':
    case 'snapshot':
      return message.kind;
    case 'authRequest':
      return 'voteRequest';
    case 'authAck':
      return 'vote';
    case 'mfstart':
      return 'handover';
    case 'request':
      return message.argv[0]?.startsWith('RESTORE') ? 'key' : null; // MIGRATE moves a key
    case 'reply':
    case 'push':
    case 'newline':
    case 'publish':
    case 'publishShard':
      return null; // a published message is seen where it is delivered
  }
}
