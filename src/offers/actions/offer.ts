// The type of an offer, builders for its actions, and the predicates on nodes that decide whether one is
// made. Pure.
import { ALL_SERVERS } from '../../engine/names.ts';
import type { Action, Duration } from '../../engine/record.ts';
import type { Version } from '../../engine/versions/index.ts';
import type { Deployment } from '../../i18n/index.ts';
import type { OfferGroup, OfferKind, OfferValues } from '../../i18n/texts/stage/offers.ts';
import { isUp } from '../../story/state/run.ts';
import type { Blocker, NodeView, RunInfo, RunView, SentinelView, ServerView } from '../../story/state/run.ts';
import type { WorkloadSettings } from '../../story/state/facts.ts';
import { isResponsive, isStalled } from '../../story/state/servers.ts';
import { offerKinds } from './kinds.ts';
import type { SwitchStep } from './switchSteps.ts';

/** One action that makes sense now, or several in order. */
export interface Offer extends OfferValues {
  /** The kind of offer, which chooses its text. */
  readonly kind: OfferKind;
  readonly actions: readonly Action[];
  /** Set if the actions cannot be sent at once. Each is then the command of one step, which waits for the one before. */
  readonly steps?: readonly SwitchStep[];
}

/** The state of the world from which offers are made. */
export interface OfferContext extends Pick<RunView, 'ring' | 'cuts'>, WorkloadSettings {
  readonly deployment: Deployment;
  readonly nodes: readonly NodeView[];
  /** The nodes that are not sentinels. */
  readonly servers: readonly ServerView[];
  readonly sentinels: readonly SentinelView[];
  /** The run's configuration. Null until a run is open. */
  readonly config: RunInfo['config'] | null;
  /** Whether real programs have connected. */
  readonly hasPrograms?: boolean;
  /** The reasons why writes fail. Empty while all writes succeed. */
  readonly blockers: readonly Blocker[];
  /** The nodes that have no path to the largest side of the network. */
  readonly isolated: ReadonlySet<string>;
  /** Whether the link between two processes is cut, in one direction or both. */
  readonly isApart: (a: string, b: string) => boolean;
  /** Whether the page is still sending the steps of an offer. */
  readonly isSwitching?: boolean;
  /** Set while two worlds are compared, when an action applies to both. */
  readonly compared?: ComparedWorld;
}

/** The second of two worlds that are compared side by side. */
export interface ComparedWorld {
  /** The letter that labels the world in which the offer is made. */
  readonly own: string;
  /** The letter that labels the other world. */
  readonly other: string;
  /** The state of the other world. */
  readonly context: OfferContext;
  /** The version that the other world has, or is upgraded to. Set only when two clusters are compared. */
  readonly version?: Version;
}

/** Returns a key that tells an offer from the others in one menu. */
export const offerId = ({ kind, who, whom, amount }: Offer): string => `${kind} ${who} ${whom} ${amount}`;
/** Whether a menu's entry can be chosen. An impossible fault keeps its place as an offer without actions. */
export const isPossible = ({ actions }: Offer): boolean => actions.length > 0;
/** Whether the offer destroys the data in a server's memory, or all its data. */
export const isDestructiveOffer = ({ kind }: Offer): boolean => offerKinds[kind].isGrave === true;
/** Whether the offer changes the traffic or data, or is a remedy for overload or full memory. */
export const isLoadOffer = ({ kind }: Offer): boolean => offerKinds[kind].isAboutLoad === true;
export const isInOfferGroup = (group: OfferGroup, { kind }: Offer): boolean =>
  offerKinds[kind].group === group;

/**
 * What an offer's text names: the node or zone that it acts on (`who`), a second one (`whom`), and a number.
 */
export interface OfferDetails {
  readonly who?: NodeView | string;
  readonly whom?: NodeView | string | null;
  readonly amount?: number;
}

const nameOf = (node: NodeView | string | null | undefined): string =>
  typeof node === 'string' ? node : (node?.name ?? '');

/** Builds an offer from its kind, the names and number in its text, and its actions in order. */
export const createOffer = (
  kind: OfferKind,
  { who, whom, amount = 0 }: OfferDetails,
  ...actions: readonly Action[]
): Offer => ({ kind, who: nameOf(who), whom: nameOf(whom), amount, actions });

// ── Commands ───────────────────────────────────────────────────────────────────────────────────────────────────

/** Builds the action that sends a command to one server or sentinel. */
export const commandActionFor = ({ name: id }: NodeView, ...argv: readonly string[]): Action => ({
  type: 'command',
  id,
  argv,
});
export const actionOfStep = ({ on, argv }: SwitchStep): Action => ({
  type: 'command',
  id: on ?? ALL_SERVERS,
  argv,
});
/** Whether one of the offer's commands matches the pattern. */
export const sends = ({ actions }: Offer, pattern: RegExp): boolean =>
  actions.some((action) => action.type === 'command' && pattern.test(action.argv.join(' ')));
/** Whether the offer promotes a cluster's replica without a vote. */
export const isTakeover = (offer: Offer): boolean => sends(offer, /TAKEOVER$/);
/** Whether the offer points the sentinels at another master by hand. */
export const repointsSentinels = (offer: Offer): boolean => sends(offer, /^SENTINEL MONITOR/);
/**
 * Builds the action that runs `redis-cli --cluster` with these arguments, which may name nodes (n1). Its
 * prompts are answered with yes.
 */
export const operatorAction = (...argv: readonly string[]): Action => ({
  type: 'operate',
  argv,
  answers: ['yes'],
});
/** Casts a number of microseconds to the engine's `Duration` type. */
export const micros = (us: number): Duration => us as Duration;

/**
 * Splits a node's address into host and port, at the last colon, since an IPv6 address has colons of its own.
 */
export function hostAndPortOf({ address }: NodeView): readonly [host: string, port: string] {
  const colon = address.lastIndexOf(':');
  return [address.slice(0, colon), address.slice(colon + 1)];
}

// ── Questions about nodes ──────────────────────────────────────────────────────────────────────────────────────

export const isMaster = ({ role }: NodeView): boolean => role === 'master';
export const isReplica = ({ role }: NodeView): boolean => role === 'replica';
/** Whether a cluster node knows no other node. */
export const knowsNoOtherNode = ({ knows }: ServerView): boolean => knows <= 1;
/** Whether the node runs and is not isolated by a cut. */
export const isUpAndReachable = (node: NodeView, { isolated }: OfferContext): boolean =>
  isUp(node) && !isolated.has(node.name);
/** Whether the node would run a user's command now. */
export const acceptsCommands = (node: NodeView): boolean =>
  isUp(node) && node.relations.takesCommands && !isStalled(node);
const hasSlowLinkTo = ({ relations }: NodeView, { name }: NodeView): boolean =>
  relations.slowTo.includes(name) || relations.resendsTo.includes(name);
/** Whether two nodes answer each other in time. */
export const canTalk = (a: NodeView, b: NodeView, { isApart }: OfferContext): boolean =>
  isResponsive(a) &&
  isResponsive(b) &&
  !isApart(a.name, b.name) &&
  !hasSlowLinkTo(a, b) &&
  !hasSlowLinkTo(b, a);
/**
 * Whether a CLUSTER MEET between two nodes would have a lasting effect. False while redis-cli --cluster runs,
 * since the tool introduces nodes itself, or is about to reset one.
 */
export const canMeet = (a: NodeView, b: NodeView, context: OfferContext): boolean =>
  a !== b && !a.relations.operated && canTalk(a, b, context);
/** Returns the master that clients use, or should use, outside a cluster. */
export const actingMaster = ({ servers }: OfferContext): ServerView | undefined =>
  servers.find(({ slots }) => slots.length > 0);
/** Whether the server that `actingMaster` returns runs, and is a master. */
export function hasRunningMaster(context: OfferContext): boolean {
  const master = actingMaster(context);
  return master !== undefined && isUp(master) && isMaster(master);
}
/**
 * Finds a replica to which clients successfully write (replica-read-only no). Such writes are not replicated
 * to any other server.
 */
export const findWrittenReplica = ({ servers, blockers }: OfferContext): ServerView | undefined =>
  blockers.length === 0 ? servers.find((node) => node.isEndpoint && isReplica(node)) : undefined;
export const serverNamed = ({ servers }: OfferContext, name: string | null): ServerView | undefined =>
  servers.find((server) => server.name === name);
/** Whether the node is a replica whose master runs and is not isolated. */
export function hasReachableMaster(node: NodeView, context: OfferContext): boolean {
  const master = node.role === 'replica' ? serverNamed(context, node.master) : undefined;
  return master !== undefined && isUpAndReachable(master, context);
}
/** Returns the servers that replicate this node directly, whether they run or not. */
export const replicasOf = ({ name }: NodeView, { servers }: OfferContext): readonly ServerView[] =>
  servers.filter(({ master }) => master === name);
/** Whether `other` has acknowledged writes, in memory or on disk, that `node` lacks. */
export const lacksWritesOf = (node: ServerView, other: ServerView): boolean =>
  node.relations.lacksWritesOf.includes(other.name);

/**
 * Returns the servers, those with keys first if real programs are connected. A program may use only one
 * shard, and a fault in another would show nothing.
 */
export const serversWithKeysFirst = ({ servers, hasPrograms }: OfferContext): readonly ServerView[] =>
  hasPrograms ? servers.toSorted((a, b) => Number(b.keys > 0) - Number(a.keys > 0)) : servers;
