// Decides which servers and sentinels a model has: those in the pasted output, without leftover ids, plus
// those that the output only counts.
// Boundary: covers names, roles, addresses, slots and epochs. Health, settings and placement have their own
// files.
import { countSlots } from '../../runs/slotRanges.ts';
import { emptyServer } from '../read/index.ts';
import type { IgnoredFact, OpenSlot, SlotRange, Sentinel, Server, Topology } from '../read/index.ts';
import { commandStep } from './assumptions.ts';
import type { AssumptionCollector } from './assumptions.ts';
import { withInferredSlots } from './inferredSlots.ts';
import { failoverInProgressSymptom, manualPromotionSymptom } from './symptoms.ts';

export interface ModelMembers {
  readonly deployment: Topology['deployment'];
  /**
   * The servers: masters by their slots, then their replicas in the same order. Outside a cluster, the
   * clients' master is first.
   */
  readonly servers: readonly Server[];
  readonly sentinels: readonly Sentinel[];
  readonly ignored: readonly IgnoredFact[];
  /** The name of a made-up server in `servers`, which replaces the lost target of a slot move. */
  readonly standIn?: string | undefined;
}

const LAST_SLOT = 16_383;
const MAX_UNLISTED = 99;

export const membersOf = (topology: Topology, gaps: AssumptionCollector): ModelMembers =>
  topology.deployment === 'cluster' ? clusterMembers(topology, gaps) : nonClusterMembers(topology, gaps);

function clusterMembers(topology: Topology, gaps: AssumptionCollector): ModelMembers {
  const all = withInferredSlots(topology);
  assumeNodeListComplete(topology, gaps);
  const followed = new Set(all.map(({ master }) => master));
  const running = new Set(all.filter(({ state }) => state === 'ok').map(addressOf));
  const isLeftover = (server: Server): boolean =>
    server.state === 'handshake' ||
    (server.slots.length === 0 &&
      !followed.has(server.name) &&
      (server.state === 'noaddr' ||
        (server.state !== 'ok' && server.ip !== '' && running.has(addressOf(server)))));
  const known = new Map(all.filter((server) => !isLeftover(server)).map((server) => [server.name, server]));
  const { slotsOf, losers } = settleClaims([...known.values()]);
  const placed = [...known.values()].map((server) => {
    const master = server.role === 'replica' ? topMasterOf(server, known) : null;
    return { ...server, master, slots: master === null ? (slotsOf.get(server.name) ?? []) : [] };
  });
  const servers = withLostTarget(placed, gaps);
  return {
    deployment: 'cluster',
    servers: withEpochs(inOrder(servers), gaps),
    standIn: servers.find(({ name }) => !known.has(name))?.name,
    sentinels: [],
    ignored: [
      ...all.filter(isLeftover).map(({ name }) => ({ what: 'server', name }) as const),
      ...losers.map((name) => ({ what: 'claim', name }) as const),
    ],
  };
}

/**
 * Records the assumption that the list of nodes is complete, if its format may omit some. CLUSTER SLOTS has
 * no failed replicas, and `--cluster check` has only servers that answer, so the others' slots seem unowned.
 */
function assumeNodeListComplete({ servers, read }: Topology, gaps: AssumptionCollector): void {
  if (read.includes('CLUSTER NODES') || read.includes('CLUSTER SHARDS')) return;
  if (read.includes('nodes.conf'))
    return void gaps.assume({ key: 'saved', value: '', ask: commandStep('CLUSTER NODES') });
  const names = servers.filter(({ state }) => state === 'unreachable').map(({ name }) => name);
  const owned = countSlots(servers.flatMap(({ slots }) => slots));
  const isGuess = !read.includes('CLUSTER SLOTS') && (names.length > 0 || owned <= LAST_SLOT);
  gaps.assume({ key: 'unlisted', value: '', names, isGuess, ask: commandStep('CLUSTER NODES') });
}

/** Returns the replicas whose master no node knows, as after CLUSTER FORGET. */
export const masterlessReplicasIn = ({ deployment, servers }: Topology): readonly string[] =>
  servers.flatMap(({ name, role, master, state }) =>
    deployment === 'cluster' && role === 'replica' && !master && state !== 'handshake' && state !== 'noaddr'
      ? name
      : [],
  );

export const addressOf = ({ ip, port }: Pick<Server, 'ip' | 'port'>): string => `${ip}:${port}`;

/**
 * Returns the master at the top of a server's replication chain. While gossip spreads, a replica may seem to
 * copy a replica. Returns null for a loop, or if the output does not name the master.
 */
function topMasterOf({ name, master }: Server, known: ReadonlyMap<string, Server>): string | null {
  const seen = new Set([name]);
  let head = known.get(master ?? '');
  while (head && !seen.has(head.name)) {
    seen.add(head.name);
    const above = known.get(head.master ?? '');
    if (!above) return head.name;
    head = above;
  }
  return null;
}

function isInLoop(server: Server, known: ReadonlyMap<string, Server>): boolean {
  let head = known.get(server.master ?? '');
  for (let left = known.size; head && head !== server && left > 0; left--)
    head = known.get(head.master ?? '');
  return head === server;
}

/**
 * Resolves conflicting claims of slots, and returns each server's slots and the losers. The higher config
 * epoch wins, as among real servers.
 */
function settleClaims(servers: readonly Server[]) {
  const isOwned = new Uint8Array(LAST_SLOT + 1);
  const slotsOf = new Map<string, readonly SlotRange[]>();
  const losers = new Set<string>();
  for (const { name, slots } of servers.toSorted((a, b) => (b.epoch ?? 0) - (a.epoch ?? 0))) {
    const free: [number, number][] = [];
    for (const [first, last] of slots)
      for (let slot = first; slot <= last; slot++) {
        const end = free.at(-1);
        if (isOwned[slot]) losers.add(name);
        else if (end?.[1] === slot - 1) end[1] = slot;
        else free.push([slot, slot]);
        isOwned[slot] = 1;
      }
    slotsOf.set(name, free);
  }
  return { slotsOf, losers: [...losers] };
}

/**
 * Returns the servers with a dead master as the target of slots that migrate to no listed master, adding one
 * if needed. Such a slot accepts no new keys (M4).
 */
function withLostTarget(servers: readonly Server[], gaps: AssumptionCollector): readonly Server[] {
  const known = new Map(servers.map((server) => [server.name, server]));
  const isAstray = ({ slots }: Server, { slot, other }: OpenSlot): boolean =>
    known.get(other)?.master !== null && slots.some(([first, last]) => first <= slot && slot <= last);
  const [astray] = servers.flatMap((server) => server.migrating.filter((open) => isAstray(server, open)));
  if (!astray) return servers;
  const dead = servers.find(
    ({ master, slots, state }) => master === null && slots.length === 0 && state !== 'ok',
  );
  const names = known.has(astray.other) ? [astray.other] : [];
  const name = dead?.name ?? freeName(['stand-in', ...names].join('-for-').slice(0, 36), known);
  if (!dead) gaps.assume({ key: 'stand-in', value: name, names });
  const retargeted = servers.map((server) => ({
    ...server,
    migrating: server.migrating.map((open) => (isAstray(server, open) ? { ...open, other: name } : open)),
  }));
  return dead
    ? retargeted
    : [...retargeted, { ...emptyServer, name, role: 'master', master: null, state: 'fail' }];
}

function inOrder(servers: readonly Server[]): readonly Server[] {
  const firstSlot = ({ slots }: Server): number => slots[0]?.[0] ?? LAST_SLOT + 1;
  const masters = servers
    .filter(({ master }) => master === null)
    .toSorted((a, b) => firstSlot(a) - firstSlot(b));
  const places = new Map(masters.map(({ name }, place) => [name, place]));
  const placeOfMaster = ({ master }: Server): number => places.get(master ?? '') ?? masters.length;
  const replicas = servers.filter(({ master }) => master !== null);
  return [...masters, ...replicas.toSorted((a, b) => placeOfMaster(a) - placeOfMaster(b))];
}

/**
 * Returns the servers with a distinct config epoch for each master, and records that if any was changed. Real
 * masters resolve a collision within seconds, and votes are refused during one.
 */
function withEpochs(servers: readonly Server[], gaps: AssumptionCollector): readonly Server[] {
  let highest = servers.reduce((most, { epoch }) => Math.max(most, epoch ?? 0), 0);
  const taken = new Set<number>();
  const names: string[] = [];
  const numbered = servers.map((server) => {
    if (server.master !== null) return server;
    const epoch = server.epoch === null || taken.has(server.epoch) ? ++highest : server.epoch;
    if (epoch !== server.epoch && server.slots.length > 0) names.push(server.name);
    taken.add(epoch);
    return { ...server, epoch };
  });
  if (names.length > 0) gaps.assume({ key: 'epochs', value: '', names, ask: commandStep('CLUSTER NODES') });
  return numbered;
}

/**
 * Returns how many of the replicas that the sentinels count are no longer this master's. They keep counting
 * one that has become a master, or that follows another server now.
 */
function countMoved({ earlier, read }: Topology, others: readonly Server[], listed: number): number {
  if (earlier?.maybeOutdated.length || read.includes('SENTINEL replicas')) return others.length - listed;
  const rivals = new Set(others.filter(({ role }) => role === 'master').map(({ name }) => name));
  return rivals.size + others.filter((one) => rivals.has(one.master ?? '')).length;
}

function assumeRefused({ servers, watched }: Topology, gaps: AssumptionCollector): void {
  const names = servers.filter(({ isOnlyRefused }) => isOnlyRefused).map(({ name }) => name);
  if (watched && names.length > 0)
    gaps.assume({
      key: 'refused',
      value: '',
      names,
      isGuess: true,
      ask: commandStep(`SENTINEL replicas ${watched.name}`),
    });
}

function nonClusterMembers(topology: Topology, gaps: AssumptionCollector): ModelMembers {
  assumeRefused(topology, gaps);
  const { servers: all, watched, read } = topology;
  const known = new Map(all.map((server) => [server.name, server]));
  const roots = all.filter((server) => server.role === 'master' || topMasterOf(server, known) === null);
  const size = ({ name }: Server): number => all.filter(({ master }) => master === name).length;
  // Servers that copy each other have no master. The model uses one of them as its master, which accepts no
  // writes.
  const looped = all.filter((server) => isInLoop(server, known));
  const master =
    known.get(watched?.master ?? '') ??
    roots.filter(({ role }) => role === 'master').toSorted((a, b) => size(b) - size(a))[0] ??
    looped[0] ??
    ({ ...emptyServer, name: freeName('master', known), role: 'master', master: null } satisfies Server);
  const others = all
    .filter((server) => server !== master)
    .map((server) =>
      roots.includes(server) ? { ...server, master: server.role === 'replica' ? master.name : null } : server,
    );
  const listed = others.filter((server) => server.master === master.name).length;
  const isWhole = read.includes('SENTINEL replicas') || master.offset !== null;
  const counted = Math.max(listed, (watched?.replicas ?? 0) - countMoved(topology, others, listed));
  const isOpen =
    master.refusal !== 'watchedReplica' &&
    !manualPromotionSymptom(topology) &&
    !(failoverInProgressSymptom(topology) && read.includes('SENTINEL replicas')) &&
    (counted > listed || (!isWhole && (watched?.replicas ?? null) === null));
  const replicas = isOpen
    ? Number(
        gaps.assume({
          key: 'replicas',
          value: String(Math.min(counted, listed + MAX_UNLISTED)),
          input: { type: 'number', min: listed, max: listed + MAX_UNLISTED },
          isGuess: true,
          alternatives: [String(counted > listed ? listed : listed + 1)],
          ask: watched
            ? commandStep(`SENTINEL replicas ${watched.name}`)
            : commandStep('INFO replication', master.name),
        }),
      )
    : listed;
  const more = Array.from({ length: replicas - listed }, (_, i): Server => ({
    ...emptyServer,
    name: freeName(`replica-${i + 1}`, known),
    role: 'replica',
    master: master.name,
    link: listed + i < (master.usage?.replicas ?? Infinity) ? null : 'down',
  }));
  const sentinels = sentinelsOf(topology, gaps);
  // In a FAILOVER, the master copies its replica for a while.
  const isLoop = looped.includes(master) && master.refusal !== 'handover';
  return {
    deployment: sentinels.length > 0 ? 'sentinel' : 'replication',
    servers: [{ ...master, master: null, refusal: isLoop ? 'loop' : master.refusal }, ...others, ...more],
    sentinels,
    ignored: [],
  };
}

const freeName = (name: string, known: ReadonlyMap<string, Server>): string =>
  known.has(name) ? freeName(`${name}-x`, known) : name;

const DEFAULT_SENTINEL_COUNT = 3;

/**
 * Returns the sentinels in the pasted output, or else an assumed number of them. A server's INFO does not say
 * whether sentinels watch it.
 */
function sentinelsOf(
  { sentinels, deployment, watched }: Topology,
  gaps: AssumptionCollector,
): readonly Sentinel[] {
  if (sentinels.length > 0) return sentinels;
  const isWatched = deployment === 'sentinel';
  const count = gaps.assume({
    key: 'sentinels',
    value: String(isWatched ? DEFAULT_SENTINEL_COUNT : 0),
    input: { type: 'number', min: Number(isWatched), max: MAX_UNLISTED },
    isGuess: true,
    alternatives: [String(isWatched ? 1 : DEFAULT_SENTINEL_COUNT)],
    ask: commandStep(watched ? `SENTINEL master ${watched.name}` : 'SENTINEL masters'),
  });
  return Array.from({ length: Number(count) }, () => ({
    ip: '',
    port: 0,
    isDown: false,
    host: null,
    zone: null,
  }));
}

/** Returns the model's name for the sentinel at `index`: s1, s2 … Real sentinels have no names. */
export const sentinelName = (index: number): string => `s${index + 1}`;

/**
 * Returns the `address` field for a command on a sentinel, or {} if its address is unknown or made up.
 * The user needs it, since the sentinel's name is in none of the pasted output.
 */
export function sentinelAddress(
  { sentinels, isSimulated }: Topology,
  name: string | null,
): { readonly address?: string } {
  const sentinel = sentinels.find((_, index) => sentinelName(index) === name);
  return sentinel?.ip && !isSimulated ? { address: addressOf(sentinel) } : {};
}

/** Returns the `address` field for a command on a server or sentinel, or {} if it is unknown, made up, or the name. */
export function addressFor(topology: Topology, name: string | null): { readonly address?: string } {
  if (topology.isSimulated) return {};
  const server = topology.servers.findLast((one) => one.name === name);
  if (!server) return sentinelAddress(topology, name);
  const ip = server.ip || server.hostname;
  const address = ip && server.port !== 0 && addressOf({ ip, port: server.port });
  return address && address !== name ? { address } : {};
}
