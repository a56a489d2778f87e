// Kill was pressed on the first screen, before the engine had arrived. Until that has killed n1, the page shows the build's picture.
import { useSyncExternalStore } from 'react';
import { firstScreen, isPressedEarly, onEarlyPress } from '../firstScreen/take';
import { useIsFirstRun } from '../store/firstRun';
import { useStore } from '../store';

export function useIsKillPending(): boolean {
  const isPressed = useSyncExternalStore(onEarlyPress, isPressedEarly);
  const isFirstRun = useIsFirstRun();
  const isDead = useStore(({ nodes }) => nodes.some(({ process }) => process === 'dead'));
  return isPressed && isFirstRun && !isDead && firstScreen() !== null;
}
