// Playback controls: play, pause, speed, steps, seeking, undo and branches.
import { presetNamed } from '../../runs/share/presets';
import type { StepBy } from '../../worker/protocol';
import { session, send, seeking, sleeper } from './session';
import { useStore } from './stores';

export const play = (): void => send({ type: 'play' });
export const pause = (): void => send({ type: 'pause' });
/** Jumps to the present of a served run, and keeps up with it. */
export const goLive = (): void => send({ type: 'goLive' });
/** Makes playback pause once, exactly at that instant (µs). */
export const pauseAt = (at: number): void => send({ type: 'pauseAt', at });
export const toggle = (): void => (useStore.getState().playing ? pause() : play());

/** Sets the playback speed, in virtual seconds per real second (0.001 to 100), and turns the director off. */
export function speed(perSecond: number): void {
  useStore.setState({ speed: perSecond });
  director(false);
  send({ type: 'speed', speed: perSecond });
}

export const director = (on: boolean): void => send({ type: 'director', on });
/** Goes to the next or the previous turning point, note, message or cron tick, and pauses there. */
export const step = (by: StepBy, back = false): void => send({ type: 'step', by, back });
/** Plays to the next stop of a presentation clicker, or goes back to the previous one. */
export const skip = (back = false): void => send({ type: 'skip', back });
/** Jumps to an instant (µs). Calls are throttled, so it is safe to call while a person drags. */
export const seek = (at: number): void => seeking.request(at);
/** Whether the instant of the latest seek is not on screen yet. */
export const isSeeking = (): boolean => seeking.isPending();
/**
 * Suspends or resumes the page's clock. While it is suspended, time does not advance and nothing is drawn,
 * but the run does not count as paused.
 */
export const sleep = (on: boolean): void => sleeper.sleep(on);
export const undo = (): void => send({ type: 'undo' });
export const redo = (): void => send({ type: 'redo' });
export const switchTo = (branch: number): void => send({ type: 'switchTo', branch });
export const nameBranch = (branch: number, name: string): void => send({ type: 'nameBranch', branch, name });
/** Starts the same world from its beginning. The earlier actions stay on their own branch. */
export function startOver(): void {
  const { run, compared } = useStore.getState();
  const at = presetNamed(run?.preset ?? '')?.from ?? 0;
  send({ type: 'restart', at });
  if (compared === null) send({ type: 'restart', at }, session.beside);
}
/** Plays again from just before the last action. */
export const watchAgain = (): void => send({ type: 'watchAgain' });
