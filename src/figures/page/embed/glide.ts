// A glide plays a span of the run in at most three real seconds, however long it is, and pauses at its end.
// The figure's own speed is then restored.
// Boundary: figureEnd.ts tells the worker where to pause.
import { isMotionReduced } from '../../../web/ui/browser/reducedMotion.ts';
import { controls, useStore } from '../../../web/store/index.ts';
import type { LatestFrame, State } from '../../../web/store/index.ts';

/** The shortest real time that a glide (the playback of one span of the run) takes. */
const MIN_GLIDE_SECONDS = 1.2;
/** The longest real time that a glide takes. */
const MAX_GLIDE_SECONDS = 3;

interface Glide {
  /** The instant at which the glide ends, in µs. */
  readonly until: number;
  readonly pace: Pick<State, 'speed' | 'director'>;
  /**
   * Whether a frame from before `until` has arrived. Earlier frames may still show the instant before the
   * seek.
   */
  hasBegun: boolean;
}

let glide: Glide | null = null;

export const currentGlide = (): Pick<Glide, 'until' | 'pace'> | null => glide;

/** Plays the run from `from` to `until`, both in µs, at the speed that fits a glide's duration. */
export function startGlide(from: number, until: number): void {
  const { speed, director } = glide?.pace ?? useStore.getState();
  glide = { until, pace: { speed, director }, hasBegun: false };
  const seconds = (until - from) / 1e6;
  controls.seek(from);
  controls.setSpeed(
    Math.max(0.001, seconds / Math.min(MAX_GLIDE_SECONDS, Math.max(MIN_GLIDE_SECONDS, seconds))),
  );
  controls.pauseAt(until);
  controls.play();
}

/** Ends the glide, if there is one, and restores the speed and the director. */
export function endGlide(): void {
  if (!glide) return;
  const { speed, director } = glide.pace;
  glide = null;
  controls.setSpeed(speed);
  controls.setDirector(director);
}

export function jumpAndPause(at: number): void {
  endGlide();
  controls.seek(at);
  controls.pause();
}

/** Glides from `from` to `until`, both in µs. It jumps instead during another glide, and under reduced motion. */
export function glideOrJump(from: number, until: number): void {
  if (glide || isMotionReduced(useStore.getState().settings.motion)) jumpAndPause(until);
  else startGlide(from, until);
}

/** Ends the glide when a frame has reached its last instant. */
export function endGlideIfFinished({ at }: LatestFrame): void {
  if (!glide) return;
  if (at < glide.until) glide.hasBegun = true;
  else if (glide.hasBegun && !controls.isSeeking()) endGlide();
}
