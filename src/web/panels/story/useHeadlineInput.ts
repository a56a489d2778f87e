// Collects from the store the state from which the headline is chosen.
import { useShallow } from 'zustand/react/shallow';
import { isSentinel, isServer } from '../../../story/state/servers.ts';
import {
  failoverRedirectAt,
  runMetricsOf,
  firstBriefNoteNumber,
  firstRecentNoteNumber,
} from '../../../story/state/facts.ts';
import type { RunFacts } from '../../../story/state/facts.ts';
import { useRunLive, useRunState } from '../../ui/run/runStores.tsx';

/**
 * Returns the run's current servers, slots, cuts, notes and totals for the headline, or null until the first
 * frame.
 */
export function useHeadlineInput(): RunFacts | null {
  const run = useRunState((state) => state.run);
  const nodes = useRunState((state) => state.nodes);
  const ring = useRunState((state) => state.ring);
  const outlook = useRunState((state) => state.outlook);
  const cuts = useRunState((state) => state.cuts);
  const notes = useRunState((state) => state.notes);
  const figures = useRunLive(useShallow(({ totals, clients }) => runMetricsOf(totals, clients)));
  const now = useRunLive(({ at }) => firstBriefNoteNumber(notes, at));
  const recent = useRunLive(({ at }) => firstRecentNoteNumber(notes, at));
  const failoverRedirect = useRunLive(({ at }) => run && failoverRedirectAt(notes, at, run.config));
  if (!run || (nodes.length === 0 && !run.config.lab)) return null;
  const servers = nodes.filter(isServer);
  const sentinels = nodes.filter(isSentinel);
  return {
    run,
    nodes: servers,
    sentinels,
    ring,
    outlook,
    cuts,
    notes,
    ...figures,
    justFrom: now,
    recentFrom: recent,
    failoverRedirect,
  };
}
