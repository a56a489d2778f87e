// What a clicker's keys do in a figure with `present`. Boundary: embed/Clicker.tsx decides it; the element in the page hears the keys.
import { createStore } from 'zustand';

export type Beats = Readonly<Record<'next' | 'back', (() => void) | null>>;

export const noBeats: Beats = { next: null, back: null };

/** Null leaves the key to the deck. */
export const beats = createStore<Beats>(() => noBeats);
