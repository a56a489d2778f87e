// React hooks for the story of a run: its chapters, its opening line, and the steps that are still to come.
import { useMemo } from 'react';
import { writesStillLost } from '../../../story/state/facts.ts';
import type { DroppedHistory } from '../../../story/chapters/droppedWrites.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useHasRealClients } from '../../ui/run/runStatus.ts';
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
import { droppedWritesByChapter } from '../../../story/chapters/droppedWrites.ts';
import { isUsersFaultOrRepair, withoutFirstRedirects } from '../../../story/chapters/entries.ts';
import { chooseOpening, openingParagraph } from '../../../story/chapters/opening.ts';
import type { OpeningText } from '../../../i18n/texts/story/chapters.ts';
import { useWords } from '../../ui/words.tsx';
import { usePausedEnd } from './usePausedEnd.ts';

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

/** How often to query for overwritten writes. The query may scan 20,000 rows. */
const QUERY_INTERVAL_MS = 1000;

export function useDroppedWrites(
  chapters: readonly Chapter[],
): ReadonlyMap<string, readonly DroppedHistory[]> {
  const answer = useQuery(useHasRealClients() ? { kind: 'replaced' } : null, QUERY_INTERVAL_MS);
  const lastNote = useRunState(({ notes }) => notes.at(-1)?.n ?? 0); // after a rewind, the answer is a moment late
  return droppedWritesByChapter(chapters, answer?.dropped.filter(({ note }) => note <= lastNote) ?? []);
}

function useRunSnapshot(): ForecastInput | null {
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

export function useOpeningText(
  chapters: readonly Chapter[],
  coming: StepForecast | null,
): OpeningText | null {
  const now = useRunSnapshot();
  const words = useWords();
  const actions = useRunState(({ strip }) => strip.actions);
  return now && coming && openingParagraph(chooseOpening(chapters, coming, { ...now, actions }), words);
}

/** Whether the user has just caused a fault or a repair in a paused run, so that nothing follows until it plays. */
export function useAwaitsPlay(chapters: readonly Chapter[]): boolean {
  const pausedAt = usePausedEnd();
  return pausedAt !== null && pausedAt === chapters.findLast(isUsersFaultOrRepair)?.at;
}
