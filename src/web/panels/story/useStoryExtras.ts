// React hooks for what the playground tells beside the chapters: the opening line, dropped writes, and that a paused run waits.
// Boundary: a figure loads only useChapters.ts.
import type { DroppedHistory } from '../../../story/chapters/droppedWrites.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useHasRealClients } from '../../ui/run/runStatus.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import type { Chapter } from '../../../story/chapters/index.ts';
import type { StepForecast } from '../../../story/chapters/forecast.ts';
import { droppedWritesByChapter } from '../../../story/chapters/droppedWrites.ts';
import { isUsersFaultOrRepair } from '../../../story/chapters/entries.ts';
import { chooseOpening, openingParagraph } from '../../../story/chapters/opening.ts';
import type { OpeningText } from '../../../i18n/texts/story/chapters.ts';
import { useWords } from '../../ui/words.tsx';
import { usePausedEnd } from './usePausedEnd.ts';
import { useRunSnapshot } from './useChapters.ts';

/** How often to query for overwritten writes. The query may scan 20,000 rows. */
const QUERY_INTERVAL_MS = 1000;

export function useDroppedWrites(
  chapters: readonly Chapter[],
): ReadonlyMap<string, readonly DroppedHistory[]> {
  const answer = useQuery(useHasRealClients() ? { kind: 'replaced' } : null, QUERY_INTERVAL_MS);
  const lastNote = useRunState(({ notes }) => notes.at(-1)?.n ?? 0); // after a rewind, the answer is a moment late
  return droppedWritesByChapter(chapters, answer?.dropped.filter(({ note }) => note <= lastNote) ?? []);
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
