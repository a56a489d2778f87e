// What was true when a note was made. The story tells the past, and a survey shows only the present.
// Boundary: reads only, in the middle of a handler: most notes come just before the change that they report.
import { hasPrograms } from '../../availability/monitor.ts';
import { firstKey, keysOf, severalKeysOf } from '../../client/keys.ts';
import { findNewest } from '../../client/openExchanges.ts';
import type { ClientState, Link } from '../../client/state.ts';
import { iAmMaster, myMaster } from '../../cluster/cluster.ts';
import type { ClusterState, NodeState } from '../../cluster/cluster.ts';
import { failUndoTime } from '../../cluster/failure.ts';
import { peerAddress } from '../../cluster/links.ts';
import { FAIL, hasFlag, isVoter, knows } from '../../cluster/table.ts';
import { optional } from '../../kernel/optional.ts';
import { hasCut, isCut, hasNoCuts } from '../../kernel/paths.ts';
import { listenerAt } from '../../kernel/state.ts';
import type { RunState } from '../../kernel/state.ts';
import { isNodeName } from '../../names.ts';
import type { Note, NoteContext, NoteType } from '../../record.ts';
import { holdsKey } from '../../server/keyspace/lookup.ts';
import { keySlot } from '../../server/keyspace/slot.ts';
import type { ServerProcess } from '../../server/state.ts';
import { OPERATOR, isOperating } from '../../actions/operator.ts';
import { agreementAt, inheritance, slowRetryAt } from './failureContext.ts';
import {
  cutOffAnswerer,
  isCreating,
  isFollowed,
  isRefusedByReplica,
  isTooEarly,
  unevenIn,
  promptOf,
  routeOf,
  slotCountsIn,
} from '../redisCli.ts';
import { keysEvictedIn } from '../load/load.ts';
import { ledgerOf, monitorOf, pastOf, totals } from '../observers.ts';
import { electionChoice } from './replicaChoice.ts';
import { refusingNewcomer, replyContext } from './replyContext.ts';
import { fullResync, partialResync } from './resyncContext.ts';
import { shortageAt } from '../load/shortage.ts';
import { isSettledOwner, outranked, rivalOf, sourceOf } from './slotRivals.ts';
import { strandedSlots } from '../failover/stranded.ts';
import { askedKey } from './askedKey.ts';
import { census } from './census.ts';
import { isIdleBesideWorkload, isOnlooker } from '../slotless/writers.ts';
import { stateOf } from './reader.ts';
import type { Reader, Readers } from './reader.ts';

const clusterOf = (run: RunState, { process }: Note): ClusterState =>
  (stateOf(run, process) as NodeState).cluster;
const nameOf = (run: RunState, id: number): string => run.processes[run.claims.get(id) ?? -1]?.name ?? '';
const votersIn = ({ table }: ClusterState): number[] =>
  [...table.members.ids].filter((id) => isVoter(table, id));

function barredAmong({ processes, paths }: RunState, names: readonly string[]): readonly string[] {
  if (paths.cuts.size === 0) return [];
  const workloads = processes.flatMap(({ kind }, index) => (kind === 'workload' ? index : []));
  return processes.flatMap(({ name }, index) =>
    workloads.some((from) => isCut(paths, from, index) || isCut(paths, index, from)) && names.includes(name)
      ? name
      : [],
  );
}

function isCutFromClients({ processes, paths }: RunState, name: string): boolean {
  const node = paths.cuts.size > 0 ? processes.findIndex((each) => each.name === name) : -1;
  const isApart = (from: number): boolean => hasCut(paths, from, node) || hasCut(paths, node, from);
  return (
    node >= 0 &&
    isNodeName(name) &&
    processes.some(({ kind }, from) => (kind === 'client' || kind === 'workload') && isApart(from))
  );
}

const refusingAmong = (run: RunState, names: readonly string[]): readonly string[] =>
  names.filter((name) => (stateOf(run, name) as Partial<NodeState> | undefined)?.cluster?.state === 'fail');

/** A server that leaves a request unanswered for so long counts as silent, µs. */
const SILENT_AFTER = 500_000;

/** Whether a workload waits for a silent server, or its slot table will send the next request to one. */
function waitsInVain(run: RunState): boolean {
  const mayBeSilent = !hasNoCuts(run.paths) || run.processes.some(({ status }) => status === 'frozen');
  return run.processes.some(({ kind, state }, from) => {
    if (kind !== 'workload') return false;
    const { nodes, table } = state as ClientState;
    function isSilent(link: Link): boolean {
      if (link.waiting.length > 0 && run.now - link.heardAt > SILENT_AFTER) return true;
      const to = mayBeSilent ? listenerAt(run, link) : -1;
      const server = run.processes[to];
      return (
        !!server && (server.status === 'frozen' || isCut(run.paths, from, to) || isCut(run.paths, to, from))
      );
    }
    return nodes.some((link, index) => isSilent(link) && (link.commands > 0 || table.includes(index)));
  });
}

/** Whether a peer has restarted at another address than the one in this node's table. */
function hasMoved(run: RunState, { table }: ClusterState, id: number): boolean {
  const index = run.claims.get(id) ?? -1;
  const peer = run.processes[index];
  if (peer?.kind !== 'node' || peer.status !== 'up' || peer.life === 0) return false;
  const { cport, ip } = peerAddress(table, id, { textOf: (text) => run.texts[text] ?? '' });
  return cport > 0 && listenerAt(run, { ip, port: cport }) !== index;
}

const replacement = (run: RunState, name: string): NoteContext =>
  pastOf(run).replaced.has(name) ? { isReplaced: true } : {};

const suspicion: Reader<'pfail'> = (run, note) => {
  const cluster = clusterOf(run, note);
  const symptom = hasMoved(run, cluster, cluster.table.suspects.at(-1) ?? 0) ? 'oldAddress' : 'silence';
  const slowRetry = slowRetryAt(stateOf(run, note.process) as NodeState, note.at);
  return { isMaster: iAmMaster(cluster), symptom, ...slowRetry, ...replacement(run, note.about) };
};

function candidacy(run: RunState, note: Note): NoteContext {
  const cluster = clusterOf(run, note);
  const owners = votersIn(cluster).map((id) => nameOf(run, id));
  return { master: nameOf(run, myMaster(cluster)), isManual: cluster.attempt !== null, owners };
}

/**
 * Returns the context of a vote request: the candidacy, and the masters that will ignore it because they do
 * not know the candidate.
 */
function voteRequest(run: RunState, note: Note): NoteContext {
  const cluster = clusterOf(run, note);
  const strangers = votersIn(cluster).flatMap((id) => {
    const voter = run.processes[run.claims.get(id) ?? -1];
    const own = voter?.status === 'up' ? (voter.state as Partial<NodeState>).cluster : undefined;
    return voter && own?.id === id && !knows(own.table, cluster.id) ? voter.name : [];
  });
  return { ...candidacy(run, note), ...(strangers.length > 0 && { strangers }) };
}

function promotion(run: RunState, { process, at }: Note): NoteContext {
  const { server } = stateOf(run, process) as ServerProcess;
  const index = server.master ? listenerAt(run, server.master.at) : -1;
  const key = monitorOf(run).histories[index]?.periods.findLast(({ deletes }) => deletes !== null)?.deletes;
  const old = run.processes[index]?.state as ServerProcess | undefined;
  return old && key && holdsKey(server, key, at) && !holdsKey(old.server, key, at) ? { undeleted: key } : {};
}

const demotion: Reader<'demoted'> = (run, note, previous) => {
  const { attempt, migrating, migrations } = clusterOf(run, note);
  const ended = migrations?.past.filter(
    ({ phase, changedAt }) => phase === 'completed' && changedAt === run.now,
  );
  const isTarget = [...migrating.values(), ...(ended ?? [])].some(
    ({ peer }) => nameOf(run, peer) === note.master,
  );
  // A master that thaws also pauses for an old request, after the replica has been elected without it.
  const isAwaited = attempt !== null && nameOf(run, attempt.replica) === note.master;
  return {
    isManual: isAwaited && pastOf(run).caughtUp.has(note.master),
    isDrained: isTarget || (previous?.type === 'slotsAssigned' && note.causes.includes(previous.n)),
  };
};

const assignment: Reader<'slotsAssigned'> = (run, note) => {
  if (note.owner !== note.process) return {};
  const slot = Number.parseInt(note.slots, 10);
  const previousOwner = sourceOf(run, clusterOf(run, note), slot);
  return {
    previousOwner,
    isOperating: isOperating(run),
    ...rivalOf(run, note.process, previousOwner, slot),
  };
};

/** Returns a context with the name of the named replica's master. Empty unless it is a running replica. */
function copiedMaster(run: RunState, name: string): NoteContext {
  const replica = run.processes.find((each) => each.name === name && each.status === 'up');
  const link = (replica?.state as Partial<ServerProcess> | undefined)?.server?.master;
  const master = link && run.processes[listenerAt(run, link.at)];
  return master ? { master: master.name } : {};
}

const errorIn = ({ reply }: Note & { readonly type: 'reply' | 'answered' }): string =>
  reply.type === 'error' ? reply.text : '';

/** The readers of a sentinel's events, whose types begin with + or -. */
export const optionalSentinelReaders = optional<Readers>('sentinel');

const readers: Readers = {
  cut: census,
  unplugged: census,
  staleRead: (run) => (keysEvictedIn(run) > 0 ? { hasEvicted: true } : {}),
  typed: (run, note) => ({
    promptOf: promptOf(run, note),
    ...(note.line.includes('--cluster ') && slotCountsIn(run)),
  }),
  answered(run, note) {
    const route = routeOf(run, note);
    return {
      cutOffServer: cutOffAnswerer(run, note),
      isTooEarly: isTooEarly(run, note),
      ...route,
      ...replyContext(run, route.answeredBy, errorIn(note)),
    };
  },
  clientError: (run, { from, error, causes }) => (causes.length > 0 ? replyContext(run, from, error) : {}),
  operatorDone: (run, { ok }, previous) => ({
    ...slotCountsIn(run),
    ...(!ok &&
      previous?.type === 'operatorSaid' && {
        lastLine: previous.text,
        newcomer: refusingNewcomer(run, previous.text),
      }),
    ...(!ok && isRefusedByReplica(run, previous) && { isRefusedByReplica: true, uneven: unevenIn(run) }),
  }),
  conversionStep(run) {
    const { unserved, writesLost, writesRecovered, keysLost } = totals(run);
    return { ...census(run), cost: { unserved, lost: writesLost - writesRecovered + keysLost } };
  },
  healed: ({ paths }) => ({ isWhole: paths.cuts.size === 0 }),
  pfail: suspicion,
  fail: (run, note) => ({
    ...(note.by === 'quorum' && agreementAt(stateOf(run, note.process) as NodeState)),
    ...replacement(run, note.about),
    keptUntil: run.now + failUndoTime(stateOf(run, note.process) as NodeState) * 1000,
  }),
  failCleared: (run, note) => ({
    hasSlots: votersIn(clusterOf(run, note)).some((id) => nameOf(run, id) === note.about),
  }),
  electionScheduled: candidacy,
  electionStarted: voteRequest,
  manualFailoverTimedOut(run, note) {
    const cluster = clusterOf(run, note);
    return { isMasterFailed: !iAmMaster(cluster) && hasFlag(cluster.table, myMaster(cluster), FAIL) };
  },
  writeLost: (run, note) => ({ lostBefore: ledgerOf(run).losses - 1, ...copiedMaster(run, note.process) }),
  keysDeleted: (_, __, previous) => (previous?.type === 'loaded' ? { keysLoaded: previous.keys } : {}),
  promoted: (run, note) => ({
    ...promotion(run, note),
    ...inheritance(run, stateOf(run, note.process) as NodeState),
    ...electionChoice(run, stateOf(run, note.process) as NodeState),
  }),
  becameMaster: promotion,
  demoted: demotion,
  becameReplica: (run, { process }) => ({
    isMaster: (stateOf(run, process) as ServerProcess).server.master === null,
  }),
  replicates: (run, { why }) => (why === 'told' && isCreating(run) ? { isCreating: true } : {}),
  slotsAssigned: assignment,
  slotsUpdated(run, { process, owner, slots, epoch }) {
    const [node, heir] = [process, owner].map((name) => stateOf(run, name) as NodeState | undefined);
    return node && heir?.cluster
      ? {
          ...strandedSlots(run, node, heir, Number.parseInt(slots, 10)),
          ...outranked(node.cluster, slots, epoch),
        }
      : {};
  },
  clusterDown(run, { process }) {
    const { server, cluster } = stateOf(run, process) as NodeState;
    return { masters: cluster.size, allowsReads: server.parameters['cluster-allow-reads-when-down'] };
  },
  clusterUp(run, note) {
    const { table, id } = clusterOf(run, note);
    return { isMaster: isVoter(table, id) };
  },
  fullResync,
  partialResync,
  met(run, note) {
    const { table, id } = clusterOf(run, note);
    return { isNewcomer: table.slots[id] === 0 && table.members.ids.length === 2 };
  },
  command(run, { argv, process }) {
    const key = firstKey(argv);
    return {
      ...(key === null
        ? { isKeyless: true }
        : monitorOf(run).isCluster
          ? { slot: keySlot(key), keys: keysOf(argv) }
          : severalKeysOf(argv)),
      ...(isCutFromClients(run, process) && { isCutOff: true }),
      ...(process === OPERATOR && slotCountsIn(run)),
    };
  },
  redirected(run, note) {
    const { to, slot } = note;
    const cluster = (stateOf(run, to) as Partial<NodeState> | undefined)?.cluster;
    const retries = (client: ClientState): boolean =>
      client.nodes[client.table[slot] ?? -1]?.name === to &&
      findNewest(client, (one) => one.slot === slot && one.attempts > 1) !== undefined;
    return {
      ...askedKey(run, note),
      barred: barredAmong(run, [to]),
      refusing: refusingAmong(run, [to]),
      isWaiting: waitsInVain(run),
      ...(isFollowed(run, note) && { isFollowed: true }),
      ...(note.causes.length > 0 && hasPrograms(run) && { isProgram: true }),
      isRetry:
        note.how === 'MOVED' &&
        run.processes.some(({ kind, state }) => kind === 'workload' && retries(state as ClientState)),
      isOwner:
        cluster !== undefined &&
        isSettledOwner(run, cluster, slot) &&
        !hasMoved(run, clusterOf(run, note), cluster.id),
    };
  },
  slotTableUpdated(run, { process }) {
    const client = stateOf(run, process) as ClientState;
    const { table, nodes } = client;
    const owners = new Set(table.filter((owner, slot) => owner !== table[slot - 1]));
    const names = nodes
      .filter((_, index) => owners.has(index))
      .flatMap((link) => run.processes[listenerAt(run, link)]?.name ?? []);
    return {
      ...(isOnlooker(run, client) && { isOnlooker: true }),
      owners: names,
      barred: barredAmong(run, names),
      refusing: refusingAmong(run, names),
      isWaiting: waitsInVain(run),
    };
  },
  foundMaster: (run, { master, process }) => ({
    ...(isOnlooker(run, stateOf(run, process) as ClientState) && { isOnlooker: true }),
    ...(isIdleBesideWorkload(run, stateOf(run, process) as ClientState) && { isIdle: true }),
    isWaiting: waitsInVain(run) || barredAmong(run, [master]).length > 0,
  }),
  gaveUp(_, { after, causes }, previous) {
    if (after > 1 || !previous || !causes.includes(previous.n)) return {};
    if (previous.type === 'clientRefused') return { connection: 'refused' };
    return previous.type === 'clientDisconnected' ? { connection: 'closed' } : {};
  },
};

/**
 * Returns the name of the server that sent a reply. After MOVED, a client at first knows only its address.
 */
function replierOf(run: RunState, from: string): string {
  const [ip = '', port] = from.split(':');
  if (port === undefined) return from;
  return run.processes[listenerAt(run, { ip, port: Number(port) })]?.name ?? from;
}

/**
 * Returns the note with the context that the reader for its type finds. The cast is needed because the
 * compiler cannot match each type to its reader.
 */
export function withContext(run: RunState, note: Note, previous: Note | null): Note {
  if (note.type === 'reply') {
    const from = replierOf(run, note.from);
    return { ...note, from, context: replyContext(run, from, errorIn(note)) };
  }
  const table = /^[+-]/.test(note.type) ? optionalSentinelReaders.get() : readers;
  const read = table[note.type] as Reader<NoteType> | undefined;
  const shortage = shortageAt(run, note);
  if (shortage) return { ...note, context: { ...read?.(run, note, previous), shortage } };
  return read ? { ...note, context: read(run, note, previous) } : note;
}
