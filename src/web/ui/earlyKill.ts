// Whether the user has pressed Kill on the prerendered first screen, and the engine has not yet killed n1.
// Meanwhile the page shows the prerendered picture of that kill.
import { useSyncExternalStore } from 'react';
import { prerenderedScene, isPressedEarly, onEarlyPress } from '../firstScreen/handover';
import { useIsFirstRun } from '../store/firstRun';
import { useStore } from '../store';

export function useIsKillPending(): boolean {
  const isPressed = useSyncExternalStore(onEarlyPress, isPressedEarly);
  const isFirstRun = useIsFirstRun();
  const isDead = useStore(({ nodes }) => nodes.some(({ process }) => process === 'dead'));
  return isPressed && isFirstRun && !isDead && prerenderedScene() !== null;
}
