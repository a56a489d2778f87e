// Decides which view of a run the page shows.
import type { State } from './state';
import type { StageViewName } from '../../runs/share/query';
import { defaultView } from '../../runs/share/defaultView';

type View = NonNullable<State['view']>;

export const usualView = ({ run, opened }: Pick<State, 'run' | 'opened'>): StageViewName =>
  defaultView({ config: run?.config, scenario: run?.preset, storedRules: opened?.world.storedRules });

/**
 * Returns the view of the compared world. Two clusters are drawn alike, so it takes `mainView`, the main
 * world's default, unless either world uses Flow.
 */
export const viewBeside = (mainView: StageViewName, ownView: StageViewName): StageViewName =>
  mainView === 'flow' || ownView === 'flow' ? ownView : mainView;

export const shownView = (state: Pick<State, 'run' | 'opened' | 'view'>): View =>
  state.view ?? usualView(state);
