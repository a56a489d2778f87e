// Decides which view of a run the page shows.
import type { State } from '../state.ts';
import type { StageViewName } from '../../../runs/urls/query.ts';
import { defaultView } from '../../../runs/scenarios/defaultView.ts';

type View = NonNullable<State['view']>;

/** Returns the view of the main run if none is chosen. A compared run is drawn in the same one. */
export const usualView = ({ run, opened }: Pick<State, 'run' | 'opened'>): StageViewName =>
  defaultView({ config: run?.config, scenario: run?.preset, storedRules: opened?.world.storedRules });

export const shownView = (state: Pick<State, 'run' | 'opened' | 'view'>): View =>
  state.view ?? usualView(state);
