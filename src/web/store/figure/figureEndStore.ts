// The store for whether an embedded figure has reached the end of its run. The embedded page sets it.
import { createStore, useStore } from 'zustand';

interface FigureEndState {
  /** Whether the run is paused at or after its end. */
  readonly isEnd: boolean;
  /**
   * Whether the run has diverged from the author's, or plays past its end. Both Play and Replay are offered
   * then.
   */
  readonly goesOn: boolean;
}

export const figureEndStore = createStore<FigureEndState>(() => ({ isEnd: false, goesOn: false }));

export const useFigureEnd = (): FigureEndState => useStore(figureEndStore);
