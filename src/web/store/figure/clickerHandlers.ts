// The handlers for the next and back keys of a presentation clicker, in a figure with `present`.
// Boundary: embed/Clicker.tsx sets them; the element in the host page listens for the keys.
import { createStore } from 'zustand';

export type ClickerHandlers = Readonly<Record<'next' | 'back', (() => void) | null>>;

interface ClickerState extends ClickerHandlers {
  /**
   * The instant (µs) at which the run is paused, and for which the handlers are meant. Null while the run
   * plays or seeks.
   */
  readonly restingAt: number | null;
}

export const noClickerHandlers: ClickerState = { next: null, back: null, restingAt: null };

/** The current handlers. A null handler leaves that key to the slide deck. */
export const clickerHandlers = createStore<ClickerState>(() => noClickerHandlers);
