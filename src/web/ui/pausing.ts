// Pauses the run while a dialog is open, and plays on afterwards if it was playing.
import { useEffect } from 'react';
import { controls, useStore } from '../store';

let isHeld = false;

/** Whether the run plays, or would without the dialog. */
export const isPlaying = (): boolean => isHeld || useStore.getState().playing;

export function usePause(wanted: boolean): void {
  useEffect(() => {
    if (!wanted || isHeld || !useStore.getState().playing) return;
    isHeld = true;
    const { isLive } = useStore.getState();
    controls.pause();
    return () => {
      isHeld = false;
      if (isLive && useStore.getState().opened?.world.served) controls.goLive();
      else controls.play();
    };
  }, [wanted]);
}
