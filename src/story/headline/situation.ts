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

export const situationOf = (known: Known): Situation => firstThatHolds(sinceConversion(known));

const firstThatHolds = (known: Known): Situation =>
  withoutCluster(known) ??
  manualFailover(known) ??
  failover(known) ??
  failing(known) ??
  asked(known) ??
  unlessAboutLoad(unlessAstray(serving(known), known), known);

function failing(known: Known): Situation | null {
  if (isAllServed(known)) return null;
  return (
    switchover(known) ??
    reset(known) ??
    unowned(known) ??
    outageOf(known, ({ cause }) => cause === 'dead' || cause === 'frozen' || cause === 'busy') ??
    outageOf(known, ({ cause }) => cause !== 'clusterDown') ??
    returning(known) ??
    clusterDown(known) ??
    outageOf(known)
  );
}

function serving(known: Known): Situation {
  const { notes, nodes } = known;
  const isMoveNews =
    notes.findLast((note) => isLoss(note) || note.type === 'promoted' || note.type === 'slotOpened')?.type ===
    'slotOpened';
  return (
    strainOf({ ...known, nodes: nodes.filter(({ slots }) => slots.length > 0) }) ??
    overloaded(known) ??
    (isMoveNews ? moving(known) : null) ??
    (newsIn(known).some(({ type }) => type === 'slotSnapshotBegun') ? migrating(known) : null) ??
    repeatedCopyOf(known) ??
    wrongPasswordOf(known) ??
    newcomer(known) ??
    outcome(known) ??
    strainOf(known) ??
    returning(known) ??
    trouble(known) ??
    moving(known) ??
    migrating(known) ??
    passing(known) ??
    calm(known)
  );
}
