// Pauses the run while a dialog or an explanation is open, and resumes it afterwards if it was playing.
import { useEffect } from 'react';
import { controls, useStore } from '../../store/index.ts';

/** Whether the run is playing, or is paused only by an open dialog. */
export const isPlayingBehindDialog = ({ beforeDialog, playing } = useStore.getState()): boolean =>
  beforeDialog !== undefined || playing;

/** Whether the page follows a served run live, or would if no dialog were open. */
export const isLiveBehindDialog = ({ beforeDialog, isLive } = useStore.getState()): boolean =>
  beforeDialog ? beforeDialog === 'live' : isLive;

/** Keeps the run paused while `shouldPause` is true, then resumes it if it was playing. */
export function usePause(shouldPause: boolean): void {
  useEffect(() => {
    const { beforeDialog, playing, isLive: wasLive } = useStore.getState();
    if (!shouldPause || beforeDialog || !playing) return;
    useStore.setState({ beforeDialog: wasLive ? 'live' : 'playing' });
    controls.pause();
    return () => {
      useStore.setState({ beforeDialog: undefined });
      if (wasLive && useStore.getState().opened?.world.served) controls.goLive();
      else controls.play();
    };
  }, [shouldPause]);
}
