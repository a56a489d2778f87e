// Classifies each node for its label: its role, its most important state, and how many nodes suspect it.
// Boundary: pure; StageTexts has the text. What an isolated side believes of the others is not drawn on them.
import { isStale } from '../../i18n/texts/stage/stage.ts';
import type { StatedLag } from '../../i18n/texts/stage/stage.ts';
import type { Blocker, RunView, Segment } from '../../story/state/run.ts';
import { createCutTest, networkPartitionOf } from '../../story/state/cuts.ts';
import { lagToReport } from './lag.ts';
import { rivalriesIn } from './rivals.ts';
import type { Rivalry } from './rivals.ts';
import { hasSlots, isRetired, isServer, nonMemberNames } from '../../story/state/servers.ts';
import type { NodeLook, Tone } from './shapes.ts';
import type {
  Deployment,
  Doubt,
  NodeMetrics,
  NodeView,
  SentinelView,
  ServerView,
  ServerRoleLabel,
  StageInput,
  StateKind,
  Status,
  Timer,
  VoteShortage,
  WatchKind,
  WatchStatus,
} from './input.ts';
import { voteShortagesIn } from './voteShortages.ts';

/** The facts about the whole world at one instant that are needed to classify a node. */
export interface StatusContext {
  readonly slotted: boolean;
  /** The current instant for countdowns, µs. Null if no countdowns are shown. */
  readonly at: number | null;
  /** Whether the processes have more than one version. */
  readonly isMixed: boolean;
  readonly nodes: ReadonlyMap<string, NodeView>;
  /** The name of the master that has each shard's slots, by shard. */
  readonly owners: ReadonlyMap<number, string>;
  /** The slot segments of each master, by its name. */
  readonly segments: ReadonlyMap<string | null, readonly Segment[]>;
  /** The nodes that are cut off from the largest side of the network. */
  readonly walled: ReadonlySet<string>;
  /** The servers that were removed on purpose and shut down. */
  readonly retired: ReadonlySet<string>;
  readonly rivalries: ReadonlyMap<string, Rivalry>;
  readonly outsiders: ReadonlySet<string>;
  readonly shortages: ReadonlyMap<string, VoteShortage>;
  /**
   * Returns the nodes at the other end of this node's cut links. Isolated and dead nodes are left out, since
   * their own labels say so. If the link to its master is cut, only the master is returned.
   */
  cutFrom(node: NodeView): readonly string[];
  /** Whether the link between two processes is cut, in one direction or both. */
  isApart(a: string, b: string): boolean;
}

export function statusContextOf(
  {
    nodes,
    ring,
    cuts,
    at,
    whatIf,
    hidesConditions,
  }: Pick<RunView, 'nodes' | 'ring' | 'cuts'> &
    Partial<Pick<StageInput, 'at' | 'whatIf' | 'hidesConditions'>>,
  deployment: Deployment,
): StatusContext {
  const { walled } = networkPartitionOf(cuts, nodes);
  const isCut = createCutTest(cuts);
  const byName = new Map(nodes.map((node) => [node.name, node]));
  const segments = new Map<string | null, Segment[]>();
  for (const segment of ring) {
    const ownerSegments = segments.get(segment.owner);
    if (ownerSegments) ownerSegments.push(segment);
    else segments.set(segment.owner, [segment]);
  }
  const connectedNodes = (names: readonly string[]) =>
    new Set(names.filter((name) => byName.has(name) && !walled.has(name)));
  const links = cuts.map(({ from, to }) => [connectedNodes(from), connectedNodes(to)] as const);
  const servers = nodes.filter(isServer);
  const isApart = (a: string, b: string): boolean => isCut(a, b) || isCut(b, a);
  return {
    shortages: voteShortagesIn(whatIf || hidesConditions ? [] : nodes, isApart),
    retired: new Set(servers.flatMap((node) => (isRetired(node, { deployment, servers }) ? node.name : []))),
    outsiders: nonMemberNames(nodes, deployment),
    rivalries: rivalriesIn(deployment === 'cluster' && !hidesConditions ? nodes : []),
    slotted: deployment === 'cluster',
    at: whatIf || hidesConditions ? null : (at ?? null),
    isMixed: nodes.some(({ version }) => version !== nodes[0]?.version),
    nodes: byName,
    owners: new Map(
      servers.flatMap(({ shard, name, slots, role }) =>
        role === 'master' && slots.length > 0 ? [[shard, name]] : [],
      ),
    ),
    segments,
    walled,
    isApart,
    cutFrom(node) {
      if (!node.cutOff) return [];
      const { name } = node;
      const master = node.role === 'replica' ? node.master : null;
      if (master !== null && (isCut(name, master) || isCut(master, name))) return [master];
      const others = links.flatMap(([from, to]) =>
        from.has(name) ? [...to] : to.has(name) ? [...from] : [],
      );
      return [...new Set(others)].filter((other) => byName.get(other)?.process !== 'dead');
    },
  };
}

/**
 * Returns how many suspect a master, and how many must for a failover. Only masters with slots and its own
 * sentinels count, and only on this side of a cut. Null if none does, or if the node has no slots.
 */
export function suspicionCountOf(node: ServerView, { nodes, walled }: StatusContext): Doubt | null {
  if (node.slots.length === 0) return null;
  const quorums = node.suspectedBy.flatMap((name) => {
    const observer = nodes.get(name);
    if (!observer || (walled.has(name) && !walled.has(node.name))) return [];
    if (observer.role === 'sentinel') return observer.follows === node.name ? observer.quorum : [];
    return observer.role === 'master' && observer.slots.length > 0 ? node.needed : [];
  });
  // A sentinel that has yet to time out may have the lowest quorum.
  const pendingQuorums = (node.sentinelOutlook?.missedBy ?? []).flatMap((name) => {
    const observer = nodes.get(name);
    return observer?.role === 'sentinel' && observer.follows === node.name ? observer.quorum : [];
  });
  const need = Math.min(...quorums, ...pendingQuorums);
  return quorums.length === 0 ? null : { have: Math.min(quorums.length, need), need };
}

/**
 * Whether the server is a master that was replaced, whether it knows it or not. A server that is just taking
 * over does not count.
 */
const isReplacedMaster = ({ role, slots, chosen, relations }: ServerView): boolean =>
  role === 'master' && slots.length === 0 && relations.replaced && !chosen;

const isDeadWithUnservedSlots = (
  { name, process }: ServerView,
  { slotted, segments }: StatusContext,
): boolean => slotted && process === 'dead' && (segments.get(name)?.every(({ served }) => !served) ?? false);

/**
 * Returns the role by which a server's label calls it. `second` is a running master beside the one that
 * serves.
 */
export function standingOf(node: ServerView, context: StatusContext): ServerRoleLabel {
  const { role, slots, election, chosen, spare } = node;
  if (context.retired.has(node.name)) return 'left';
  if (role === 'replica') return election?.phase === 'waitingVotes' ? 'candidate' : 'replica';
  if (isReplacedMaster(node)) return 'former';
  if (isDeadWithUnservedSlots(node, context)) return 'dead';
  if (context.slotted || slots.length > 0 || (chosen && node.process !== 'dead')) return 'master';
  if (spare) return 'spare';
  // Sentinels may give the keys to a server that calls itself a replica, and so is not among `owners`.
  if (node.process === 'dead') return [...context.nodes.values()].some(hasSlots) ? 'former' : 'master';
  return context.owners.size === 0 ? 'master' : 'second';
}

/**
 * Whether a replica outside a cluster copies another replica or a second master, and not the acting master.
 */
export function copiesAnotherThanMaster({ master }: ServerView, context: StatusContext): boolean {
  const source = context.nodes.get(master ?? '');
  if (context.slotted || !source || !isServer(source)) return false;
  return ['replica', 'second', 'spare'].includes(standingOf(source, context));
}

/**
 * Returns what is wrong with a running server itself, or null. That takes priority over what the others
 * conclude from it.
 */
function ownConditionOf({
  condition,
  pausedBy,
  diskStalled,
  relations,
  ending,
}: ServerView): StateKind | null {
  if (ending) return 'ending';
  if (condition === 'paused' && pausedBy === 'slotMigration') return 'givesSlots';
  if (condition === 'paused' && pausedBy !== 'command')
    return pausedBy === 'shutdown' ? 'shutsDown' : 'handsOver';
  if (relations.addressUnknown && (condition === null || condition === 'noReplicas')) return 'newAddress';
  if (condition === null || condition === 'diskStalled') return diskStalled ? 'diskStalled' : null;
  return condition;
}

function masterStateKind(node: ServerView, blocker: Blocker | null, context: StatusContext): StateKind {
  const {
    slots,
    claims,
    knows,
    relations: { writers },
  } = node;
  if (node.refusedVote) return 'refusesVote';
  if (isReplacedMaster(node) && context.slotted && claims !== null) return 'deposed';
  if (isReplacedMaster(node) && (writers === 'all' || writers === 'some')) return 'stillWrites';
  if (context.walled.has(node.name)) return 'cutOff';
  // The client is blocked at another server, but is cut from this one too.
  if (blocker?.client && blocker.node !== node.name && context.isApart(blocker.client, node.name))
    return 'barred';
  if (blocker) return 'blocked';
  if (context.cutFrom(node).length > 0) return 'linkCut';
  if (context.slotted)
    return slots.length > 0 ? 'serves' : claims !== null ? 'up' : knows === 1 ? 'stranger' : 'empty';
  return writers === null ? 'up' : `${writers === 'none' ? 'no' : writers}Writes`;
}

function replicaStateKind(
  node: ServerView,
  { behind, lagNote }: StatedLag,
  context: StatusContext,
): StateKind {
  const master = context.nodes.get(node.master ?? '');
  if (context.walled.has(node.name)) return 'cutOff';
  if (node.relations.manualFailover) return 'takesOver';
  if (!master) return node.linkUp ? 'up' : 'noMaster';
  const isCut = context.cutFrom(node).length > 0;
  if (node.copyLoop?.cause === 'format') return 'cannotCopy';
  if (node.copyLoop && master.process === 'up' && !isCut) return 'copiesAgain';
  if (node.copying !== null && !isCut) return 'copying';
  if (node.awaitsCopy && lagNote !== 'followsOld') return 'awaitsCopy';
  if (lagNote === 'followsOld' || (lagNote && master.role === 'replica' && node.unmeasured)) return lagNote;
  // No failover helps a replica whose chain is broken.
  const isStranded = master.process === 'dead' && master.role === 'replica';
  if ((master.process === 'up' || isStranded) && !node.linkUp && !isCut) return 'parted';
  if (lagNote) return lagNote;
  if (isStale(behind)) return 'behind';
  if (isCut) return 'linkCut';
  // Over a slow link, a replica is up to date only between writes.
  const isDelayed = isServer(master) && master.relations.slowTo.includes(node.name);
  return behind === null || isDelayed ? 'up' : 'keepsUp';
}

function serverStateKind(
  node: ServerView,
  facts: Omit<Status, 'kind' | 'others'>,
  context: StatusContext,
): StateKind {
  const { process, election, state } = node;
  if (context.retired.has(node.name)) return 'shutDown';
  const condition = process === 'up' ? ownConditionOf(node) : null;
  if (condition) return condition;
  if (facts.doubt && state === 'suspected') return 'suspected';
  if (process !== 'up') return isDeadWithUnservedSlots(node, context) ? 'unserved' : process;
  if (election) return election.phase;
  if (node.chosen && node.slots.length === 0) return 'chosen';
  if (facts.doubt && state === 'failed') return 'failed';
  return node.role === 'master'
    ? masterStateKind(node, facts.blocker, context)
    : replicaStateKind(node, facts, context);
}

/**
 * Returns the progress of the countdown that runs for a server, or null. A process checks its timers only ten
 * times a second, so a countdown may stay at its end for a moment.
 */
export function countdownOf(node: NodeView, { at, retired }: StatusContext): Timer | null {
  if (at === null || !isServer(node) || !node.countdown || retired.has(node.name)) return null;
  if (node.process === 'dead' && isReplacedMaster(node)) return null; // it has been replaced, so nothing waits for this timeout
  const { kind, from, until } = node.countdown;
  return { kind, elapsed: Math.min(until, Math.max(from, at)) - from, length: until - from };
}

/**
 * Empty metrics, for panels that need a status without numbers. The numbers in a node's view are not kept up
 * to date.
 */
export const noMetrics: NodeMetrics = { offset: 0, lag: null, behind: null };

/**
 * Returns a server's status: its most important state, with the numbers for its text. With a null `doubt`, it
 * says how the server really is, whatever the others believe.
 */
export function serverStatusOf(
  node: ServerView,
  metrics: NodeMetrics,
  doubt: Doubt | null,
  context: StatusContext,
): Status {
  const { blocker = null, readBlocker } =
    context.segments.get(node.name)?.find(({ served }) => !served) ?? {};
  const lag = lagToReport(node, metrics, (name) => context.nodes.get(name));
  const facts = { offset: metrics.offset, ...lag, doubt, blocker };
  const kind = serverStateKind(node, facts, context);
  const successor = kind === 'dead' && isReplacedMaster(node) ? context.owners.get(node.shard) : undefined;
  const others = kind === 'linkCut' ? context.cutFrom(node) : successor === undefined ? [] : [successor];
  return { ...facts, readsFail: readBlocker !== undefined, kind, others, timer: countdownOf(node, context) };
}

/**
 * Whether a sentinel is asking the others for votes to lead a failover. A failover that a person has ordered
 * needs none.
 */
const isAskingForVotes = ({ process, failover, relations }: SentinelView): boolean =>
  process === 'up' && failover?.state === 'wait_start' && !relations.manualFailover;

/**
 * Returns the other sentinel that this one has voted for. Null once that one's failover has ended, or this
 * one has heard the result.
 */
function votedLeaderOf({ name, vote, configEpoch }: SentinelView, { nodes }: StatusContext): string | null {
  const leader = nodes.get(vote?.for ?? '');
  if (!vote || leader?.role !== 'sentinel' || leader.name === name || leader.process !== 'up') return null;
  return leader.failover?.epoch === vote.epoch && configEpoch < vote.epoch ? leader.name : null;
}

function sentinelStateKind(sentinel: SentinelView, context: StatusContext): WatchKind {
  const { name, process, failover, tilt, verdicts, follows } = sentinel;
  if (process !== 'up') return process;
  if (follows === null) return 'idle';
  if (tilt) return 'tilt';
  if (failover) return isAskingForVotes(sentinel) ? 'asksVotes' : 'leads';
  if (votedLeaderOf(sentinel, context) !== null) return 'voted';
  if (verdicts.some(({ about }) => about === follows)) return 'says';
  if (context.walled.has(name)) return 'cutOff';
  if (sentinel.isUnanswered && context.cutFrom(sentinel).length === 0) return 'unanswered';
  if (verdicts.length > 0) return 'says';
  return context.cutFrom(sentinel).length > 0 ? 'linkCut' : 'watches';
}

export function sentinelStatusOf(sentinel: SentinelView, context: StatusContext): WatchStatus {
  const kind = sentinelStateKind(sentinel, context);
  return { kind, others: kind === 'linkCut' ? context.cutFrom(sentinel) : [] };
}

/** Returns the votes that a replica or sentinel has and needs, while it asks for them. Otherwise null. */
export function votesOf(node: NodeView): Doubt | null {
  const election =
    node.role === 'sentinel'
      ? isAskingForVotes(node) && node.failover
      : node.election?.phase === 'waitingVotes' && node.election;
  return election ? { have: election.votes, need: election.needed } : null;
}

type AnyStateKind = StateKind | WatchKind;
const usualStateKinds: readonly AnyStateKind[] = [
  'up',
  'serves',
  'empty',
  'stranger',
  'allWrites',
  'noWrites',
  'keepsUp',
  'watches',
];
const stateTones: readonly (readonly [Tone, readonly AnyStateKind[]])[] = [
  ['failed', ['unserved', 'dead', 'failed']],
  ['frozen', ['frozen']],
  ['agreed', ['voted']],
  [
    'asking',
    ['waitingVotes', 'waitingDelay', 'chosen', 'asksVotes', 'leads', 'handsOver', 'givesSlots', 'takesOver'],
  ],
  ['quiet', ['awaitsCopy', 'copying', 'shutDown', 'tilt', 'says', 'idle']],
];

/**
 * Whether a status is unremarkable, so that the label shows the node's role rather than its state. That
 * includes a cluster that is down as a whole, which the ring shows instead.
 */
export const isUsualStatus = (status: Status | WatchStatus): boolean =>
  !('timer' in status && status.timer) &&
  !status.shortage &&
  !status.unfit &&
  (usualStateKinds.includes(status.kind) ||
    (status.kind === 'blocked' && status.blocker?.cause === 'clusterDown'));

export const timerTone = ({ kind }: Timer): Tone =>
  kind === 'election' || kind === 'retry' ? 'asking' : 'suspected';

export function statusToneOf(status: Status | WatchStatus): Tone {
  if (status.shortage || status.unfit) return 'failed';
  if ('timer' in status && status.timer) return timerTone(status.timer);
  return isUsualStatus(status)
    ? 'quiet'
    : (stateTones.find(([, kinds]) => kinds.includes(status.kind))?.[0] ?? 'suspected');
}

/**
 * Whether the node is a candidate: it wants to take over or to lead a failover, or was chosen to take over.
 */
export const isFailoverCandidate = (node: NodeView): boolean =>
  node.role === 'sentinel' ? isAskingForVotes(node) : node.election !== null || node.chosen;

/** Returns the style in which to draw a node: dead, frozen or candidate, and otherwise `defaultLook`. */
export const nodeLookOf = (node: NodeView, defaultLook: NodeLook): NodeLook =>
  node.process !== 'up' ? node.process : votesOf(node) ? 'candidate' : defaultLook;
