// What an offer is, and the questions about nodes that decide whether it is made. Pure.
import type { Action, Duration } from '../../engine/record';
import type { Version } from '../../engine/versions';
import type { Deployment } from '../../i18n';
import type { OfferGroup, OfferKind, Offered } from '../../i18n/offers';
import { isUp } from '../state/run';
import type { Blocker, NodeView, RunInfo, RunView, SentinelView, ServerView } from '../state/run';
import type { Traffic } from '../state/facts';
import { isPrompt, isStalled } from '../state/servers';
import { offerKinds } from './kinds';

/** One action that makes sense now, or several in order. */
export interface Offer extends Offered {
  /** Chooses its text. */
  readonly kind: OfferKind;
  readonly actions: readonly Action[];
}

/** Everything from which offers are made. */
export interface OfferContext extends Pick<RunView, 'ring' | 'cuts'>, Traffic {
  readonly deployment: Deployment;
  readonly nodes: readonly NodeView[];
  /** The nodes that are no sentinels. */
  readonly servers: readonly ServerView[];
  readonly sentinels: readonly SentinelView[];
  /** Null until a run is open. */
  readonly config: RunInfo['config'] | null;
  /** Real programs have connected. */
  readonly hasPrograms?: boolean;
  /** Why writes fail; empty while all succeed. */
  readonly blockers: readonly Blocker[];
  /** The nodes without a way to the largest side of the network. */
  readonly isolated: ReadonlySet<string>;
  /** The link between the two is cut, in one direction or both. */
  readonly isApart: (a: string, b: string) => boolean;
  /** While two worlds are compared, an action applies to both: their letters, and the other one's context. */
  readonly compared?: ComparedWorld;
}

export interface ComparedWorld {
  readonly own: string;
  readonly other: string;
  readonly context: OfferContext;
  /** Of two clusters: the version that the other one has, or is upgraded to. */
  readonly version?: Version;
}

export const isGrave = ({ kind }: Offer): boolean => offerKinds[kind].isGrave === true;
export const isAboutLoad = ({ kind }: Offer): boolean => offerKinds[kind].isAboutLoad === true;
export const isIn = (group: OfferGroup, { kind }: Offer): boolean => offerKinds[kind].group === group;

export interface Details {
  readonly who?: NodeView | string;
  readonly whom?: NodeView | string | null;
  readonly amount?: number;
}

const nameOf = (node: NodeView | string | null | undefined): string =>
  typeof node === 'string' ? node : (node?.name ?? '');

export const offer = (
  kind: OfferKind,
  { who, whom, amount = 0 }: Details,
  ...actions: readonly Action[]
): Offer => ({ kind, who: nameOf(who), whom: nameOf(whom), amount, actions });

// ── Commands ───────────────────────────────────────────────────────────────────────────────────────────────────

/** A command for one server or sentinel. */
export const say = ({ name: id }: NodeView, ...argv: readonly string[]): Action => ({
  type: 'command',
  id,
  argv,
});
/** `redis-cli --cluster` with these arguments, which may name nodes (n1). Its questions are answered with yes. */
export const operate = (...argv: readonly string[]): Action => ({ type: 'operate', argv, answers: ['yes'] });
export const micros = (us: number): Duration => us as Duration;

/** Host and port as two arguments: an IPv6 address has colons of its own. */
export function placeOf({ address }: NodeView): readonly [host: string, port: string] {
  const colon = address.lastIndexOf(':');
  return [address.slice(0, colon), address.slice(colon + 1)];
}

// ── Questions about nodes ──────────────────────────────────────────────────────────────────────────────────────

export const isMaster = ({ role }: NodeView): boolean => role === 'master';
export const isReplica = ({ role }: NodeView): boolean => role === 'replica';
/** A cluster node that knows no other one. */
export const isStranger = ({ knows }: ServerView): boolean => knows <= 1;
/** The node runs and can be reached. */
export const isReached = (node: NodeView, { isolated }: OfferContext): boolean =>
  isUp(node) && !isolated.has(node.name);
/** The node would run a person's command now. */
export const obeys = (node: NodeView): boolean =>
  isUp(node) && node.relations.takesCommands && !isStalled(node);
const isLate = ({ relations }: NodeView, { name }: NodeView): boolean =>
  relations.slowTo.includes(name) || relations.resendsTo.includes(name);
/** What one sends, the other answers in time. */
export const canTalk = (a: NodeView, b: NodeView, { isApart }: OfferContext): boolean =>
  isPrompt(a) && isPrompt(b) && !isApart(a.name, b.name) && !isLate(a, b) && !isLate(b, a);
/** A MEET would last. While redis-cli --cluster runs, it introduces nodes itself, or is about to reset one. */
export const canMeet = (a: NodeView, b: NodeView, context: OfferContext): boolean =>
  a !== b && !a.relations.operated && canTalk(a, b, context);
/** Without a cluster: the master that clients use, or should use. */
export const actingMaster = ({ servers }: OfferContext): ServerView | undefined =>
  servers.find(({ slots }) => slots.length > 0);
/** Clients write to this replica with success (replica-read-only no). It passes their writes on to no other server. */
export const writtenReplica = ({ servers, blockers }: OfferContext): ServerView | undefined =>
  blockers.length === 0 ? servers.find((node) => node.isEndpoint && isReplica(node)) : undefined;
export const serverNamed = ({ servers }: OfferContext, name: string | null): ServerView | undefined =>
  servers.find((server) => server.name === name);
/** The node follows a master that can be reached. */
export function hasMaster(node: NodeView, context: OfferContext): boolean {
  const master = node.role === 'replica' ? serverNamed(context, node.master) : undefined;
  return master !== undefined && isReached(master, context);
}
export const replicasOf = ({ name }: NodeView, { servers }: OfferContext): readonly ServerView[] =>
  servers.filter(({ master }) => master === name);
/** `other` has acknowledged writes, in memory or on its disk, that `node` lacks. */
export const lacksWritesOf = (node: ServerView, other: ServerView): boolean =>
  node.relations.lacksWritesOf.includes(other.name);

/** A program may use only one shard. Then the loss of another would show nothing. */
export const usedFirst = ({ servers, hasPrograms }: OfferContext): readonly ServerView[] =>
  hasPrograms ? servers.toSorted((a, b) => Number(b.keys > 0) - Number(a.keys > 0)) : servers;
