// Plays a part of the run in a second or three, however long it is, and pauses at its end. The figure has its own pace again then.
// Boundary: ending.ts tells the worker where to pause.
import { controls, useStore } from '../store';
import type { Latest, State } from '../store';

/** Wall seconds. */
const SHORTEST = 1.2;
const LONGEST = 3;

interface Glide {
  /** µs. */
  readonly until: number;
  readonly pace: Pick<State, 'speed' | 'director'>;
  /** A frame from before `until` has come, so later ones are not those of the place that it has left. */
  hasBegun: boolean;
}

let glide: Glide | null = null;

export const presentGlide = (): Pick<Glide, 'until' | 'pace'> | null => glide;

export function startGlide(from: number, until: number): void {
  const { speed, director } = glide?.pace ?? useStore.getState();
  glide = { until, pace: { speed, director }, hasBegun: false };
  const seconds = (until - from) / 1e6;
  controls.seek(from);
  controls.speed(Math.max(0.001, seconds / Math.min(LONGEST, Math.max(SHORTEST, seconds))));
  controls.pauseAt(until);
  controls.play();
}

export function endGlide(): void {
  if (!glide) return;
  const { speed, director } = glide.pace;
  glide = null;
  controls.speed(speed);
  controls.director(director);
}

export function followGlide({ at }: Latest): void {
  if (!glide) return;
  if (at < glide.until) glide.hasBegun = true;
  else if (glide.hasBegun && !controls.isSeeking()) endGlide();
}
