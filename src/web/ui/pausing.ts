// Pauses the run while a dialog is open, and plays on afterwards if it was playing.
import { useEffect } from 'react';
import { controls, useStore } from '../store';

let isHeld = false;
let wasLive = false;

/** Whether the run plays, or would without the dialog. */
export const isPlaying = (): boolean => isHeld || useStore.getState().playing;

/** Whether the page stays with the present of a served run, or would without the dialog. */
export const isFollowing = (): boolean => (isHeld ? wasLive : useStore.getState().isLive);

export function usePause(wanted: boolean): void {
  useEffect(() => {
    if (!wanted || isHeld || !useStore.getState().playing) return;
    isHeld = true;
    wasLive = useStore.getState().isLive;
    controls.pause();
    return () => {
      isHeld = false;
      if (wasLive && useStore.getState().opened?.world.served) controls.goLive();
      else controls.play();
    };
  }, [wanted]);
}
