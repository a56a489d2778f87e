// The page's zustand stores, a set of them for each run on the page. receive.ts turns frames into state.
import { create, useStore as useZustand } from 'zustand';
import type { StoreApi, UseBoundStore } from 'zustand';
import { createFrameChannel } from './frames.ts';
import type { FrameChannel } from './frames.ts';
import type { LiveValues, Settings, State } from './state.ts';
import { defaultSettings, noTotals } from './state.ts';
import { withoutDetails } from './page/panel.ts';
import { loadSettings } from './page/settings.ts';

export const emptyRun = {
  nodes: [],
  ring: [],
  outlook: [],
  cuts: [],
  notes: [],
  strip: { marks: [], unserved: [], open: false, actions: [] },
  branches: { current: 1, given: 0, all: [], undo: null, redo: null },
  coming: false,
  isWaiting: false,
  isJumping: false,
  isLoading: false,
  isInStep: false,
  isLive: false,
  selection: null,
  highlight: null,
  as: null,
  belief: null,
  disputed: [],
  verdict: null,
  keyView: null,
} satisfies Partial<State>;

/**
 * The stores of one run: `state` for events and choices, `live` for throttled values, and `frames` for
 * drawing.
 */
export interface RunStores extends FrameChannel {
  readonly state: UseBoundStore<StoreApi<State>>;
  readonly live: UseBoundStore<StoreApi<LiveValues>>;
}

export const createRunStores = (settings: Settings): RunStores => {
  const state = create<State>()(() => ({
    ...emptyRun,
    run: null,
    opened: null,
    followed: null,
    isLessonKey: false,
    draftKeys: [],
    playing: true,
    speed: 1,
    director: true,
    settings,
    actedAt: 0,
    problem: null,
    shared: null,
    unsimulated: null,
    view: null,
    presenting: false,
  }));
  const live = create<LiveValues>()(() => ({ at: 0, end: 0, speed: 1, totals: noTotals, clients: [] }));
  return { state, live, ...createFrameChannel(state) };
};

/** The stores of the page's main run. */
export const front: RunStores = createRunStores(withoutDetails({ ...defaultSettings, ...loadSettings() }));
/** The stores of the run that is compared with the main one. They are empty until there is one. */
export const beside: RunStores = createRunStores(front.state.getState().settings);
export const { state: useStore, live: useLive, frames } = front;

export const useStateOf = <T>(stores: RunStores, select: (state: State) => T): T =>
  useZustand(stores.state, select);
export const useLiveOf = <T>(stores: RunStores, select: (live: LiveValues) => T): T =>
  useZustand(stores.live, select);

/** Resolves when the main run's state meets a condition, at once if it already does. */
export const waitForState = (predicate: (state: State) => boolean): Promise<void> =>
  new Promise((resolve) => {
    if (predicate(useStore.getState())) return resolve();
    const stop = useStore.subscribe((state) => {
      if (!predicate(state)) return;
      stop();
      resolve();
    });
  });

// Both runs share the selection and the settings.
useStore.subscribe(({ settings, selection }) => {
  const other = beside.state.getState();
  if (other.settings !== settings || other.selection !== selection)
    beside.state.setState({ settings, selection });
});
