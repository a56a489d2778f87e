// React hooks for the story of a run: its chapters, its opening line, and the steps that are still to come.
import { useMemo } from 'react';
import { writesStillLost } from '../../../story/state/facts';
import type { Dropped } from '../../../story/chapters/dropped';
import { useLook } from '../../ui/look';
import { useHasPrograms } from '../../ui/served';
import { useRunLive, useRunState } from '../../ui/runStores';
import { chaptersOf, withConditions, withKeyLosses, withLosses } from '../../../story/chapters';
import type { Chapter } from '../../../story/chapters';
import { comingOf } from '../../../story/chapters/ahead';
import type { Coming, Now } from '../../../story/chapters/ahead';
import { droppedIn } from '../../../story/chapters/dropped';
import { withoutFirstRedirects } from '../../../story/chapters/entries';
import { startOf, startText } from '../../../story/chapters/opening';
import type { Opening } from '../../../i18n/chapters';
import { useWords } from '../../ui/words';

export function useChapters(): readonly Chapter[] {
  const run = useRunState((state) => state.run);
  const notes = useRunState((state) => state.notes);
  const nodes = useRunState((state) => state.nodes);
  const noted = useMemo(() => (run ? withoutFirstRedirects(chaptersOf(notes, run)) : []), [notes, run]);
  const writesLost = useRunLive(({ totals }) => writesStillLost(totals));
  const counted = useMemo(() => withLosses(noted, writesLost, nodes), [noted, writesLost, nodes]);
  return useMemo(
    () => withConditions(withKeyLosses(counted, nodes), nodes, run?.config),
    [counted, nodes, run],
  );
}

/** How often to query for overwritten writes. The query may scan 20,000 rows. */
const LOOK_EVERY_MS = 1000;

export function useDropped(chapters: readonly Chapter[]): ReadonlyMap<string, readonly Dropped[]> {
  const answer = useLook(useHasPrograms() ? { kind: 'replaced' } : null, LOOK_EVERY_MS);
  const lastNote = useRunState(({ notes }) => notes.at(-1)?.n ?? 0); // after a rewind, the answer is a moment late
  return droppedIn(chapters, answer?.dropped.filter(({ note }) => note <= lastNote) ?? []);
}

function useNow(): Now | null {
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

export function useComing(chapters: readonly Chapter[]): Coming | null {
  const now = useNow();
  return useMemo(() => now && comingOf(chapters, now), [chapters, now]);
}

export function useStart(chapters: readonly Chapter[], coming: Coming | null): Opening | null {
  const now = useNow();
  const words = useWords();
  const actions = useRunState(({ strip }) => strip.actions);
  return now && coming && startText(startOf(chapters, coming, { ...now, actions }), words);
}
