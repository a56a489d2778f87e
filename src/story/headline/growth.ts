// Finds the headline situation while a deployment changes: it gets sentinels, becomes a cluster, gains a
// replica or loses a master. Pure; i18n has the words.
import type { Note } from '../../engine';
import { isAction } from '../../engine/actions/notes';
import type { GrowthSummary } from '../../i18n/growth';
import { SCALE_IN } from '../../runs/timeline/growth';
import { growthEvents } from '../chapters/growth';
import { isAllServed, isUp } from '../state/run';
import type { RunFacts } from '../state/facts';

const isRepair = ({ type }: Note): boolean => type === 'restarted' || type === 'thawed' || type === 'healed';

const isStrained = ({ nodes }: RunFacts): boolean =>
  nodes.some(({ strains = [] }) => strains.some(({ to }) => to === null));

/**
 * Finds a replica that was just added in a world with a connection pool. There the usual headline is about
 * load, and would not mention it.
 */
function newReplicaIn(facts: RunFacts): GrowthSummary | null {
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

function removedMasterIn(facts: RunFacts): GrowthSummary | null {
  const last = facts.notes.findLast(isAction);
  if (last?.type !== 'command' || last.argv[0] !== SCALE_IN || !isAllServed(facts) || isStrained(facts))
    return null;
  const isDone = facts.notes.some((note) => note.type === 'operatorDone' && note.ok && note.n > last.n);
  return isDone ? { type: 'growth', step: 'left', node: last.argv[1] ?? '' } : null;
}

/** Returns the current step of a change of the deployment, or null if the usual headline applies. */
export const growthSituationOf = (facts: RunFacts): GrowthSummary | null =>
  latestGrowthStep(facts) ?? newReplicaIn(facts) ?? removedMasterIn(facts);

function latestGrowthStep(facts: RunFacts): GrowthSummary | null {
  const { notes, nodes, run, recentFrom } = facts;
  const growth = nodes.find((node) => node.growth)?.growth;
  const last = growth?.step || run.config.atStart?.deployment ? growthEvents(notes).at(-1) : undefined;
  if (!last) return null;
  const { note, summary } = last;
  const away = nodes.flatMap(({ name, process, cutOff }) => (process !== 'up' || cutOff ? name : []));
  const later = notes.filter((each) => each.n > note.n && isAction(each));
  const isServed = isAllServed(facts);
  if (growth?.step === 'stopping') return later.length === 0 ? summary : null;
  if (growth?.isRunning && away.length === 0) return summary;
  if (growth?.step)
    return growth.isRunning || later.every(isRepair)
      ? { type: 'growth', node: summary.node, step: 'stopped', away, isServed }
      : null;
  const isCurrent =
    later.length === 0 && away.length === 0 && (note.n >= recentFrom || (isServed && !isStrained(facts)));
  return isCurrent && summary.step !== 'stopped' && facts.atRisk === 0 ? summary : null;
}
