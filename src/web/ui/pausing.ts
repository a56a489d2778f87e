// Pauses the run while a dialog or an explanation is open, and resumes it afterwards if it was playing.
import { useEffect } from 'react';
import { controls, useStore } from '../store';

let isHeld = false;
let wasLive = false;

/** Whether the run is playing, or is paused only by an open dialog. */
export const isPlaying = (): boolean => isHeld || useStore.getState().playing;

/** Whether the page follows a served run live, or would if no dialog were open. */
export const isFollowing = (): boolean => (isHeld ? wasLive : useStore.getState().isLive);

/** Keeps the run paused while `shouldPause` is true, then resumes it if it was playing. */
export function usePause(shouldPause: boolean): void {
  useEffect(() => {
    if (!shouldPause || isHeld || !useStore.getState().playing) return;
    isHeld = true;
    wasLive = useStore.getState().isLive;
    controls.pause();
    return () => {
      isHeld = false;
      if (wasLive && useStore.getState().opened?.world.served) controls.goLive();
      else controls.play();
    };
  }, [shouldPause]);
}
