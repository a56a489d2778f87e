// Moves in time for buttons and keys. The run is paused at the new instant, so that a person can look at it.
import { controls, frames, useStore } from '../../store';
import type { StepBy } from '../../store';

const now = (): { at: number; end: number } => frames.current() ?? { at: 0, end: 0 };

export function standAt(at: number): void {
  controls.pause();
  controls.seek(Math.max(0, Math.round(at)));
}

export const moveBy = (by: number): void => standAt(now().at + by);

/** The latest instant that was shown, or the end of the transcript that was opened, or of what the servers have told. */
export function endOfRun(): number {
  const { end = 0, served } = useStore.getState().opened?.world ?? {};
  return Math.max(now().end, end, served?.until ?? 0);
}

export const moveToShare = (share: number): void => standAt(endOfRun() * share);

/** Moves to the next or the previous turning point of the story. */
export const toEvent = (back: boolean): void => controls.step('event', back);

/** The size of a step by keyboard: that of the last step by button. */
const taken: { by: StepBy } = { by: 'note' };

export function stepTo(by: StepBy, back: boolean): void {
  taken.by = by;
  controls.step(by, back);
}

export const step = (back: boolean): void => controls.step(taken.by, back);
