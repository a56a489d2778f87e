// The table of facts, with the most important first. Pure.
// Boundary: sentence/compose.ts chooses among the facts that hold, and sentence/words.ts puts them into words.
import { findCommandOutcome } from '../answer/commandOutcome.ts';
import { keyText } from '../commands/text.ts';
import { findLatestAction } from '../history/latestAction.ts';
import { hasEventAfter } from '../history/laterEvents.ts';
import { isUrgent, situationOf } from '../situations/index.ts';
import { keyPlacesAfterGrowth } from '../situations/growth.ts';
import { dataLossSinceLastFault } from '../situations/anyDeployment/nodes.ts';
import type { RunFacts } from '../state/facts.ts';
import { findBackgroundJob } from './actions/jobOutcome.ts';
import { findCurrentOutcome } from './actions/outcome.ts';
import { cleansUpAfterSwitch } from './actions/switchCleanup.ts';
import { findAppResult, findAppTrouble, findHealthyApp, findOrders } from './app.ts';
import type { Fact, FactFinder, FactKind, Role, SentenceOptions } from './fact.ts';
import { findFollowedKey, findLostKeys } from './keys.ts';
import { findLimit } from './limit.ts';
import { findLoss, findNoLoss } from './loss.ts';
import { findMissingData } from './missingData.ts';
import { findCutOff, findOtherFaults, findStuckConnections } from './trouble.ts';

/** Finds the situation if it passes the test. Trouble stays in sight below any other headline. */
const situationIf =
  (test: (facts: RunFacts) => boolean): FactFinder<'situation'> =>
  (facts) => {
    if (!test(facts)) return null;
    const data = situationOf(facts);
    const isTrouble = isUrgent(facts) || data.phase === 'lagging' || /failed|suspected/.test(data.tone);
    return { data, role: isTrouble ? 'either' : 'lead' };
  };

/**
 * A routine situation yields to lost data, unless it reports the cost of the same incident. A restart that is
 * not the cause of the loss yields, too.
 */
function isRoutine(facts: RunFacts): boolean {
  const { data, reportsCost, isRoutine: mayYield = false } = situationOf(facts);
  if (data.type === 'back') return !data.lacksWrites && data.keys > 0;
  return mayYield && (!reportsCost || facts.atRisk > 0);
}

const roleOfAction = (facts: RunFacts): Role => (isUrgent(facts) ? 'detail' : 'either');

/**
 * Finds the latest command, until a newer event. In a lesson's step it must have been redirected or, if the
 * step follows a key, name that key or come from the reader. The playground and a comparison answer it at the
 * field instead, unless it is part of the scenario.
 */
export const findCommand: FactFinder<'command'> = (facts, options) => {
  const { keyView = null, stepHeadline = null, isScripted, mode } = options;
  const action = findLatestAction(facts);
  if (action?.kind !== 'command' && action?.kind !== 'typed') return null;
  if ((mode === 'playground' || mode === 'comparison') && !action.isScripted) return null;
  if (hasEventAfter(action.note, facts, keyView) || findCurrentOutcome(facts, keyView)) return null;
  if (cleansUpAfterSwitch(action.note, facts.notes)) return null;
  const data = findCommandOutcome(action, facts, keyView);
  if (!data) return null;
  const concernsReader = keyView !== null && (!isScripted || data.keys.includes(keyText(keyView.key)));
  const isTold =
    stepHeadline === null ||
    data.redirect ||
    (concernsReader && (data.topic !== 'reply' || data.status !== 'waiting'));
  return isTold ? { data, role: roleOfAction(facts) } : null;
};

const findAction: FactFinder<'action'> = (facts, { keyView = null, stepHeadline = null }) => {
  const data = stepHeadline === null && findCurrentOutcome(facts, keyView);
  return data ? { data, role: roleOfAction(facts) } : null;
};

const findStep: FactFinder<'step'> = (facts, { stepHeadline = null }) =>
  stepHeadline !== null && situationOf(facts).onlyDescribesWorld
    ? { data: stepHeadline, role: 'lead' }
    : null;

const findJob: FactFinder<'backgroundJob'> = (facts, { stepHeadline = null, keyView = null }) => {
  const isTold = stepHeadline === null && findCurrentOutcome(facts, keyView)?.kind !== 'job';
  const data = isTold && findBackgroundJob(facts);
  return data ? { data, role: data === 'running' ? 'detail' : 'extra' } : null;
};

const findKeyPlaces: FactFinder<'keyPlaces'> = (facts, { keyView, isScripted }) => {
  const data = keyView && !isScripted && keyPlacesAfterGrowth(facts, keyView);
  return data ? { data, role: 'detail' } : null;
};

type Row = { [K in FactKind]: readonly [kind: K, find: FactFinder<K>] }[FactKind];

const rows: readonly Row[] = [
  ['limit', findLimit],
  ['app', findAppTrouble],
  [
    'situation',
    situationIf((facts) => isUrgent(facts) && !(isRoutine(facts) && dataLossSinceLastFault(facts))),
  ],
  ['command', findCommand],
  ['action', findAction],
  ['lostKeys', findLostKeys],
  ['followedKey', findFollowedKey],
  ['orders', findOrders],
  ['app', findAppResult],
  ['missingData', findMissingData],
  ['situation', situationIf((facts) => !isRoutine(facts))],
  ['loss', findLoss],
  ['step', findStep],
  ['app', findHealthyApp],
  ['situation', situationIf(() => true)],
  ['stuckConnections', findStuckConnections],
  ['faults', findOtherFaults],
  ['faults', findCutOff],
  ['backgroundJob', findJob],
  ['keyPlaces', findKeyPlaces],
  ['noLoss', findNoLoss],
];

export type RankedFact = Fact & { readonly role: Role };

/** Returns the facts that hold now, one of each kind, with the most important first. */
export function rankFacts(facts: RunFacts, options: SentenceOptions): readonly RankedFact[] {
  const ranked: RankedFact[] = [];
  for (const [kind, find] of rows) {
    const found = !ranked.some((fact) => fact.kind === kind) && find(facts, options);
    if (found) ranked.push({ kind, ...found } as RankedFact);
  }
  return ranked;
}
