// The marks (labelled instants) that an author put on the open run. They describe the author's run, so they
// stop applying where a person's run diverges from it.
import { authoredUpTo } from '../../runs/share/authored';
import type { Authored } from '../../runs/share/authored';
import { currentOf, partingOf, revive } from '../../runs/timeline/branches';
import { headlineAt } from '../../runs/transcript/marks';
import type { Mark } from '../../runs/transcript/marks';
import { useDirection } from './direction';
import type { State } from './state';
import { front, useStore } from './stores';

type Known = Pick<State, 'opened' | 'branches'>;

/**
 * Returns the instant at which the current branch diverges from the run that was opened, or Infinity if it
 * does not.
 */
function partingIn({ branches }: Known): number {
  if (branches.all.length === 0) return Infinity;
  const tree = revive(branches);
  return partingOf(tree.all[0]?.actions.slice(0, tree.given) ?? [], currentOf(tree).actions);
}

/** Returns what the author added to the run, up to the divergence, for a link or a file. */
export const authoredNow = (state: Known = useStore.getState()): Authored =>
  authoredUpTo(state.opened?.world, partingIn(state));

const none: readonly Mark[] = [];
const last = { state: null as Known | null, parting: Infinity, marks: none };

/**
 * Returns the marks that still apply and the instant of divergence. The result is cached, because every frame
 * needs it.
 */
function holding(state: Known): typeof last {
  if (last.state?.opened === state.opened && last.state.branches === state.branches) return last;
  const all = state.opened?.world.marks;
  const parting = all ? partingIn(state) : Infinity;
  return Object.assign(last, { state, parting, marks: all?.filter(({ at }) => at < parting) ?? none });
}

/**
 * Returns the author's marks that still apply. The array keeps its identity until the run or its branches
 * change.
 */
export const marksNow = (state: Known = useStore.getState()): readonly Mark[] => holding(state).marks;

function markedHeadline(at: number): string | null {
  const state = useStore.getState();
  const { marks, parting } = holding(state);
  return at < parting && !state.comparing ? headlineAt(marks, at) : null;
}

/**
 * Keeps the author's headline in step with the marks as time moves, and uses `fallback` where they have none.
 * Returns a function that unsubscribes.
 */
export function followMarks(fallback: string | null = null): () => void {
  return front.frames.subscribe(({ at }) => {
    const headline = markedHeadline(at) ?? fallback;
    const isNew = headline !== useDirection.getState().headline;
    if (isNew && !useStore.getState().isJumping) useDirection.setState({ headline });
  });
}
