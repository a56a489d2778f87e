// React hooks for the story of a run: its chapters, and the steps that are still to come.
import { useMemo } from 'react';
import { writesStillLost } from '../../../story/state/facts.ts';
import { useRunLive, useRunState } from '../../ui/run/runStores.tsx';
import {
  chaptersOf,
  withConditions,
  withKeyLosses,
  withLostWriteCounts,
} from '../../../story/chapters/index.ts';
import type { Chapter } from '../../../story/chapters/index.ts';
import { forecastSteps } from '../../../story/chapters/forecast.ts';
import type { StepForecast, ForecastInput } from '../../../story/chapters/forecast.ts';
import { withoutFirstRedirects } from '../../../story/chapters/firstRedirects.ts';

type Notes = Parameters<typeof chaptersOf>[0];
type Run = Parameters<typeof chaptersOf>[1];

const chapterCache = new WeakMap<Notes, { readonly run: Run; readonly chapters: readonly Chapter[] }>();

/** Returns the chapters of these notes. They are made once for all the components that show them. */
function cachedChaptersOf(notes: Notes, run: Run): readonly Chapter[] {
  const cached = chapterCache.get(notes);
  if (cached?.run === run) return cached.chapters;
  const chapters = withoutFirstRedirects(chaptersOf(notes, run));
  chapterCache.set(notes, { run, chapters });
  return chapters;
}

export function useChapters(): readonly Chapter[] {
  const run = useRunState((state) => state.run);
  const notes = useRunState((state) => state.notes);
  const nodes = useRunState((state) => state.nodes);
  const noted = useMemo(() => (run ? cachedChaptersOf(notes, run) : []), [notes, run]);
  const writesLost = useRunLive(({ totals }) => writesStillLost(totals));
  const counted = useMemo(() => withLostWriteCounts(noted, writesLost, nodes), [noted, writesLost, nodes]);
  return useMemo(
    () => withConditions(withKeyLosses(counted, nodes, run?.config), nodes, run?.config),
    [counted, nodes, run],
  );
}

export function useRunSnapshot(): ForecastInput | null {
  const run = useRunState((state) => state.run);
  const nodes = useRunState((state) => state.nodes);
  const outlook = useRunState((state) => state.outlook);
  const ring = useRunState((state) => state.ring);
  const cuts = useRunState((state) => state.cuts);
  const notes = useRunState((state) => state.notes);
  return useMemo(
    () => (run && nodes.length > 0 ? { run, nodes, outlook, ring, cuts, notes } : null),
    [run, nodes, outlook, ring, cuts, notes],
  );
}

export function useUpcomingSteps(chapters: readonly Chapter[]): StepForecast | null {
  const now = useRunSnapshot();
  return useMemo(() => now && forecastSteps(chapters, now), [chapters, now]);
}
