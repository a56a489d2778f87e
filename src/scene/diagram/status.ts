// What to say of a node: its role, the one thing that matters now, and how many suspect it.
// Boundary: pure; StageTexts has the words. What an isolated side believes of the others is not drawn on them.
import type { Look, Tone } from './shapes';
import { isStale } from '../../i18n/stage';
import { ownedShards } from './servers';
import type {
  Doubt,
  NodeMetrics,
  NodeView,
  SentinelView,
  ServerView,
  Standing,
  StateKind,
  WatchKind,
} from './stage';

/** What holds for all nodes at one instant. */
export interface StatusContext {
  readonly nodes: ReadonlyMap<string, NodeView>;
  readonly owned: ReadonlySet<number>;
  /** The nodes on the smaller side of a cut. */
  readonly walled: ReadonlySet<string>;
}

export const statusContextOf = (nodes: readonly NodeView[], walled: ReadonlySet<string>): StatusContext => ({
  nodes: new Map(nodes.map((node) => [node.name, node])),
  owned: ownedShards(nodes),
  walled,
});

/** The suspicions that can lead to a failover: those of masters with slots and of sentinels, on this side of a cut. */
export function doubtOf(node: ServerView, { nodes, walled }: StatusContext): Doubt | null {
  if (node.slots.length === 0) return null;
  const counted = node.suspectedBy.filter((name) => {
    const by = nodes.get(name);
    const counts = by?.role === 'sentinel' || (by?.role === 'master' && by.slots.length > 0);
    return counts && (walled.has(node.name) || !walled.has(name));
  });
  return counted.length === 0 ? null : { have: Math.min(counted.length, node.needed), need: node.needed };
}

/** A master that was replaced, whether it knows it or not. One that is just taking over is none. */
const isFormer = ({ role, slots, shard, chosen }: ServerView, { owned }: StatusContext): boolean =>
  role === 'master' && slots.length === 0 && owned.has(shard) && !chosen;

export function standingOf(node: ServerView, world: StatusContext): Standing {
  const { role, process, slots, election } = node;
  if (isFormer(node, world)) return 'former';
  if (role === 'master') return process === 'dead' && slots.length > 0 ? 'dead' : 'master';
  return election?.phase === 'waitingVotes' ? 'candidate' : 'replica';
}

export function stateOf(
  node: ServerView,
  { behind }: NodeMetrics,
  doubt: Doubt | null,
  world: StatusContext,
): StateKind {
  const { process, election, claims, slots, role } = node;
  if (doubt && node.state === 'suspected') return 'suspected';
  if (process !== 'up') return process === 'dead' && slots.length > 0 ? 'unserved' : process;
  if (election) return election.phase;
  if (node.chosen) return 'chosen';
  if (doubt) return 'failed';
  if (claims !== null && isFormer(node, world)) return node.refusesWrites ? 'refuses' : 'deposed';
  if (world.walled.has(node.name)) return 'cutOff';
  if (node.refusesWrites) return 'refuses';
  if (role !== 'replica') return 'up';
  if (node.copying !== null) return 'copying';
  const master = node.master === null ? undefined : world.nodes.get(node.master);
  if (isStale(behind)) return 'behind';
  return master?.process === 'up' && !node.linkUp ? 'parted' : 'up';
}

/** Before a sentinel leads a failover, it asks the others for their votes. */
const isAsking = ({ failover }: SentinelView): boolean => failover?.state === 'wait_start';

export function watchOf(sentinel: SentinelView): WatchKind {
  const { process, failover, tilt, verdicts } = sentinel;
  if (process !== 'up') return process;
  if (failover) return isAsking(sentinel) ? 'asksVotes' : 'leads';
  if (tilt) return 'tilt';
  return verdicts.length > 0 ? 'says' : 'up';
}

/** The votes for a replica that wants to take over, or for a sentinel that wants to lead. */
export function votesOf(node: NodeView): Doubt | null {
  const asked =
    node.role === 'sentinel'
      ? isAsking(node) && node.failover
      : node.election?.phase === 'waitingVotes' && node.election;
  return asked ? { have: asked.votes, need: asked.needed } : null;
}

export const toneOf: Readonly<Record<StateKind | WatchKind, Tone>> = {
  unserved: 'failed',
  dead: 'failed',
  frozen: 'frozen',
  waitingVotes: 'asking',
  waitingDelay: 'asking',
  chosen: 'asking',
  asksVotes: 'asking',
  failed: 'failed',
  suspected: 'suspected',
  deposed: 'suspected',
  cutOff: 'suspected',
  refuses: 'suspected',
  copying: 'quiet',
  parted: 'suspected',
  behind: 'suspected',
  tilt: 'quiet',
  leads: 'asking',
  says: 'quiet',
  up: 'quiet',
};

/** It wants to take over or to lead, or was chosen to. */
export const isStanding = (node: NodeView): boolean =>
  node.role === 'sentinel' ? isAsking(node) : node.election !== null || node.chosen;

/** The look of a node; `plain` is for one that runs and asks for no votes. */
export const lookOf = (node: NodeView, plain: Look): Look =>
  node.process !== 'up' ? node.process : votesOf(node) ? 'candidate' : plain;
