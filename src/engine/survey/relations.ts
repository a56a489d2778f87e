// How each process stands to the others and to a person who wants to command it. Source: SPEC N19, V1, E5, E6, Q8, C33.
// Boundary: reads only. Labels and offers are chosen from it.
import { LONG_WAIT, serverOf } from '../availability/condition.ts';
import { compareWrites, hasLastCopy } from '../checkers/lastCopy.ts';
import { lacksPassword, watchersIn } from '../checkers/sentinelReach.ts';
import { serversOf } from '../checkers/world.ts';
import { exchangesOf } from '../client/openExchanges.ts';
import type { SocketsState } from '../client/sockets.ts';
import type { ClientState } from '../client/state.ts';
import type { NodeState } from '../cluster/cluster.ts';
import { busConnections } from '../cluster/table.ts';
import { CLIENT, SERVER, hasLetGo, processAt, connectionOfHandle } from '../kernel/connections.ts';
import { eachSpecial, isCut } from '../kernel/paths.ts';
import type { Address, Input } from '../kernel/process.ts';
import { listenerAt, processAtIndex } from '../kernel/state.ts';
import type { ProcessRecord, RunState } from '../kernel/state.ts';
import { currentAddress } from '../sentinel/currentMaster.ts';
import { selectReplica } from '../sentinel/select.ts';
import { countClients } from '../server/clients/client.ts';
import { pausedNow } from '../server/clients/pause.ts';
import type { Request } from '../server/messages.ts';
import { traitsOf } from '../versions/index.ts';
import { backlogBesideWorkload } from './backlog.ts';
import { awaitedWritesIn, lackedWritesIn, lastCopyRelations } from './replication/holdings.ts';
import { membershipIn } from './slots/membership.ts';
import { ledgerOf, monitorOf, pastOf } from './observers.ts';
import { noRelations } from './noRelations.ts';
import { willScriptIntervene } from './scripts.ts';
import type { NodeView, Relations, ServerView, Survey } from './view.ts';
import { writersIn } from './slotless/writers.ts';
import { barredVersions, neededVersion } from './replication/neededVersion.ts';
import { strandedIn } from './slots/strandedKeys.ts';

const isSame = (a: Address, b: Address): boolean => a.ip === b.ip && a.port === b.port;

type SlowLinks = NonNullable<Relations['slowLinks']>;

const slowRelations = (links: SlowLinks | undefined) =>
  links ? { slowTo: links.map(({ to }) => to), slowLinks: links } : { slowTo: noRelations.slowTo };

function slowLinks(run: RunState): Map<number, SlowLinks> {
  const slow = new Map<number, SlowLinks>();
  const { usual } = run.paths;
  eachSpecial(run.paths, (from, to, { latency, jitter, loss }) => {
    const isDelayed = latency + jitter >= usual.latency + usual.jitter + 2 * LONG_WAIT;
    if (!isDelayed && loss < usual.loss + 0.2) return;
    const link = {
      to: processAtIndex(run, to).name,
      delay: isDelayed ? Math.max(latency, jitter) : null,
      loss,
    };
    slow.set(from, [...(slow.get(from) ?? []), link]);
  });
  return slow;
}

const MAX_NAMED_PROCESSES = 16;

function resending({ connections, paths, processes }: RunState): Map<number, string[]> {
  const held = new Map<number, string[]>();
  for (const key of connections.held.keys()) {
    if (hasLetGo(connections, key >> 1, CLIENT)) continue; // nobody waits for it: a new one takes its place
    const from = processAt(connections, key >> 1, CLIENT);
    const to = processAt(connections, key >> 1, SERVER);
    const names = held.get(from) ?? [];
    const name = processes[to]?.name;
    if (name && names.length < MAX_NAMED_PROCESSES && !isCut(paths, from, to) && !isCut(paths, to, from))
      held.set(from, [...names, name]);
  }
  return held;
}

/** Counts the connections of real programs that wait in vain for an answer, by the name of the server. */
function stalledIn({ processes, paths, connections }: RunState): Map<string, number> {
  const stalled = new Map<string, number>();
  const from = processes.findIndex(({ kind }) => kind === 'sockets');
  const sockets = (processes[from]?.state as SocketsState | undefined)?.sockets.values() ?? [];
  for (const { to: name, unanswered, connection } of sockets) {
    if (unanswered.length === 0) continue;
    const to = processes.findIndex((process) => process.name === name);
    const isResent = [CLIENT, SERVER].some((end) => connections.held.has(connection * 2 + end));
    if (isResent || processes[to]?.status === 'frozen' || isCut(paths, from, to) || isCut(paths, to, from))
      stalled.set(name, (stalled.get(name) ?? 0) + 1);
  }
  return stalled;
}

function refusalsOf(run: RunState, process: ProcessRecord) {
  const { master, parameters } = serverOf(process);
  const password = missingPassword(run, process);
  return {
    locked: isLocked(process),
    refusedConnections: master === null ? 0 : refusedAt(run, process.name),
    hasPassword: parameters.requirepass !== '',
    wrongPassword: password !== null,
    masterPassword: password ?? '',
  };
}

function refusedAt({ processes }: RunState, name: string): number {
  const state = processes.find(({ kind }) => kind === 'sockets')?.state as SocketsState | undefined;
  return [...(state?.sockets.values() ?? [])].filter(({ to, caller }) => to === name && caller.isRefused)
    .length;
}

function isLocked(process: ProcessRecord): boolean {
  const server = serverOf(process);
  const bus = process.kind === 'node' ? busConnections((process.state as NodeState).cluster.table) : 0;
  return server.parameters.requirepass !== '' || countClients(server) + bus >= server.parameters.maxclients;
}

/**
 * Returns the requirepass of a replica's master, if the replica has no link and its masterauth differs.
 * Otherwise null.
 */
function missingPassword(run: RunState, process: ProcessRecord): string | null {
  const { master, parameters } = serverOf(process);
  if (process.status !== 'up' || !master || master.state === 'connected' || master.transfer !== null)
    return null;
  const source = run.processes[listenerAt(run, master.at)];
  if (source?.status !== 'up') return null;
  const { requirepass } = serverOf(source).parameters;
  const isWrong =
    requirepass !== parameters.masterauth && (requirepass !== '' || parameters.masteruser === '');
  return isWrong ? requirepass : null;
}

const withoutAuthPass = (run: RunState): ReadonlySet<number> =>
  new Set(
    watchersIn(run).flatMap((each) =>
      lacksPassword(run, each, listenerAt(run, each.group.address)) ? each.index : [],
    ),
  );

const isFed = (view: ServerView): boolean =>
  view.role === 'replica' && view.linkUp && !view.cutOff && view.lag !== null;

/**
 * Returns a test of whether a server has acknowledged writes that no other master has. Writes move between
 * the shards of a cluster only with their slots, so there a replica is compared with its own master.
 */
function lastCopiesIn(run: RunState, { nodes }: Survey): (view: NodeView) => boolean {
  const { isCluster } = monitorOf(run);
  const { promoted } = pastOf(run);
  const masters = nodes.filter(({ role }) => role === 'master');
  const stateOf = ({ index }: NodeView) => serverOf(processAtIndex(run, index));
  return (view) => {
    if (view.role === 'sentinel' || (isCluster && view.role === 'master')) return false;
    if (isFed(view)) return false;
    // A promotion has given up the writes that the new master lacks. Going back would lose its own.
    if (view.master !== null && promoted.has(view.master)) return false;
    const others = masters.filter(({ name }) => (isCluster ? name === view.master : name !== view.name));
    return hasLastCopy(ledgerOf(run), stateOf(view), others.map(stateOf));
  };
}

function outweighsEndpoint(run: RunState, view: NodeView, { nodes }: Survey): boolean {
  if (view.role !== 'master' || view.isEndpoint !== false || view.spare) return false;
  const used = nodes.find(({ isEndpoint, role }) => isEndpoint && role === 'master');
  const stateOf = ({ index }: NodeView) => serverOf(processAtIndex(run, index));
  if (!used) return false;
  const own = stateOf(view);
  const other = stateOf(used);
  const { shared, surplus } = compareWrites(ledgerOf(run), own, other);
  const { replaced } = pastOf(run);
  // A replaced master cannot stay if it came back without the data, or if the other could not log in to copy it.
  const isFinal =
    shared === 0 ||
    own.parameters.masterauth !== other.parameters.requirepass ||
    other.parameters.masterauth !== own.parameters.requirepass;
  return isFinal && replaced.has(used.name) !== replaced.has(view.name)
    ? replaced.has(used.name)
    : surplus > 0;
}

/** Returns the name of the master that a dead server's redis.conf names, or null. */
function masterAtStart(run: RunState, process: ProcessRecord): string | null {
  const [ip = '', port] = serverOf(process).configFile.parameters.replicaof.split(' ');
  if (process.status !== 'dead' || port === undefined) return null;
  return run.processes[listenerAt(run, { ip, port: Number(port) })]?.name ?? null;
}

/**
 * Whether the server would run a person's command now. `own` is the client that carries those commands, if
 * there is one yet.
 */
function takesCommands(
  { now, connections }: RunState,
  process: ProcessRecord,
  own: ClientState | undefined,
): boolean {
  const server = serverOf(process);
  if (process.status !== 'up' || process.busyUntil > now + LONG_WAIT + server.serviceTime.command)
    return false;
  if (server.persistence.loading !== null || server.shutdown !== null || pausedNow(server) === 'all')
    return false;
  // A new command would wait behind one that is overdue.
  if (own && exchangesOf(own).some(({ askedAt }) => askedAt < now - LONG_WAIT)) return false;
  const connection = own?.nodes[0]?.connection ?? null;
  // After a loss of power, the client keeps its old connection until TCP tells it that the other end is gone.
  if (connection !== null && connections.held.has(connectionOfHandle(connection) * 2 + SERVER)) return false;
  const known = connection === null ? undefined : server.clients.get(connection);
  if (!known) return !isLocked(process);
  return (
    known.blocked === null &&
    known.transaction === null &&
    (known.authenticated || server.parameters.requirepass === '')
  );
}

const ADMIN_COMMAND = /^(?:config|cluster|sentinel|shutdown|debug|client|replicaof|slaveof|failover)$/i;

const isUnsettled = (process: ProcessRecord, own: ClientState | undefined): boolean =>
  (process.status !== 'dead' && serverOf(process).pauses.has('shutdown')) ||
  (process.status === 'up' &&
    (process.busyUntil === Infinity ||
      (own !== undefined &&
        exchangesOf(own).some(({ request }) => ADMIN_COMMAND.test(request.argv[0] ?? '')))));

const commandRelations = (run: RunState, process: ProcessRecord, own: ClientState | undefined) => ({
  takesCommands: takesCommands(run, process, own),
  isUnsettled: isUnsettled(process, own),
});

const asksForMaster = ({ kind, state }: ProcessRecord): boolean =>
  (kind === 'client' || kind === 'workload') &&
  ((state as ClientState).group?.search?.step ?? 'pause') !== 'pause';

const ROLE_CHANGE = /^(FAILOVER|REPLICAOF|SLAVEOF|CLUSTER (FAILOVER|REPLICATE|RESET))\b/i;

/**
 * Whether an input is a command that changes the server's role. A request stays in a frozen server's socket
 * after its client has given up.
 */
const changesRole = (input: Input): boolean =>
  input.type === 'message' &&
  input.message.kind === 'request' &&
  ROLE_CHANGE.test((input.message as Request).argv.slice(0, 2).join(' '));

/**
 * Whether a running replica or sentinel expects its master at this old address, where nothing listens now.
 */
function isSoughtAt(run: RunState, old: Address): boolean {
  const isSought =
    serversOf(run).some(
      ({ status, server: { master } }) => status === 'up' && master && isSame(master.at, old),
    ) || watchersIn(run).some(({ status, group }) => status === 'up' && isSame(currentAddress(group), old));
  return isSought && listenerAt(run, old) < 0;
}

function groupIn(run: RunState): (view: NodeView, movedFrom: Address | null) => Partial<Relations> {
  const writersOf = writersIn(run);
  const watchers = watchersIn(run);
  return (view, movedFrom) => {
    const watcher = watchers.find(({ index }) => index === view.index);
    if (watcher) {
      const { sentinel, group, startTimeMs } = watcher;
      const now = startTimeMs + Math.floor(run.now / 1000);
      const { failoverMarksDown } = traitsOf(serverOf(processAtIndex(run, view.index)));
      const replica = selectReplica(sentinel, failoverMarksDown ? { ...group, sdownSince: now } : group, now);
      const heir = replica && run.processes[listenerAt(run, replica.address)];
      const wouldPromote = heir && serverOf(heir).parameters['replica-priority'] > 0 ? heir.name : null;
      return { wouldPromote, manualFailover: group.forced, downAfterMs: Number(group.downAfter) };
    }
    return {
      writers: writersOf(view),
      ...(!serverOf(processAtIndex(run, view.index)).parameters['replica-read-only'] && {
        isWritableAsReplica: true,
      }),
      addressUnknown: movedFrom !== null && isSoughtAt(run, movedFrom),
    };
  };
}

function formerRole(run: RunState, { name, role }: NodeView): Pick<Relations, 'wasMaster' | 'wasReplica'> {
  const { demoted, promoted } = pastOf(run);
  if (role === 'replica' && demoted.has(name)) return { wasMaster: true };
  return role === 'master' && promoted.has(name) ? { wasReplica: true } : {};
}

export function withRelations(run: RunState, survey: Survey): Survey {
  const { replaced, outlived, firstAddresses } = pastOf(run);
  const slow = slowLinks(run);
  const held = resending(run);
  const stalled = stalledIn(run);
  const own = new Map(
    run.processes.flatMap(({ kind, alias, state }) =>
      kind === 'plain' ? [[alias, state as ClientState]] : [],
    ),
  );
  const inDeployment = monitorOf(run).isCluster ? membershipIn(run, survey.nodes) : groupIn(run);
  const isAsking = run.processes.some(asksForMaster);
  const scripted = willScriptIntervene(run);
  const shutOut = withoutAuthPass(run);
  const isMixed = new Set(survey.nodes.map(({ version }) => version)).size > 1;
  const keepsLastCopy = lastCopiesIn(run, survey);
  const stranded = strandedIn(run);
  const awaited = awaitedWritesIn(run);
  const lackedWrites = lackedWritesIn(run, survey, awaited);
  function related<View extends NodeView>(view: View): View {
    const process = processAtIndex(run, view.index);
    const first = firstAddresses.get(view.name);
    const movedFrom = first && !isSame(first, process.addresses.client) ? first : null;
    const relations: Relations = {
      ...noRelations,
      replaced: replaced.has(view.name),
      ...formerRole(run, view),
      outlivedMaster: outlived.has(view.name),
      movedFrom,
      ...slowRelations(slow.get(view.index)),
      resendsTo: held.get(view.index) ?? noRelations.resendsTo,
      stalledConnections: stalled.get(view.name) ?? 0,
      operated: survey.operating,
      scripted,
      ...commandRelations(run, process, own.get(view.name)),
      lacksAuthPass: shutOut.has(view.index),
      dark: run.paths.dark.has(view.index),
      ...refusalsOf(run, process),
      refusedCopy: serverOf(process).master?.hasLostOffset === true,
      neededVersion: neededVersion(run, process, view, survey, isMixed),
      barredVersions: barredVersions(process),
      ...lastCopyRelations(run, view.index, keepsLastCopy(view)),
      outweighsEndpoint: outweighsEndpoint(run, view, survey),
      lacksWritesOf: lackedWrites(view),
      awaitsWrites: awaited.has(view.index),
      stranded: stranded(view.index),
      priority: serverOf(process).parameters['replica-priority'],
      startsAsReplicaOf: masterAtStart(run, process),
      pausesOnlyWrites: pausedNow(serverOf(process)) === 'write',
      handsOver: process.status !== 'dead' && serverOf(process).failover !== null,
      childStillSaves: childStillSaves(run, process),
      isRemembered:
        isAsking || survey.clients.some(({ master }) => master === view.name || master === view.address),
      roleChangeWaits: process.status === 'frozen' && backlogBesideWorkload(run, process).some(changesRole),
      ...inDeployment(view, movedFrom),
    };
    return { ...view, relations };
  }
  return { ...survey, nodes: survey.nodes.map(related), sentinels: survey.sentinels.map(related) };
}

const childStillSaves = (run: RunState, process: ProcessRecord): boolean =>
  process.status === 'dead' && (serverOf(process).persistence.disk.orphan?.endsAt ?? 0) > run.now;
