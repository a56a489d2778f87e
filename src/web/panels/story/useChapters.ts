// The chapters of the panel's run, and the steps that are still to come.
import { useMemo } from 'react';
import { useRunState } from '../../ui/runStores';
import { chaptersOf, withConditions } from '../../../scene/story/chapters';
import type { Chapter } from '../../../scene/story/chapters';
import { comingOf } from '../../../scene/story/chapters/ahead';
import type { Coming } from '../../../scene/story/chapters/ahead';

export function useChapters(): readonly Chapter[] {
  const run = useRunState((state) => state.run);
  const notes = useRunState((state) => state.notes);
  const nodes = useRunState((state) => state.nodes);
  const noted = useMemo(() => (run ? chaptersOf(notes, run) : []), [notes, run]);
  return useMemo(() => withConditions(noted, nodes), [noted, nodes]);
}

export function useComing(chapters: readonly Chapter[]): Coming | null {
  const run = useRunState((state) => state.run);
  const nodes = useRunState((state) => state.nodes);
  const outlook = useRunState((state) => state.outlook);
  const ring = useRunState((state) => state.ring);
  const cuts = useRunState((state) => state.cuts);
  const notes = useRunState((state) => state.notes);
  return useMemo(
    () => (run && nodes.length > 0 ? comingOf(chapters, { run, nodes, outlook, ring, cuts, notes }) : null),
    [chapters, run, nodes, outlook, ring, cuts, notes],
  );
}
