// Finds the headline situations of a lab that is still being set up, and their subjects. Pure.
import type { LabSituation } from '../../i18n/lab';
import { isAllWritable, isUp, namesOf } from '../state/run';
import type { NodeView } from '../state/run';
import type { Known } from '../state/facts';
import { wholeWorld } from './subject';
import { about, request } from './subjects/shared';
import type { Subjects } from './subjects/shared';

export const labSubjects: Subjects<LabSituation> = {
  empty: () => wholeWorld,
  forming: () => wholeWorld,
  waiting: ({ node }) => about(node),
  apart: ({ nodes }) => request(nodes),
  few: ({ nodes }) => request(nodes),
  sharedId: ({ one, other }) => about(one, other),
};

/**
 * Returns the setup step or mistake that a lab is at, or null if the usual headline of its deployment
 * applies.
 */
export function labSituationOf(facts: Known): LabSituation | null {
  const { run, nodes, sentinels, cuts, atRisk } = facts;
  if (!run.config.lab) return null;
  const mistake = waitingIn(facts) ?? sharedIdIn(facts);
  if (mistake) return mistake;
  if (nodes.length === 0) return { type: 'empty' };
  if (!nodes.every(isUp) || cuts.length > 0 || atRisk > 0) return null;
  if (run.config.deployment === 'cluster') return inCluster(facts);
  const isApart = nodes.length > 1 && sentinels.length === 0 && nodes.every(({ role }) => role === 'master');
  const isCalm = isAllWritable(facts) && nodes.filter(({ spare }) => !spare).length === 1;
  return isApart && isCalm && facts.lost === 0 ? { type: 'apart', nodes: namesOf(nodes) } : null;
}

/**
 * Returns the address of a node's configured master if no process of the run is there. A sentinel's view then
 * has the address in place of a name.
 */
const awaitedBy = (node: NodeView): string | null => {
  const master = node.role === 'sentinel' ? node.follows : node.awaits;
  return isUp(node) && master?.includes(':') ? master : null;
};

function waitingIn({ nodes, sentinels }: Known): LabSituation | null {
  if (nodes.some(({ role }) => role === 'master')) return null;
  const node = [...nodes, ...sentinels].findLast(awaitedBy);
  return node ? { type: 'waiting', node: node.name, address: awaitedBy(node) ?? '' } : null;
}

/**
 * Finds two cluster nodes with the same ID, preferring two that both run. Once one has stopped, a cut or a
 * third server's failure matters more.
 */
function sharedIdIn({ nodes, run, cuts }: Known): LabSituation | null {
  if (run.config.deployment !== 'cluster') return null;
  const pairs = nodes.flatMap((one, at) =>
    nodes.slice(at + 1).flatMap((other) => (other.id === one.id ? [[one, other] as const] : [])),
  );
  const isDead = ({ process }: (typeof nodes)[number]): boolean => process === 'dead';
  const pair =
    pairs.find((both) => !both.some(isDead)) ??
    pairs.find(
      (both) =>
        !both.every(isDead) &&
        cuts.length === 0 &&
        nodes.every((node) => isUp(node) || node.id === both[0].id),
    );
  if (!pair) return null;
  const [one, other] = isDead(pair[1]) ? [pair[1], pair[0]] : pair;
  return { type: 'sharedId', one: one.name, other: other.name, isStopped: isDead(one) };
}

function inCluster({ nodes, ring, run }: Known): LabSituation | null {
  if (ring.every(({ owner }) => owner === null))
    return nodes.length < 3 ? { type: 'few', nodes: namesOf(nodes) } : null;
  return run.config.formed ? null : { type: 'forming' };
}
