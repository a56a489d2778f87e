// Clears what the user has left on the stage, before a topic, a lesson or a ready-made comparison opens.
// Boundary: opening.ts resets the state of a run, with its selection and its tool, whenever a run opens. What is
// cleared here outlasts that, so that another seed or version keeps it.
import { create } from 'zustand';
import { followKey } from '../actions/followKey.ts';
import { reportUnsentLine } from '../actions/unsentLine.ts';
import { closeMenu } from './menu.ts';
import { select } from './page.ts';

/** Counts the clearings. A component that keeps a draft of its own drops it when this changes. */
export const useStageClearings = create<number>()(() => 0);

export function clearStage(): void {
  followKey(null);
  reportUnsentLine(null);
  select(null);
  closeMenu();
  useStageClearings.setState((count) => count + 1, true);
}
