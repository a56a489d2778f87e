// Finds the current situation of a cluster, which its headline describes. The first that holds is shown: a
// failover, why requests fail, what has just happened, then minor trouble. Notes only decide which of several
// true situations is the most recent. Pure; i18n has the words.
import { isLoss } from '../../engine/actions/notes';
import type { Situation } from '../../i18n';
import { sinceConversion } from '../chapters/growth';
import { isAllServed } from '../state/run';
import { calm, passing, trouble, unlessAstray } from './cluster/calm';
import { failover, withoutCluster } from './cluster/failover';
import { asked, manualFailover, migrating, moving, newcomer, reset, unowned } from './cluster/operations';
import { outcome, returning, switchover } from './cluster/outcome';
import { clusterDown } from './cluster/service';
import { repeatedCopyOf } from './copyLoop';
import type { Known } from '../state/facts';
import { overloaded, unlessAboutLoad } from './load';
import { outageOf, strainOf } from './outage';
import { wrongPasswordOf } from './wrongPassword';
import { newsIn } from './cluster/nodes';

export const situationOf = (facts: Known): Situation => firstThatHolds(sinceConversion(facts));

const firstThatHolds = (facts: Known): Situation =>
  withoutCluster(facts) ??
  manualFailover(facts) ??
  failover(facts) ??
  failing(facts) ??
  asked(facts) ??
  unlessAboutLoad(unlessAstray(serving(facts), facts), facts);

function failing(facts: Known): Situation | null {
  if (isAllServed(facts)) return null;
  return (
    switchover(facts) ??
    reset(facts) ??
    unowned(facts) ??
    outageOf(facts, ({ cause }) => cause === 'dead' || cause === 'frozen' || cause === 'busy') ??
    outageOf(facts, ({ cause }) => cause !== 'clusterDown') ??
    returning(facts) ??
    clusterDown(facts) ??
    outageOf(facts)
  );
}

function serving(facts: Known): Situation {
  const { notes, nodes } = facts;
  const isMoveLatest =
    notes.findLast((note) => isLoss(note) || note.type === 'promoted' || note.type === 'slotOpened')?.type ===
    'slotOpened';
  return (
    strainOf({ ...facts, nodes: nodes.filter(({ slots }) => slots.length > 0) }) ??
    overloaded(facts) ??
    (isMoveLatest ? moving(facts) : null) ??
    (newsIn(facts).some(({ type }) => type === 'slotSnapshotBegun') ? migrating(facts) : null) ??
    repeatedCopyOf(facts) ??
    wrongPasswordOf(facts) ??
    newcomer(facts) ??
    outcome(facts) ??
    strainOf(facts) ??
    returning(facts) ??
    trouble(facts) ??
    moving(facts) ??
    migrating(facts) ??
    passing(facts) ??
    calm(facts)
  );
}
