// What each node's own table lacks or has wrong: members, addresses, owners of slots. Source: SPEC S18, S19, E5, E6.
// Boundary: reads only. Nodes share their lists of members and their slot maps, so each of these is read once.
import { nodeAt, nodesOf } from '../../checkers/world.ts';
import type { SeenNode } from '../../checkers/world.ts';
import { clock, myMaster, openAt } from '../../cluster/cluster.ts';
import { votePause } from '../../cluster/voting.ts';
import { deadlines } from '../../cluster/election.ts';
import { gossipFlags, gossipId } from '../../cluster/messages.ts';
import type { BusMessage } from '../../cluster/messages.ts';
import { awaitedOrphan } from '../../cluster/orphans.ts';
import { NOBODY, eachRun, ownerOf } from '../../cluster/slots.ts';
import type { Ownership } from '../../cluster/slots.ts';
import {
  FAIL,
  FAILING,
  HANDSHAKE,
  NOADDR,
  addressOf,
  eachNode,
  hasFlag,
  isMaster,
  isVoter,
  knows,
  masterOf,
} from '../../cluster/table.ts';
import type { Members } from '../../cluster/table.ts';
import { standingOf } from '../../forecast/standing.ts';
import type { Address } from '../../kernel/process.ts';
import { processAtIndex } from '../../kernel/state.ts';
import type { RunState } from '../../kernel/state.ts';
import type { Instant } from '../../kernel/time.ts';
import { databaseAt, countInSlot } from '../../server/keyspace/dataset.ts';
import { backlogBesideWorkload } from '../backlog.ts';
import { endangeredByFix } from './fixRisk.ts';
import type { NodeView, Relations, Range, ServerView } from '../view.ts';
import { traitsOf } from '../../versions/index.ts';

const MAX_NAMED_NODES = 16;
type Coverage = Pick<Relations, 'freeSlots' | 'agrees'>;

function once<Key, Value>(known: Map<Key, Value>, key: Key, read: () => Value): Value {
  const value = known.get(key) ?? read();
  known.set(key, value);
  return value;
}

function coverageOf(
  ownership: Ownership,
  slotsOf: (id: number) => readonly Range[],
  owned: number,
): Coverage {
  const freeSlots: Range[] = [];
  let right = 0;
  let wrong = 0;
  /** By the owner's node ID: how many of its true slot ranges begin before the range being visited. */
  const passed: number[] = [];
  eachRun(ownership, (first, last, id) => {
    if (id === NOBODY) return void freeSlots.push([first, last]);
    const ranges = slotsOf(id);
    let at = passed[id] ?? 0;
    while ((ranges[at]?.[0] ?? first) < first) at++;
    passed[id] = at;
    if (ranges[at]?.[0] === first && ranges[at]?.[1] === last) right += 1;
    else wrong += 1;
  });
  return { freeSlots, agrees: wrong === 0 && right === owned };
}

function rangesOf(ownership: Ownership, owner: number): Range[] {
  const ranges: Range[] = [];
  eachRun(ownership, (first, last, id) => {
    if (id === owner) ranges.push([first, last]);
  });
  return ranges;
}

/** Returns the node IDs of the masters for whose replacement some node has voted within two node timeouts. */
function votedAbout(nodes: readonly SeenNode[], now: number): Set<number> {
  const ids = new Set<number>();
  for (const { cluster, node } of nodes)
    for (const [id, at] of cluster.votedAt) if (now - at < votePause(node)) ids.add(id);
  return ids;
}

/**
 * Whether some node does not know yet whose replica this is. If its link is old, as it stays in a partial
 * resync, only its master is asked.
 */
function isNewReplica(
  run: RunState,
  { server, cluster }: SeenNode['node'],
  members: ReadonlyMap<number, SeenNode>,
): boolean {
  const { master, parameters } = server;
  if (master === null) return false;
  const isOld = master.connectedAt <= Math.max(0, run.now - parameters['cluster-node-timeout'] * 1000);
  const above = myMaster(cluster);
  const asked =
    master.state === 'connected' && isOld ? [members.get(above) ?? []].flat() : [...members.values()];
  return asked.some(
    ({ status, cluster: { table } }) =>
      status === 'up' && knows(table, cluster.id) && masterOf(table, cluster.id) !== above,
  );
}

/** E2. Whether a copy from the replica's master could arrive before that master's FAIL is cleared. */
function isCopiedInTime({ cluster, server }: SeenNode, master: SeenNode | undefined, now: Instant): boolean {
  const failedAt = master && cluster.table.failedAt.get(master.cluster.id);
  if (!master || failedAt === undefined) return false;
  // A master that starts from its append-only file has a new history, so it has to send a full copy.
  const {
    appendonly,
    'repl-diskless-sync': isDiskless,
    'repl-diskless-sync-delay': delay,
  } = master.server.configFile.parameters;
  const copiedAt = clock(now) + (appendonly && isDiskless ? 1000 * delay : 0);
  return copiedAt - failedAt <= 2 * server.parameters['cluster-node-timeout'];
}

function stalenessOf(seen: SeenNode, master: SeenNode | undefined, now: Instant) {
  const isTooOld = master !== undefined && !standingOf(seen.node, now).isFresh;
  return { isTooOld, standsOnceCopied: isTooOld && isCopiedInTime(seen, master, now) };
}

/**
 * E3. Whether the replica's next cron will set an election delay. A forced failover that arrives after that
 * waits it out, and another replica may win meanwhile.
 */
function isAboutToStand({ node, cluster }: SeenNode, now: Instant): boolean {
  const { isAllowed, isFresh } = standingOf(node, now);
  return cluster.table.failedAt.has(myMaster(cluster)) && isAllowed && isFresh;
}

const hasKeysIn = ({ server }: SeenNode, slot: number): boolean =>
  countInSlot(databaseAt(server.dataset, 0), slot) > 0;

/**
 * S6. Whether the master has lost every slot that it migrates, and only its replicas still have their keys. A
 * master drops the keys of a slot that it loses.
 */
function hasLeftKeys(source: SeenNode, nodes: readonly SeenNode[]): boolean {
  const { id, ownership } = source.cluster;
  const { migrating } = openAt(source.cluster);
  const isLeft = (slot: number): boolean =>
    ownerOf(ownership, slot) !== id &&
    !hasKeysIn(source, slot) &&
    nodes.some((one) => myMaster(one.cluster) === id && hasKeysIn(one, slot));
  return migrating.size > 0 && [...migrating.keys()].every(isLeft);
}

const openSlotsOf = (seen: SeenNode, nodes: readonly SeenNode[]): Partial<Relations> => ({
  migrating: [...openAt(seen.cluster).migrating.keys()],
  importing: [...openAt(seen.cluster).importing.keys()],
  hasLeftKeys: hasLeftKeys(seen, nodes),
});

/**
 * Returns the names of the nodes that a dead or frozen node considers failed or suspect: by its table, and by
 * the packets that it has yet to read. Empty for a running node.
 */
function verdictsOf(
  run: RunState,
  { index, status, cluster: { table } }: SeenNode,
  members: ReadonlyMap<number, SeenNode>,
): Partial<Relations> {
  if (status === 'up') return {};
  const failed = new Set<number>();
  const suspect = new Set(table.suspects);
  if (table.failed > 0)
    eachNode(table, (id) => {
      if (hasFlag(table, id, FAIL)) failed.add(id);
    });
  for (const input of backlogBesideWorkload(run, processAtIndex(run, index))) {
    const packet = input.type === 'message' ? (input.message as BusMessage) : null;
    if (packet?.kind === 'fail') failed.add(packet.about);
    // G8. Only the gossip of a master is a failure report.
    else if (packet && 'gossip' in packet && packet.header.replicaOf === 0)
      for (const entry of packet.gossip) if (gossipFlags(entry) & FAILING) suspect.add(gossipId(entry));
  }
  const named = (ids: ReadonlySet<number>): string[] =>
    [...ids].slice(0, MAX_NAMED_NODES).flatMap((id) => members.get(id)?.name ?? []);
  return { heldFailed: named(failed), heldSuspect: named(suspect) };
}

/** S30. The ids that running nodes tell others to forget. */
const spreadBans = (nodes: readonly SeenNode[], nowMs: number): ReadonlySet<number> =>
  new Set(
    nodes.flatMap(({ status, server, cluster: { forgotten } }) =>
      status === 'up' && forgotten.size > 0 && traitsOf(server).spreadsForget
        ? [...forgotten].flatMap(([id, { until }]) => (until >= Math.floor(nowMs / 1000) ? id : []))
        : [],
    ),
  );

/** Returns the names of the first few members that are missing from a node's table. */
const unknownMemberNames = (members: readonly SeenNode[], { cluster }: SeenNode): string[] =>
  members
    .filter((other) => !knows(cluster.table, other.cluster.id))
    .slice(0, MAX_NAMED_NODES)
    .map(({ name }) => name);

export function membershipIn(
  run: RunState,
  views: readonly ServerView[],
): (view: NodeView, movedFrom: Address | null) => Partial<Relations> {
  const nodes = nodesOf(run);
  const members = nodes.filter(({ cluster }) => cluster.table.members.ids.length > 1);
  const membersById = new Map(members.map((node) => [node.cluster.id, node]));
  const slots = new Map<number, ServerView['slots']>();
  for (const [at, { cluster }] of nodes.entries())
    if (!slots.get(cluster.id)?.length) slots.set(cluster.id, views[at]?.slots ?? []);
  const owned = views.reduce((sum, view) => sum + view.slots.length, 0);
  const now = clock(run.now as Instant);
  const voted = votedAbout(nodes, now);
  const lost = new Map<Members, number[]>();
  const lacked = new Map<Members, string[]>();
  const covered = new Map<Ownership, Coverage>();
  const answering = new Set(nodes.flatMap(({ status, cluster }) => (status === 'up' ? cluster.address : [])));
  const endangered = endangeredByFix(members);
  const banned = spreadBans(nodes, now);
  return ({ index }, movedFrom) => {
    const seen = nodeAt(run, index) as SeenNode;
    const { node, cluster } = seen;
    const { id, table, ownership, election } = cluster;
    const lacks = (): string[] => unknownMemberNames(members, seen);
    const unaware = movedFrom === null ? [] : members.filter(hasOldAddressOf(seen)).slice(0, MAX_NAMED_NODES);
    const master = myMaster(cluster);
    const lostIds = once(lost, table.members, () => [...table.members.ids].filter((one) => !slots.has(one)));
    const isAlone = table.members.ids.length === 1;
    const stillListed =
      isAlone && members.some((other) => other.status !== 'dead' && knows(other.cluster.table, id));
    return {
      orphanedSlots: master === NOBODY || slots.has(master) ? [] : rangesOf(ownership, master),
      addressUnknown: unaware.length > 0,
      unawarePeers: unaware.map(({ name }) => name),
      manualFailover: cluster.attempt !== null,
      lacks: table.members.ids.length > 1 ? once(lacked, table.members, lacks) : [],
      isBanned: banned.has(id),
      stillListed,
      isSeparate: isAlone && !stillListed && isVoter(table, id) && !slots.get(id)?.length,
      listsLostMaster: lostIds.some((one) => isMaster(table, one)),
      listsStaleId: lostIds.some(
        (one) => !hasFlag(table, one, NOADDR | HANDSHAKE) && answering.has(addressOf(table, one)),
      ),
      ...openSlotsOf(seen, nodes),
      mayLoseKeysToFix: endangered.has(index),
      ...stalenessOf(seen, membersById.get(master), run.now as Instant),
      ...verdictsOf(run, seen, membersById),
      spareFor: membersById.get(awaitedOrphan(node))?.name ?? null,
      mustWait:
        isNewReplica(run, node, membersById) ||
        voted.has(master) ||
        isAboutToStand(seen, run.now as Instant) ||
        now - election.startsAt <= deadlines(node).retry,
      ...once(covered, ownership, () => coverageOf(ownership, (owner) => slots.get(owner) ?? [], owned)),
    };
  };
}

const hasOldAddressOf =
  ({ cluster }: SeenNode) =>
  ({ status, cluster: peer }: SeenNode): boolean =>
    status === 'up' &&
    peer !== cluster &&
    knows(peer.table, cluster.id) &&
    addressOf(peer.table, cluster.id) !== cluster.address;
