// Opens the phone's drawer while a panel that needs the room is mounted. Going back to the story restores the
// drawer's former state.
import { useEffect } from 'react';
import { openPanelOf, useStore } from '../store';
import { setDrawerOpen, useIsDrawerOpen } from '../store/drawer';

export function useOpenDrawer(isNeeded = true): void {
  useEffect(() => {
    if (!isNeeded) return undefined;
    const wasOpen = useIsDrawerOpen.getState();
    setDrawerOpen(true);
    return () => {
      if (openPanelOf(useStore.getState().settings) === 'story') setDrawerOpen(wasOpen);
    };
  }, [isNeeded]);
}
