// The marks (labelled instants) that an author put on the open run. They describe the author's run, so they
// stop applying where a person's run diverges from it.
import { authoredUpTo } from '../../../runs/share/authored.ts';
import type { AuthoredFields } from '../../../runs/share/authored.ts';
import { currentOf, partingOf, revive } from '../../../runs/timeline/branches.ts';
import { headlineAt } from '../../../runs/transcript/marks.ts';
import type { Mark } from '../../../runs/transcript/marks.ts';
import { useAuthorOptions } from '../figure/authorOptions.ts';
import type { State } from '../state.ts';
import { front, useStore } from '../stores.ts';
import { isComparing } from '../runs/openRuns.ts';

type MarksState = Pick<State, 'opened' | 'branches'>;

/**
 * Returns the instant at which the current branch diverges from the run that was opened, or Infinity if it
 * does not.
 */
function findDivergence({ branches }: MarksState): number {
  if (branches.all.length === 0) return Infinity;
  const tree = revive(branches);
  return partingOf(tree.all[0]?.actions.slice(0, tree.given) ?? [], currentOf(tree).actions);
}

/** Returns what the author added to the run, up to the divergence, for a link or a file. */
export const authoredNow = (state: MarksState = useStore.getState()): AuthoredFields =>
  authoredUpTo(state.opened?.world, findDivergence(state));

const noMarks: readonly Mark[] = [];
const marksCache = { state: null as MarksState | null, parting: Infinity, marks: noMarks };

/**
 * Returns the marks that still apply and the instant of divergence. The result is cached, because every frame
 * needs it.
 */
function cachedMarks(state: MarksState): typeof marksCache {
  if (marksCache.state?.opened === state.opened && marksCache.state.branches === state.branches)
    return marksCache;
  const all = state.opened?.world.marks;
  const parting = all ? findDivergence(state) : Infinity;
  return Object.assign(marksCache, {
    state,
    parting,
    marks: all?.filter(({ at }) => at < parting) ?? noMarks,
  });
}

/**
 * Returns the author's marks that still apply. The array keeps its identity until the run or its branches
 * change.
 */
export const currentMarks = (state: MarksState = useStore.getState()): readonly Mark[] =>
  cachedMarks(state).marks;

function markedHeadline(at: number): string | null {
  const { marks, parting } = cachedMarks(useStore.getState());
  return at < parting && !isComparing() ? headlineAt(marks, at) : null;
}

/**
 * Keeps the author's headline in step with the marks as time moves, and uses `fallback` where they have none.
 * Returns a function that unsubscribes.
 */
export function syncMarkHeadlines(fallback: string | null = null): () => void {
  return front.frames.subscribe(({ at }) => {
    const headline = markedHeadline(at) ?? fallback;
    const isNew = headline !== useAuthorOptions.getState().headline;
    if (isNew && !useStore.getState().isJumping) useAuthorOptions.setState({ headline });
  });
}
