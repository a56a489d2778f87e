// Pauses the run while a dialog or an explanation is open, and resumes it afterwards if it was playing.
import { useEffect } from 'react';
import { controls, useStore } from '../../store/index.ts';

let isPausedByDialog = false;
let wasLive = false;

/** Whether the run is playing, or is paused only by an open dialog. */
export const isPlayingBehindDialog = (): boolean => isPausedByDialog || useStore.getState().playing;

/** Whether the page follows a served run live, or would if no dialog were open. */
export const isLiveBehindDialog = (): boolean => (isPausedByDialog ? wasLive : useStore.getState().isLive);

/** Keeps the run paused while `shouldPause` is true, then resumes it if it was playing. */
export function usePause(shouldPause: boolean): void {
  useEffect(() => {
    if (!shouldPause || isPausedByDialog || !useStore.getState().playing) return;
    isPausedByDialog = true;
    wasLive = useStore.getState().isLive;
    controls.pause();
    return () => {
      isPausedByDialog = false;
      if (wasLive && useStore.getState().opened?.world.served) controls.goLive();
      else controls.play();
    };
  }, [shouldPause]);
}
