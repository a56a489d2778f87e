// Finds the current situation of a cluster, which its headline describes. The first that holds is shown: a
// failover, why requests fail, what has just happened, then minor trouble. Notes only decide which of several
// true situations is the most recent. Pure; i18n has the words.
import { isLoss } from '../../engine/actions/notes';
import type { Situation } from '../../i18n';
import { sinceConversion } from '../chapters/growth';
import { isAllServed } from '../state/run';
import {
  describeHealthyCluster,
  findWorkloadRedirect,
  findMinorTrouble,
  preferWritesAtRisk,
} from './cluster/calm';
import { findClusterFailover, findMissingCluster } from './cluster/failover';
import {
  findUserRedirect,
  findManualFailover,
  findAtomicMigration,
  findOpenSlots,
  findJoiningOrLeavingNode,
  findResetMaster,
  findUnownedSlots,
} from './cluster/operations';
import { findFaultOutcome, findReturningNode, findSwitchover } from './cluster/outcome';
import { findClusterDown } from './cluster/service';
import { findResyncLoop } from './situations/resyncLoop';
import type { RunFacts } from '../state/facts';
import { findOverload, preferLoadSituation } from './situations/load';
import { findOutage, findHinderedServer } from './situations/outage';
import { findWrongPassword } from './situations/wrongPassword';
import { notesSinceLastFault } from './situations/nodes';

export const clusterSituationOf = (facts: RunFacts): Situation =>
  mostUrgentClusterSituation(sinceConversion(facts));

const mostUrgentClusterSituation = (facts: RunFacts): Situation =>
  findMissingCluster(facts) ??
  findManualFailover(facts) ??
  findClusterFailover(facts) ??
  findClusterOutage(facts) ??
  findUserRedirect(facts) ??
  preferLoadSituation(preferWritesAtRisk(describeServingCluster(facts), facts), facts);

function findClusterOutage(facts: RunFacts): Situation | null {
  if (isAllServed(facts)) return null;
  return (
    findSwitchover(facts) ??
    findResetMaster(facts) ??
    findUnownedSlots(facts) ??
    findOutage(facts, ({ cause }) => cause === 'dead' || cause === 'frozen' || cause === 'busy') ??
    findOutage(facts, ({ cause }) => cause !== 'clusterDown') ??
    findReturningNode(facts) ??
    findClusterDown(facts) ??
    findOutage(facts)
  );
}

function describeServingCluster(facts: RunFacts): Situation {
  const { notes, nodes } = facts;
  const isMoveLatest =
    notes.findLast((note) => isLoss(note) || note.type === 'promoted' || note.type === 'slotOpened')?.type ===
    'slotOpened';
  return (
    findHinderedServer({ ...facts, nodes: nodes.filter(({ slots }) => slots.length > 0) }) ??
    findOverload(facts) ??
    (isMoveLatest ? findOpenSlots(facts) : null) ??
    (notesSinceLastFault(facts).some(({ type }) => type === 'slotSnapshotBegun')
      ? findAtomicMigration(facts)
      : null) ??
    findResyncLoop(facts) ??
    findWrongPassword(facts) ??
    findJoiningOrLeavingNode(facts) ??
    findFaultOutcome(facts) ??
    findHinderedServer(facts) ??
    findReturningNode(facts) ??
    findMinorTrouble(facts) ??
    findOpenSlots(facts) ??
    findAtomicMigration(facts) ??
    findWorkloadRedirect(facts) ??
    describeHealthyCluster(facts)
  );
}
