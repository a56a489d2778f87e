// What an observer reads off a run: what each node believes, the truth about its process, and what the others hold against it.
// Boundary: reads every node and changes nothing; no process ever sees the result.
import { conversionOf, isConverting } from '../actions/conversion.ts';
import { growthOf } from './growth.ts';
import { awaitedBy } from './lab.ts';
import { headOf } from '../checkers/staleness.ts';
import type { Leaders } from '../checkers/staleness.ts';
import { mastersIn, nodesOf, serversOf } from '../checkers/world.ts';
import type { SeenNode, SeenServer } from '../checkers/world.ts';
import { iAmMaster, myMaster, quorum } from '../cluster/cluster.ts';
import { deadlines } from '../cluster/election.ts';
import type { Ownership } from '../cluster/slots.ts';
import { FAIL, eachNode, hasFlag } from '../cluster/table.ts';
import type { Config } from '../config.ts';
import { cutProcesses } from '../kernel/paths.ts';
import { listenerAt, processAtIndex } from '../kernel/state.ts';
import type { RunState } from '../kernel/state.ts';
import { sentinelViews } from '../world/sentinels.ts';
import { isOperating } from '../actions/operator.ts';
import { countHidden } from '../server/keyspace/imports.ts';
import { clients } from './clients.ts';
import { newLinkView } from './replication/firstCopy.ts';
import { lossesOf } from './data.ts';
import { hotKeyOf } from './load/hotKey.ts';
import { sentinelOutlook } from '../forecast/optionalOutlook.ts';
import { copyLoopOf } from './replication/copyLoops.ts';
import { prospectsOf } from './slotless/prospects.ts';
import { actingMaster, lastRole } from './slotless/roles.ts';
import { rowIn } from './rows.ts';
import { behindOf, lagOf, whyUnmeasured } from './replication/lag.ts';
import { loadOf } from './load/load.ts';
import { endingOf } from './ending.ts';
import {
  copyLoopsOf,
  cutsOf,
  historyOf,
  meterOf,
  monitorOf,
  pastOf,
  rolesOf,
  rowsOf,
  scalingsOf,
  shardOf,
  strainsOf,
  totals,
} from './observers.ts';
import { isNearlyFull } from './load/strains.ts';
import { nodeTimeoutUs } from '../forecast/bus.ts';
import { downBecause, slotMoves } from './slots/duties.ts';
import { toInstant } from '../forecast/candidacy.ts';
import { withVoteShortages } from './failover/majority.ts';
import { withForecasts } from '../forecast/index.ts';
import { outlook } from '../forecast/outlook.ts';
import { highestClaims, rangesByOwner } from './slots/ring.ts';
import type { Claims } from './slots/ring.ts';
import {
  copyProgress,
  isReplica,
  keyCount,
  lacksReplicas,
  memoryUse,
  replicaLink,
  replicationOffset,
} from '../server/index.ts';
import { placementOf } from '../world/zones.ts';
import type { ElectionView, Range, Segment, ServerView, Survey } from './view.ts';
import { withoutSlots } from './slotless/withoutSlots.ts';
import type { ServerAlone } from './slotless/withoutSlots.ts';
import { writeLimitsOf } from './writeLimits.ts';
import { memoryLimitViewOf } from './load/memoryLimit.ts';
import { inEffect } from '../availability/condition.ts';
import { withRelations } from './relations.ts';
import { withCountdowns } from './failover/countdowns.ts';
import { blank } from './blank.ts';
import { copiedBy, holdersOf } from './slots/sharedIds.ts';
import { withService } from './slots/served.ts';
import { migrationsOf } from './slots/migrations.ts';
import { withMessages } from './failover/messages.ts';

export function survey(run: RunState, config: Config): Survey {
  const isCluster = config.deployment === 'cluster';
  const observed = withVoteShortages(run, withRelations(run, observe(run, config)));
  const timed = withCountdowns(run, observed, isCluster);
  return withMessages(run, withForecasts(run, timed, pastOf(run).isTampered), isCluster);
}

function observe(run: RunState, config: Config): Survey {
  if (config.deployment !== 'cluster') {
    const sentinels = config.deployment === 'sentinel' ? sentinelViews(run, config) : [];
    const master = actingMaster(run, rolesOf(run), monitorOf(run));
    const { ring, ...processes } = withoutSlots(
      serverViews(run, config, master?.index ?? -1),
      sentinels,
      master?.name,
    );
    return {
      ...processes,
      ring: withService(run, ring),
      outlook: [],
      cuts: cutsOf(run),
      clients: clients(run),
      totals: totals(run),
      operating: isConverting(run),
      ...settling(run),
    };
  }
  const nodes = nodesOf(run);
  const claims = highestClaims(nodes);
  const doubts = doubtsOf(nodes);
  const cut = cutProcesses(run.paths);
  const byId = holdersOf(nodes);
  const whole = {
    nodes,
    byId,
    claims,
    claimsOf: ownClaims(),
    doubts,
    cut,
    moves: slotMoves(run, nodes),
    config,
  };
  const views = nodes.map((each) => viewOf(run, each, whole));
  return {
    nodes: views,
    sentinels: [],
    ring: withService(run, segments(byId, claims, views)),
    outlook: outlook(run, nodes, { claims, cuts: cutsOf(run), episodes: monitorOf(run).episodes }, views),
    cuts: cutsOf(run),
    clients: clients(run),
    totals: totals(run),
    operating: isOperating(run),
    ...settling(run),
  };
}

/** Returns the views of the servers in a world without a cluster. `master` is the acting master's index. */
function serverViews(run: RunState, config: Config, master: number): ServerAlone[] {
  const servers = serversOf(run);
  const masterOf = mastersIn(servers);
  const cut = cutProcesses(run.paths);
  const endpoint = listenerAt(run, run.endpoint ?? monitorOf(run).master);
  const acting = servers.find(({ index }) => index === master) ?? null;
  return servers.map((seen) => ({
    ...blank,
    ...(config.deployment !== 'sentinel' && { isEndpoint: seen.index === endpoint }),
    ...ownView(run, seen, masterOf(seen), { head: headOf(seen, masterOf), acting }),
    ...lastRole(rolesOf(run), seen),
    ...(config.lab && awaitedBy(run, seen)),
    ...(seen.index === master && { growth: growthOf(run, config) }),
    spare: rolesOf(run).spares.has(seen.name),
    sentinelOutlook: seen.index === master ? sentinelOutlook(run) : null,
    prospects: prospectsOf(run, seen, masterOf(seen), master),
    ...placementOf(config, seen.name),
    id: seen.server.runId,
    shard: 0,
    ...rowIn(rowsOf(run), 0, seen.index),
    configEpoch: 0,
    currentEpoch: 0,
    clusterState: 'ok',
    knows: 0,
    election: null,
    cutOff: cut.has(seen.index),
    memory: seen.status === 'dead' ? 0 : memoryUse(seen.server).total,
  }));
}

const settling = (run: RunState) => run.now < strainsOf(run).settlesAt && { isSettling: true };

/** What a server shows about itself, in a cluster or not. */
function ownView(run: RunState, seen: SeenServer, master: SeenServer | null, leaders: Leaders) {
  const { index, name, status, server, cluster } = seen;
  const episode = status === 'up' ? inEffect(monitorOf(run).episodes[index], run.now) : null;
  const lag = lagOf(seen, master);
  const load = loadOf(meterOf(run), run, index);
  const strains = strainsOf(run).servers.get(index)?.strains;
  const isMaster = cluster === null ? !isReplica(server) : iAmMaster(cluster);
  return {
    index,
    name,
    address: `${server.address.ip}:${server.address.port}`,
    process: status,
    version: server.version,
    role: isMaster ? 'master' : 'replica',
    master: master?.name ?? null,
    offset: replicationOffset(server),
    lag,
    behind: behindOf(
      run,
      seen,
      leaders,
      master?.name === leaders.acting?.name && master === leaders.head ? lag : null,
    ),
    unmeasured: whyUnmeasured(run, seen, leaders),
    linkUp: replicaLink(server).up,
    refusesWrites: status === 'up' && isMaster && lacksReplicas(server),
    ...writeLimitsOf(server),
    ...memoryLimitViewOf(server, status === 'up'),
    condition: episode?.condition ?? null,
    busyWith: episode?.command ?? null,
    hotKey: episode?.condition === 'overloaded' ? hotKeyOf(run, processAtIndex(run, index)) : null,
    pausedBy: episode?.condition === 'paused' ? ([...server.pauses.keys()].at(-1) ?? null) : null,
    history: historyOf(run, index),
    ...lossesOf(run, index),
    ...endingOf(run, seen),
    diskStalled: status !== 'dead' && server.persistence.stalledUntil > run.now,
    ...newLinkView(run, seen, master),
    copying: copyProgress(server),
    copyLoop: copyLoopOf(copyLoopsOf(run), name, server),
    scaling: scalingsOf(run).get(name) ?? null,
    keys: keyCount(server) - countHidden(server.dataset),
    maxmemory: server.parameters.maxmemory,
    commandTime: server.serviceTime.command,
    load,
    isEvicting: load.evicted > 0 && isNearlyFull(server),
    ...(strains && { strains }),
  } satisfies Partial<ServerView>;
}

/** The running nodes that flag one node PFAIL or FAIL. `voters` counts the masters with slots among them. */
interface Doubt {
  readonly by: string[];
  voters: number;
  failed: boolean;
}

function doubtsOf(nodes: readonly SeenNode[]): Map<number, Doubt> {
  const doubts = new Map<number, Doubt>();
  for (const { name, node, status } of nodes) {
    if (status !== 'up') continue;
    const { cluster } = node;
    const votes = iAmMaster(cluster) && (cluster.table.slots[cluster.id] as number) > 0;
    const hold = (about: number, failed: boolean): void => {
      let doubt = doubts.get(about);
      if (!doubt) doubts.set(about, (doubt = { by: [], voters: 0, failed: false }));
      doubt.by.push(name);
      if (votes) doubt.voters += 1;
      if (failed) doubt.failed = true;
    };
    for (const about of cluster.table.suspects) hold(about, false);
    if (cluster.table.failed > 0)
      eachNode(cluster.table, (about) => {
        if (hasFlag(cluster.table, about, FAIL)) hold(about, true);
      });
  }
  return doubts;
}

interface SurveyContext {
  readonly nodes: readonly SeenNode[];
  readonly byId: ReadonlyMap<number, SeenNode>;
  readonly claims: Claims;
  /** The slots that a node claims by its own table. */
  claimsOf(seen: SeenNode): readonly Range[];
  readonly doubts: ReadonlyMap<number, Doubt>;
  readonly moves: ReturnType<typeof slotMoves>;
  readonly cut: ReadonlySet<number>;
  readonly config: Config;
}

/** The master itself, unless another node of its shard has taken its slots. */
function actingFor(run: RunState, master: SeenNode | null, { byId, claims }: SurveyContext): SeenNode | null {
  if (master === null || claims.slots.has(master.cluster.id)) return master;
  const shard = shardOf(run, master.index);
  const owners = [...claims.slots.keys()].flatMap((id) => byId.get(id) ?? []);
  return owners.find(({ index }) => shardOf(run, index) === shard) ?? master;
}

function viewOf(run: RunState, each: SeenNode, whole: SurveyContext): ServerView {
  const { index, status, cluster } = each;
  const doubt = whole.doubts.get(cluster.id);
  const held = whole.byId.get(cluster.id) === each ? whole.claims.slots.get(cluster.id) : undefined;
  const own = whole.claimsOf(each);
  const conversion = conversionOf(run);
  const master = copiedBy(each, whole.nodes, whole.byId);
  const state = doubt?.failed ? 'failed' : doubt ? 'suspected' : status;
  return {
    ...blank,
    ...ownView(run, each, master, { head: master, acting: actingFor(run, master, whole) }),
    ...placementOf(whole.config, each.name),
    ...(conversion?.master === index &&
      conversion.step !== 'done' && { growth: growthOf(run, whole.config) }),
    id: run.texts[cluster.id] ?? '',
    shard: shardOf(run, index),
    ...rowIn(rowsOf(run), shardOf(run, index), index),
    configEpoch: cluster.table.configEpoch[myMaster(cluster) || cluster.id] as number,
    currentEpoch: cluster.currentEpoch,
    slots: held ?? [],
    claims: status === 'dead' || sameRanges(own, held ?? []) ? null : own,
    clusterState: cluster.state,
    downBecause: downBecause(each),
    needsCoverage: each.server.parameters['cluster-require-full-coverage'],
    ...whole.moves.get(index),
    ...migrationsOf(run, each),
    nodeTimeout: nodeTimeoutUs(each),
    knows: cluster.table.members.ids.length,
    suspectedBy: doubt?.by ?? [],
    suspicions: doubt?.voters ?? 0,
    needed: Math.floor(whole.claims.owners / 2) + 1,
    failed: doubt?.failed ?? false,
    state,
    election: electionOf(run, each),
    chosen: false,
    cutOff: whole.cut.has(index),
    memory: status === 'dead' ? 0 : memoryUse(each.server).total,
  };
}

function electionOf(run: RunState, { status, node, cluster }: SeenNode): ElectionView | null {
  const { election } = cluster;
  const standing = status === 'up' && !iAmMaster(cluster) && election.startsAt > 0 && !election.expired;
  // Until its next cron, a replica may still hold an election of an earlier failure.
  if (standing && run.now > toInstant(election.startsAt + deadlines(node).timeout)) return null;
  if (!standing || election.refusal !== null || !hasFlag(cluster.table, myMaster(cluster), FAIL)) return null;
  return {
    phase: election.asked ? 'waitingVotes' : 'waitingDelay',
    epoch: election.asked ? election.epoch : cluster.currentEpoch + 1,
    rank: election.rank,
    startsAt: toInstant(election.startsAt),
    votes: election.votes.length,
    needed: quorum(cluster),
    voters: election.votes.map(({ from }) => nameOfId(run, from)),
  };
}

export function nameOfId(run: RunState, id: number): string {
  const owner = run.claims.get(id);
  return owner === undefined ? '' : (run.processes[owner]?.name ?? '');
}

// ── Slots ──────────────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Returns a function that gives the slots a node claims by its own table. Nodes share one slot map until one
 * of them learns something else, so each map is read once.
 */
function ownClaims(): SurveyContext['claimsOf'] {
  const read = new Map<Ownership, ReadonlyMap<number, readonly Range[]>>();
  return ({ node: { cluster } }) => {
    let owners = read.get(cluster.ownership);
    if (!owners) read.set(cluster.ownership, (owners = rangesByOwner(cluster.ownership)));
    return owners.get(cluster.id) ?? [];
  };
}

const sameRanges = (a: readonly Range[], b: readonly Range[]): boolean =>
  a.length === b.length && a.every(([first, last], i) => b[i]?.[0] === first && b[i]?.[1] === last);

function segments(
  byId: ReadonlyMap<number, SeenNode>,
  claims: Claims,
  views: readonly ServerView[],
): Omit<Segment, 'served'>[] {
  const shards = new Map(views.map(({ name, shard }) => [name, shard]));
  return claims.runs.map(({ first, last, owner }) => {
    const found = byId.get(owner);
    return {
      first,
      last,
      owner: found?.name ?? null,
      shard: shards.get(found?.name ?? '') ?? 0,
    };
  });
}
