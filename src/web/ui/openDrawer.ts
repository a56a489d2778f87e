// On a phone, a panel that needs the open drawer raises it. The story gets it back as it was.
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
