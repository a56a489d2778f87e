// Time: play, speed, steps, and branches.
import { presetNamed } from '../../runs/share/presets';
import type { StepBy } from '../../worker/protocol';
import { session, send, seeking, sleeper } from './session';
import { useStore } from './stores';

export const play = (): void => send({ type: 'play' });
export const pause = (): void => send({ type: 'pause' });
/** Goes to the present of a served run, and stays with it. */
export const goLive = (): void => send({ type: 'goLive' });
/** Play pauses once, exactly at that instant. */
export const pauseAt = (at: number): void => send({ type: 'pauseAt', at });
export const toggle = (): void => (useStore.getState().playing ? pause() : play());

/** Virtual seconds per wall second, 0.001 … 100. A chosen speed turns the director off. */
export function speed(perSecond: number): void {
  useStore.setState({ speed: perSecond });
  director(false);
  send({ type: 'speed', speed: perSecond });
}

export const director = (on: boolean): void => send({ type: 'director', on });
/** Goes to the next or the previous turning point, note, message or cron tick, and pauses there. */
export const step = (by: StepBy, back = false): void => send({ type: 'step', by, back });
/** Plays to the next rest of a clicker, or goes back to the one before. */
export const skip = (back = false): void => send({ type: 'skip', back });
/** Shows an instant. While a person drags, only as many are sent as can be shown. */
export const seek = (at: number): void => seeking.want(at);
/** Whether the instant that was asked for last is not shown yet. */
export const isSeeking = (): boolean => seeking.isUnderWay();
/** While the page sleeps, time stands still and nothing is drawn. The run is not paused. */
export const sleep = (on: boolean): void => sleeper.sleep(on);
export const undo = (): void => send({ type: 'undo' });
export const redo = (): void => send({ type: 'redo' });
export const switchTo = (branch: number): void => send({ type: 'switchTo', branch });
export const nameBranch = (branch: number, name: string): void => send({ type: 'nameBranch', branch, name });
/** Starts the same world from its beginning. The actions of before stay on their branch. */
export function startOver(): void {
  const { run, compared } = useStore.getState();
  const at = presetNamed(run?.preset ?? '')?.from ?? 0;
  send({ type: 'restart', at });
  if (compared === null) send({ type: 'restart', at }, session.beside);
}
/** Plays again from just before the last action. */
export const watchAgain = (): void => send({ type: 'watchAgain' });
