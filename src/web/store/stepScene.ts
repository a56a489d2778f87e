// The headline of the lesson's step that is shown, if it has one. The lesson sets it, and the sentence above the scene reads it.
import { createStore } from 'zustand';

export const stepHeadline = createStore<string | null>(() => null);
