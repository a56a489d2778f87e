// What the page shows: the selection, a panel, settings. Boundary: changes nothing in the run.
import { homeOf, withPanel } from './panel';
import type { Panel } from './panel';
import { saveSettings } from './settings';
import type { Highlight, Settings, State } from './state';
import { beside, front, useStore } from './stores';
import type { RunStores } from './stores';
import { pause, seek } from './time';

export const select = (selection: string | null): void => useStore.setState({ selection });
export const highlight = (chosen: Highlight | null, stores: RunStores = front): void =>
  stores.state.setState({ highlight: chosen });
/** Draws the stage as one process believes it to be; null: as it is. */
export const seeAs = (as: string | null, stores: RunStores = front): void =>
  stores.state.setState({ as, belief: null });
/** The beliefs to draw while the stage is shown as one process sees it. The panel that reads them calls this. */
export const believe = (
  change: Partial<Pick<State, 'belief' | 'disputed'>>,
  stores: RunStores = front,
): void => stores.state.setState(change);
export function dismissProblem(): void {
  for (const stores of [front, beside]) stores.state.setState({ problem: null });
}

/** Opens a panel beside the scene, in place of the present one. */
export const show = (panel: Panel): void => set({ panels: withPanel(useStore.getState().settings, panel) });

/** Closes a tool: the story comes back, or the step of a lesson. */
export const goHome = (): void => show(homeOf(useStore.getState().opened?.world));

export const showView = (view: State['view']): void => useStore.setState({ view });

/** On a slide, a scenario waits for the first press. A script that has begun by itself starts again. */
export function present(presenting: boolean): void {
  useStore.setState({ presenting });
  const { opened, strip, playing } = useStore.getState();
  if (!presenting || !opened?.world.preset) return;
  const { timeline, from } = opened.world;
  const hasRunAway =
    playing && timeline.some(({ at }) => at > from) && strip.actions.length === timeline.length;
  if (hasRunAway) seek(from);
  pause();
}

export function set(change: Partial<Settings>): void {
  const settings = { ...useStore.getState().settings, ...change };
  useStore.setState({ settings });
  saveSettings(settings);
}
