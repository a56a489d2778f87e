// Playback controls: play, pause, speed, steps, seeking, undo and branches.
import type { TimedAction } from '../../../engine/record.ts';
import type { SettingName } from '../../../i18n/texts/stage/menus.ts';
import { presetNamed } from '../../../runs/scenarios/presets.ts';
import type { StepUnit } from '../../../worker/protocol.ts';
import { session, sendToRun, seekThrottle, sleeper } from '../connection/session.ts';
import type { Opening } from '../connection/session.ts';
import type { State } from '../state.ts';
import { emptyRun, useStore } from '../stores.ts';
import { comparedBranch } from '../runs/openRuns.ts';

export const play = (): void => sendToRun({ type: 'play' });
export const pause = (): void => sendToRun({ type: 'pause' });
/** Jumps to the present of a served run, and keeps up with it. */
export const goLive = (): void => sendToRun({ type: 'goLive' });
/** Makes playback pause once, exactly at that instant (µs). */
export const pauseAt = (at: number): void => sendToRun({ type: 'pauseAt', at });
export const togglePlay = (): void => (useStore.getState().playing ? pause() : play());

/** Sets the playback speed, in virtual seconds per real second (0.001 to 100), and turns the director off. */
export function setSpeed(perSecond: number): void {
  useStore.setState({ speed: perSecond });
  setDirector(false);
  sendToRun({ type: 'speed', speed: perSecond });
}

export const setDirector = (on: boolean): void => sendToRun({ type: 'director', on });
/** Goes to the next or the previous turning point, note, message or cron tick, and pauses there. */
export const step = (by: StepUnit, back = false): void => sendToRun({ type: 'step', by, back });
/** Plays to the next stop of a presentation clicker, or goes back to the previous one. */
export const skip = (back = false): void => sendToRun({ type: 'skip', back });
/** Plays the rest of a clicker's press at top speed. Unlike `skip`, it never starts another. */
export const hurry = (): void => sendToRun({ type: 'hurry' });
/** Jumps to an instant (µs). Calls are throttled, so it is safe to call while a person drags. */
export const seek = (at: number): void => seekThrottle.request(at);
/** Whether the instant of the latest seek is not on screen yet. */
export const isSeeking = (): boolean => seekThrottle.isPending();
/**
 * Suspends or resumes the page's clock. While it is suspended, time does not advance and nothing is drawn,
 * but the run does not count as paused.
 */
export const setSuspended = (on: boolean): void => sleeper.sleep(on);

/** Undoes or redoes in the open run, and in another world that is compared with it, since both get each action. */
function sendUndo(type: 'undo' | 'redo'): void {
  const withCompared = session.beside !== null && comparedBranch() === null;
  sendToRun({ type, ...(withCompared && { withCompared }) });
}

/** A choice of a setting in a comparison. It has reopened both runs, so their timelines do not have it. */
interface SettingUndo {
  readonly name: SettingName;
  /** The main run's actions at the time. Those that came later are taken back first. */
  readonly actions: readonly TimedAction[];
  readonly takeBack: () => void;
}

/** The setting that led to a comparison, by what its main run was opened with. */
export const settingUndos = new WeakMap<Opening, SettingUndo>();

/** Returns the setting that Undo would take back, if that is the last thing that the user did. */
export function settingToUndo({ opened, strip }: State): SettingUndo | undefined {
  const setting = opened?.other ? settingUndos.get(opened.world) : undefined;
  const { actions } = strip;
  const isLast =
    actions.length === setting?.actions.length && actions.at(-1)?.at === setting.actions.at(-1)?.at;
  return isLast || strip === emptyRun.strip ? setting : undefined;
}

export function undo(): void {
  const setting = settingToUndo(useStore.getState());
  if (setting) setting.takeBack();
  else sendUndo('undo');
}

export const redo = (): void => sendUndo('redo');
export const switchToBranch = (branch: number): void => sendToRun({ type: 'switchTo', branch });
export const nameBranch = (branch: number, name: string): void =>
  sendToRun({ type: 'nameBranch', branch, name });
/** Starts the same world from its beginning. The earlier actions stay on their own branch. */
export function startOver(): void {
  const { run } = useStore.getState();
  const at = presetNamed(run?.preset ?? '')?.from ?? 0;
  sendToRun({ type: 'restart', at });
  if (comparedBranch() === null) sendToRun({ type: 'restart', at }, session.beside);
}
/** Plays again from just before the last action. */
export const watchAgain = (): void => sendToRun({ type: 'watchAgain' });
