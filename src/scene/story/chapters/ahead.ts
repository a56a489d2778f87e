// The steps that are still to come, and those that will not come, with the reason. Pure. Source: the engine's outlook on each
// master that does not serve; without slots, the nodes and what the sentinels believe of them.
import type { Ahead, Never } from '../../../i18n/chapters';
import type { NodeView, Outlook, RunInfo } from '../../run';
import { hasSlots, isSentinel } from '../../diagram/servers';
import { guideOf } from '../../offers/guide';
import type { Chapter } from './chapter';

export interface Coming {
  readonly ahead: readonly Ahead[];
  readonly never: Never | null;
}

export interface Now {
  readonly run: Pick<RunInfo, 'config' | 'preset'>;
  readonly nodes: readonly NodeView[];
  readonly outlook: readonly Outlook[];
}

/** Steps that only the reader can take. */
const byReader: ReadonlySet<Ahead> = new Set<Ahead>([
  'killMaster',
  'killReplica',
  'promoteByHand',
  'restart',
]);

/** Nothing more will happen without an action. */
export const isAtRest = ({ ahead }: Coming): boolean => ahead.every((step) => byReader.has(step));

const nothing: Coming = { ahead: [], never: null };

const clusterSteps = ['suspect', 'agree', 'elect', 'takeOver', 'clientsFollow'] as const;
const sentinelSteps = [
  'sentinelsMiss',
  'sentinelsAgree',
  'sentinelLeads',
  'sentinelPromotes',
  'clientsTold',
] as const;

/** The chapter in which each step shows. */
const toldBy: Partial<Record<Ahead, Chapter['summary']['type']>> = {
  suspect: 'suspected',
  agree: 'failed',
  elect: 'election',
  takeOver: 'promoted',
  clientsFollow: 'followed',
  sentinelsMiss: 'missed',
  sentinelsAgree: 'down',
  sentinelLeads: 'lead',
  sentinelPromotes: 'chosen',
  clientsTold: 'told',
};

const isFault = ({ summary }: Chapter): boolean =>
  summary.type === 'cut' ||
  summary.type === 'ended' ||
  (summary.type === 'action' && ['killed', 'unplugged', 'frozen'].includes(summary.did));

/** The steps after the last one that was taken since the fault. */
function left<A extends Ahead>(steps: readonly A[], chapters: readonly Chapter[]): A[] {
  const since = chapters.slice(chapters.findLastIndex(isFault) + 1);
  const taken = steps.findLastIndex((step) => since.some(({ summary }) => summary.type === toldBy[step]));
  return steps.slice(taken + 1);
}

/** The order in which they are shown: elections under way, then those that will never come, then those that may. */
const urgency: readonly Outlook['state'][] = [
  'waitingVotes',
  'waitingElection',
  'noQuorum',
  'noReplica',
  'dataTooOld',
  'forbidden',
  'retry',
  'suspected',
  'unnoticed',
];

const nevers: Partial<Record<Outlook['state'], Never['why']>> = {
  noQuorum: 'noMajority',
  noReplica: 'noReplica',
  dataTooOld: 'dataTooOld',
  forbidden: 'forbidden',
};

function inCluster(chapters: readonly Chapter[], { outlook }: Now): Coming {
  const [worst] = outlook.toSorted((a, b) => urgency.indexOf(a.state) - urgency.indexOf(b.state));
  const steps = left(clusterSteps, chapters);
  if (!worst) {
    const isTakenOver = steps.length === 1 && chapters.some(isFault); // only the clients do not know the new master yet
    return isTakenOver ? { ahead: steps, never: null } : nothing;
  }
  const why = nevers[worst.state];
  if (why === undefined) return { ahead: steps, never: null };
  const { master: node, have, need } = worst;
  // Without a majority there is no agreement; without a replica there is no candidate.
  const possible = why === 'noMajority' ? ['suspect'] : ['suspect', 'agree'];
  return { ahead: steps.filter((step) => possible.includes(step)), never: { why, node, have, need } };
}

/** Whether a node runs and is not on the smaller side of a cut. */
function reachedIn(chapters: readonly Chapter[]): (node: NodeView) => boolean {
  const since = chapters.slice(chapters.findLastIndex(({ summary }) => summary.type === 'healed') + 1);
  const isolated = new Set(
    since.flatMap(({ summary }) => (summary.type === 'cut' ? summary.from.nodes : [])),
  );
  return ({ name, process }) => process === 'up' && !isolated.has(name);
}

function bySentinels(chapters: readonly Chapter[], { nodes }: Now): Coming {
  const sentinels = nodes.filter(isSentinel);
  const master = nodes.find(hasSlots);
  const isUp = reachedIn(chapters);
  if (!master || (isUp(master) && !chapters.some(({ summary }) => summary.type === 'missed'))) return nothing;
  const steps = left(sentinelSteps, chapters);
  if (isUp(master)) return steps.length === 1 ? { ahead: steps, never: null } : nothing;
  const have = sentinels.filter(({ process }) => process === 'up').length;
  const need = Math.max(Math.floor(sentinels.length / 2) + 1, master.needed);
  const { name: node } = master;
  if (have < need)
    return {
      ahead: steps.filter((step) => step === 'sentinelsMiss'),
      never: { why: 'tooFewSentinels', node, have, need },
    };
  const isAlone = !nodes.some((other) => other.role === 'replica' && isUp(other));
  return isAlone && steps.length > 2
    ? { ahead: steps.slice(0, -3), never: { why: 'noReplica', node, have: 0, need: 1 } }
    : { ahead: steps, never: null };
}

function byHand(chapters: readonly Chapter[], { nodes, run }: Now): Coming {
  const master = nodes.find(hasSlots) ?? nodes[0];
  if (!master || reachedIn(chapters)(master)) return nothing;
  return { ahead: [run.config.deployment === 'standalone' ? 'restart' : 'promoteByHand'], never: null };
}

/** What a world shows when it opens. */
function firstSteps({ run: { config, preset }, nodes }: Now): readonly Ahead[] {
  const [first] = guideOf(preset)?.steps ?? [];
  if (nodes.some(({ name, role }) => name === first?.who && role === 'replica')) return ['killReplica'];
  switch (config.deployment) {
    case 'cluster':
      return config.replicas === 0
        ? ['killMaster', 'suspect', 'agree']
        : ['killMaster', ...clusterSteps.filter((step) => step !== 'takeOver')];
    case 'sentinel':
      return ['killMaster', ...sentinelSteps];
    default:
      return ['killMaster', config.deployment === 'standalone' ? 'restart' : 'promoteByHand'];
  }
}

/** Until an action, a world shows only what clients meet with. */
const quiet: ReadonlySet<Chapter['summary']['type']> = new Set(['redirected', 'stale', 'did'] as const);
export const hasBegun = (chapters: readonly Chapter[]): boolean =>
  chapters.some(({ summary }) => !quiet.has(summary.type));

export function comingOf(chapters: readonly Chapter[], now: Now): Coming {
  const { deployment } = now.run.config;
  if (chapters.every(({ summary }) => summary.type === 'redirected'))
    return { ahead: firstSteps(now), never: null };
  if (deployment === 'cluster') return inCluster(chapters, now);
  return deployment === 'sentinel' ? bySentinels(chapters, now) : byHand(chapters, now);
}
