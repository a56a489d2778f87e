// Whether a figure stands at its end. The embedded page sets it.
import { createStore, useStore } from 'zustand';

interface Ending {
  /** The run is paused at the end, or beyond it. */
  readonly isEnd: boolean;
  /** The run has left what the author wrote, or plays on beyond the end. Then there are both Play and Replay. */
  readonly goesOn: boolean;
}

export const ending = createStore<Ending>(() => ({ isEnd: false, goesOn: false }));

export const useEnding = (): Ending => useStore(ending);
