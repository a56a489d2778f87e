// Which view of a run the page shows.
import type { State } from './state';
import type { StageViewName } from '../../runs/share/query';

type View = NonNullable<State['view']>;

/** The ring answers who owns a key, and only a cluster asks that. */
export const viewFor = (deployment = 'cluster'): StageViewName =>
  deployment === 'cluster' ? 'ring' : 'flow';

export const usualView = ({ run }: Pick<State, 'run'>): StageViewName => viewFor(run?.config.deployment);

export const shownView = (state: Pick<State, 'run' | 'view'>): View => state.view ?? usualView(state);
