// What the story says about settings in the user's own run. The code that decides it loads with the first action.
import { useShallow } from 'zustand/react/shallow';
import { isFromOutside } from '../../../engine/actions/notes.ts';
import type { IncidentFacts, Mitigation } from '../../../offers/mitigation/mitigation.ts';
import type { NextActionState } from '../../../offers/suggestions/nextActions.ts';
import { hasJob, isAllWritable } from '../../../story/state/run.ts';
import { controls, useStore } from '../../store/index.ts';
import { triedOf, useOpenRuns } from '../../store/runs/openRuns.ts';
import { auditHistoryEntries } from '../../store/saving/auditHistory.ts';
import { useLazyImport } from '../../ui/loading/lazyComponent.tsx';
import { useRunLive, useRunState, useRunStores } from '../../ui/run/runStores.tsx';

const useIsOwnRun = (): boolean =>
  useStore(
    ({ opened }) =>
      opened !== null && !opened.world.lesson && !auditHistoryEntries.has(opened.world.timeline),
  );

const NO_COST = { lostInIncident: 0, unservedInIncident: 0, writesAtRisk: 0 };

/** Returns the incident's cost for the choice of a mitigation, or undefined in a lesson's or an audit's run. */
export function useIncidentFacts(): IncidentFacts | undefined {
  const stores = useRunStores();
  const isOwnRun = useIsOwnRun();
  // The cost grows with every frame of an outage, during which no mitigation is offered.
  const isServed = useRunState(isAllWritable);
  const cost = useRunLive(
    useShallow(({ totals: { lostInIncident, unservedInIncident, writesAtRisk } }) =>
      isOwnRun && isServed && writesAtRisk === 0
        ? { lostInIncident, unservedInIncident, writesAtRisk }
        : undefined,
    ),
  );
  // The outage of a client with a fixed address has no end to wait for.
  const isFixed = useRunState(
    ({ run }) => hasJob(run?.config) && run?.config['client-discovery'] === 'fixed',
  );
  const known = cost ?? (isOwnRun && isFixed && !isServed ? NO_COST : undefined);
  return known && { ...known, past: controls.pastActions(stores) };
}

const loadRules = () => import('../../../offers/mitigation/suggestion.ts');
const loadNothing = () => Promise.resolve(null);

/** Returns the functions that choose a setting. Null until they have loaded, and in a lesson's or an audit's run. */
export function useMitigationRules({ notes }: NextActionState) {
  const isWanted = useIsOwnRun() && notes.some(isFromOutside);
  const { value } = useLazyImport(isWanted ? loadRules : loadNothing);
  return isWanted ? value : null;
}

/** Returns the setting that the story offers to compare, or null. */
export function useMitigation(state: NextActionState): Mitigation | null {
  const incident = useIncidentFacts();
  const tried = useOpenRuns(triedOf)?.mitigation ?? null;
  return useMitigationRules(state)?.suggestMitigation(state, incident, tried) ?? null;
}
