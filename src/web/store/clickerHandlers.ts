// The handlers for the next and back keys of a presentation clicker, in a figure with `present`.
// Boundary: embed/Clicker.tsx sets them; the element in the host page listens for the keys.
import { createStore } from 'zustand';

export type ClickerHandlers = Readonly<Record<'next' | 'back', (() => void) | null>>;

export const noClickerHandlers: ClickerHandlers = { next: null, back: null };

/** The current handlers. A null handler leaves that key to the slide deck. */
export const clickerHandlers = createStore<ClickerHandlers>(() => noClickerHandlers);
