// Saves a figure's state as JSON before its iframe is unloaded far outside the viewport, and restores it in
// the next iframe. The element holds the text in between.
// Boundary: the next iframe must already have opened the same URL.
import { printKept } from '../../../runs/share/printRun.ts';
import { readKept } from '../../../runs/share/kept.ts';
import { controls, useStore } from '../../../web/store/index.ts';
import type { State } from '../../../web/store/index.ts';
import { captureRun } from '../../../web/store/saving/reloadState.ts';
import { branchesOf } from '../../../web/store/saving/reopenRun.ts';
import { saveEnd, restoreEnd } from './figureEnd.ts';
import type { SavedEnd } from './figureEnd.ts';
import { currentGlide } from './glide.ts';
import { isAutoplayPending, playWhenVisible, cancelAutoplay } from './visibility.ts';

interface SavedFigure extends Pick<State, 'playing' | 'speed' | 'director' | 'selection'> {
  readonly run: string;
  readonly end: SavedEnd;
  readonly isWaiting: boolean;
}

/**
 * Returns the run and its playback state as JSON. If the figure is playing towards a target instant (a
 * `Glide`), it is saved as if it had arrived. Throws if the run could not be restored as it is.
 */
export function saveFigure(): string {
  const state = useStore.getState();
  const glide = currentGlide();
  const currentRun = captureRun();
  if (!currentRun || (!glide && (state.isJumping || controls.isSeeking())))
    throw new Error('the figure is busy');
  const at = glide?.until ?? currentRun.at;
  const run = printKept({ ...currentRun, at, hash: null });
  if (!readKept(run)) throw new Error('the run is too large');
  const { speed, director } = glide?.pace ?? state;
  const playing = state.playing && !glide;
  const isWaiting = isAutoplayPending();
  const saved: SavedFigure = {
    run,
    end: saveEnd(at),
    selection: state.selection,
    playing,
    speed,
    director,
    isWaiting,
  };
  return JSON.stringify(saved);
}

/** Opens a saved run and starts the seek to its instant. Returns the process that was selected. */
export function restoreFigure(text: string): string | null {
  const { run, end, playing, speed, director, selection, isWaiting } = JSON.parse(text) as SavedFigure;
  const saved = readKept(run);
  const opening = controls.currentOpening();
  if (!saved || !opening) throw new Error('the run was not kept');
  cancelAutoplay();
  restoreEnd(end);
  controls.openWithPlayback({ playing, speed, director }, { ...opening, branches: branchesOf(saved) });
  controls.seek(saved.at);
  if (isWaiting) playWhenVisible();
  return selection;
}
