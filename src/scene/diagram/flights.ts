// The kinds of messages as the stage draws them, and how long each has to be seen.
// Source: flightKinds and FLIGHT_STRIDE of src/worker/protocol.ts (a test compares the two).
import { isSentinel, isServer } from '../../story/state/servers';
import type { FlightKind, StageInput } from './stage';
import { votesOf } from './status';

export const flightStride = 7;

export const kindsByNumber = [
  ...(['ping', 'pong', 'fail', 'voteRequest', 'vote', 'update', 'handover'] as const),
  ...(['stream', 'key', 'snapshot'] as const),
] as const satisfies readonly FlightKind[];

/** The kinds of dots. A heartbeat whose gossip names a suspect has a kind of its own. */
export type MoverKind = FlightKind | 'suspicion';

export interface FlightRecord {
  readonly key: string;
  readonly from: string;
  readonly to: string;
  readonly kind: MoverKind;
  /** The node that has failed, or the master that a server is told to follow. */
  readonly about: string | null;
  /** µs */
  readonly sentAt: number;
  /** µs; NaN while the message has no arrival. */
  readonly arrivesAt: number;
}

/** `weight`: the message decides something, so it is large and has words. `data` runs beside the track. */
type Group = 'heartbeat' | 'gossip' | 'weight' | 'data';

interface Manner {
  readonly group: Group;
  /** The shortest time on the way that an eye can follow, wall ms. */
  readonly least: number;
}

const manners: Readonly<Record<MoverKind, Manner>> = {
  ping: { group: 'heartbeat', least: 1500 },
  pong: { group: 'heartbeat', least: 1500 },
  suspicion: { group: 'gossip', least: 1300 },
  fail: { group: 'weight', least: 1000 },
  voteRequest: { group: 'weight', least: 1000 },
  vote: { group: 'weight', least: 900 },
  update: { group: 'weight', least: 1000 },
  handover: { group: 'weight', least: 900 },
  stream: { group: 'data', least: 700 },
  key: { group: 'data', least: 700 },
  snapshot: { group: 'data', least: 900 },
};

export const groupOf = (kind: MoverKind): Group => manners[kind].group;
export const isRoutine = (kind: MoverKind): boolean =>
  manners[kind].group === 'heartbeat' || manners[kind].group === 'data';
export const leastTime = (kind: MoverKind): number => manners[kind].least;

/** How many are drawn at once; more would say nothing new. */
export const crowds: Readonly<Record<Group, number>> = { heartbeat: 12, gossip: 3, weight: 60, data: 16 };

/** With so many nodes, each message is small, and counters stand in for single votes. */
const crowdFrom = 20;
/** With so many nodes, only messages that decide something are drawn, and only a dozen at once. */
const multitudeFrom = 100;
const fewest = 12;

export const isCrowd = ({ nodes }: Pick<StageInput, 'nodes'>): boolean => nodes.length >= crowdFrom;

export function mostOf(group: Group, nodes: number): number {
  if (nodes < multitudeFrom) return crowds[group];
  return group === 'weight' ? fewest : 0;
}

/** A node or a sentinel asks for votes. Everything else steps back meanwhile. */
export const isVoting = ({ nodes }: Pick<StageInput, 'nodes'>): boolean =>
  nodes.some((node) => node.process === 'up' && votesOf(node) !== null);

type Wire = Pick<StageInput, 'nodes' | 'deployment' | 'flights' | 'processes'>;

/** The nodes that suspect another one. Their heartbeats are marked only until a majority has agreed. */
function suspecting({ nodes }: Wire): ReadonlySet<string> {
  return new Set(nodes.flatMap(({ state, suspectedBy }) => (state === 'suspected' ? suspectedBy : [])));
}

/**
 * Draws routine messages as heartbeats. An elected leader of sentinels goes on asking for votes every second, and while slots
 * move, all nodes are told who has them. An update has words only if it goes to a master that was replaced and does not know it.
 */
function routineIn({ nodes, deployment }: Wire): (kind: FlightKind, to: string) => FlightKind {
  const isDecided = nodes.some((node) => isSentinel(node) && node.failover && !votesOf(node));
  const deposed = new Set(nodes.flatMap((node) => (isServer(node) && node.claims ? node.name : [])));
  return (kind, to) => {
    if (kind === 'update' && deployment === 'cluster' && !deposed.has(to)) return 'ping';
    if (!isDecided) return kind;
    return kind === 'voteRequest' ? 'ping' : kind === 'vote' ? 'pong' : kind;
  };
}

export function readFlights(input: Wire): FlightRecord[] {
  const { flights, processes } = input;
  if (flights.length === 0) return [];
  const tellers = suspecting(input);
  const plainOf = routineIn(input);
  const records: FlightRecord[] = [];
  for (let at = 0; at + flightStride <= flights.length; at += flightStride) {
    const [from = 0, to = 0, number = 0, sentAt = 0, arrivesAt = Number.NaN, suspicion = 0, about = -1] =
      flights.subarray(at, at + flightStride);
    const sender = processes[from];
    const receiver = processes[to];
    const sent = kindsByNumber[number];
    if (sender === undefined || receiver === undefined || sent === undefined) continue;
    const plain = plainOf(sent, receiver);
    const tells = suspicion === 1 && (plain === 'ping' || plain === 'pong') && tellers.has(sender);
    const key = `${sender}>${receiver} ${plain} ${sentAt}`;
    records.push({
      key,
      from: sender,
      to: receiver,
      kind: tells ? 'suspicion' : plain,
      about: processes[about] ?? null,
      sentAt,
      arrivesAt,
    });
  }
  return records;
}
