// Finds the situation (the data of the headline) during "growth", a change of the deployment: it gets
// sentinels, becomes a cluster, gains a replica or loses a master. Pure; i18n has the words.
import type { Note } from '../../engine';
import { isAction } from '../../engine/actions/notes';
import type { GrowthSummary } from '../../i18n/growth';
import { SCALE_IN } from '../../runs/timeline/growth';
import { growthEvents } from '../chapters/growth';
import { isAllServed, isUp } from '../state/run';
import type { RunFacts } from '../state/facts';

const isRepair = ({ type }: Note): boolean => type === 'restarted' || type === 'thawed' || type === 'healed';

/** Whether any server is overloaded or evicting keys now. Such a period is a "strain", and has no end yet. */
const isStrained = ({ nodes }: RunFacts): boolean =>
  nodes.some(({ strains = [] }) => strains.some(({ to }) => to === null));

/**
 * Finds a replica that was just added in a world with a connection pool. There the usual headline is about
 * load, and would not mention it.
 */
function findNewReplica(facts: RunFacts): GrowthSummary | null {
  const last = facts.run.config.connections > 0 ? facts.notes.findLast(isAction) : undefined;
  if (last?.type !== 'command' || last.argv[0] !== 'REPLICAOF') return null;
  const {
    name: replica = '',
    master,
    linkUp,
    scaling,
  } = facts.nodes.find(({ name }) => name === last.process) ?? {};
  const isHealthy =
    isAllServed(facts) &&
    !isStrained(facts) &&
    facts.nodes.every(isUp) &&
    facts.cuts.length + facts.atRisk === 0;
  return master && linkUp && scaling?.isAdded && isHealthy
    ? { type: 'growth', step: 'replicated', node: master, replica }
    : null;
}

/**
 * Finds a master whose removal was the user's last action and has succeeded, while the cluster is healthy.
 */
function findRemovedMaster(facts: RunFacts): GrowthSummary | null {
  const last = facts.notes.findLast(isAction);
  if (last?.type !== 'command' || last.argv[0] !== SCALE_IN || !isAllServed(facts) || isStrained(facts))
    return null;
  const isDone = facts.notes.some((note) => note.type === 'operatorDone' && note.ok && note.n > last.n);
  return isDone ? { type: 'growth', step: 'left', node: last.argv[1] ?? '' } : null;
}

/** Returns the current step of a change of the deployment, or null if the usual headline applies. */
export const growthSituationOf = (facts: RunFacts): GrowthSummary | null =>
  latestGrowthStep(facts) ?? findNewReplica(facts) ?? findRemovedMaster(facts);

/**
 * Returns the latest step of a conversion to Sentinel or to a cluster, or null if newer events matter more.
 * The step is `stopped` if the conversion cannot go on.
 */
function latestGrowthStep(facts: RunFacts): GrowthSummary | null {
  const { notes, nodes, run, recentFrom } = facts;
  const growth = nodes.find((node) => node.growth)?.growth;
  const last = growth?.step || run.config.atStart?.deployment ? growthEvents(notes).at(-1) : undefined;
  if (!last) return null;
  const { note, summary } = last;
  const away = nodes.flatMap(({ name, process, cutOff }) => (process !== 'up' || cutOff ? name : []));
  const laterActions = notes.filter((each) => each.n > note.n && isAction(each));
  const isServed = isAllServed(facts);
  if (growth?.step === 'stopping') return laterActions.length === 0 ? summary : null;
  if (growth?.isRunning && away.length === 0) return summary;
  if (growth?.step)
    return growth.isRunning || laterActions.every(isRepair)
      ? { type: 'growth', node: summary.node, step: 'stopped', away, isServed }
      : null;
  const isCurrent =
    laterActions.length === 0 &&
    away.length === 0 &&
    (note.n >= recentFrom || (isServed && !isStrained(facts)));
  return isCurrent && summary.step !== 'stopped' && facts.atRisk === 0 ? summary : null;
}
