// The author's marks of the run on the page. They are about the author's run, so they end where a person's differs from it.
import { authoredUpTo } from '../../runs/share/authored';
import type { Authored } from '../../runs/share/authored';
import { currentOf, partingOf, revive } from '../../runs/timeline/branches';
import { headlineAt } from '../../runs/transcript/marks';
import type { Mark } from '../../runs/transcript/marks';
import { useDirection } from './direction';
import type { State } from './state';
import { front, useStore } from './stores';

type Known = Pick<State, 'opened' | 'branches'>;

/** The instant from which the present branch is not the run that was opened; Infinity if it is that run. */
function partingIn({ branches }: Known): number {
  if (branches.all.length === 0) return Infinity;
  const tree = revive(branches);
  return partingOf(tree.all[0]?.actions.slice(0, tree.given) ?? [], currentOf(tree).actions);
}

/** What a link or a file of the run takes along. */
export const authoredNow = (state: Known = useStore.getState()): Authored =>
  authoredUpTo(state.opened?.world, partingIn(state));

const none: readonly Mark[] = [];
const last = { state: null as Known | null, parting: Infinity, marks: none };

/** Every frame asks, so the answer is kept. */
function holding(state: Known): typeof last {
  if (last.state?.opened === state.opened && last.state.branches === state.branches) return last;
  const all = state.opened?.world.marks;
  const parting = all ? partingIn(state) : Infinity;
  return Object.assign(last, { state, parting, marks: all?.filter(({ at }) => at < parting) ?? none });
}

/** The marks that are still true. The list is the same while they are. */
export const marksNow = (state: Known = useStore.getState()): readonly Mark[] => holding(state).marks;

function markedHeadline(at: number): string | null {
  const state = useStore.getState();
  const { marks, parting } = holding(state);
  return at < parting && !state.comparing ? headlineAt(marks, at) : null;
}

/** Shows the headlines of marks, and `otherwise` where they have none. Returns how to stop. */
export function followMarks(otherwise: string | null = null): () => void {
  return front.frames.subscribe(({ at }) => {
    const headline = markedHeadline(at) ?? otherwise;
    const isNew = headline !== useDirection.getState().headline;
    if (isNew && !useStore.getState().isJumping) useDirection.setState({ headline });
  });
}
