// Opens the phone's drawer while a panel that needs the room is mounted. Going back to the story restores the
// drawer's former state.
import { useEffect } from 'react';
import { panelOf, useStore } from '../store';
import { setDrawer, useDrawer } from '../store/drawer';

export function useOpenDrawer(isNeeded = true): void {
  useEffect(() => {
    if (!isNeeded) return undefined;
    const wasOpen = useDrawer.getState();
    setDrawer(true);
    return () => {
      if (panelOf(useStore.getState().settings) === 'story') setDrawer(wasOpen);
    };
  }, [isNeeded]);
}
