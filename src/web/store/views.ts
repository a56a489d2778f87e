// Which view of a run the page shows.
import type { State } from './state';

type View = NonNullable<State['view']>;

/** The ring answers who owns a key, and only a cluster asks that. */
export const usualView = ({ run }: Pick<State, 'run'>): 'ring' | 'flow' =>
  (run?.config.deployment ?? 'cluster') === 'cluster' ? 'ring' : 'flow';

export const shownView = (state: Pick<State, 'run' | 'view'>): View => state.view ?? usualView(state);
