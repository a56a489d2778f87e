// Whether the user has pressed Kill on the prerendered first screen, and the engine has not yet killed n1.
// Meanwhile the page shows the prerendered picture of that kill.
import { useSyncExternalStore } from 'react';
import { prerenderedScene, isPressedEarly, onEarlyPress } from '../../firstScreen/handover.ts';
import { useIsFirstRun } from '../../store/runs/firstRun.ts';
import { controls, frames, useStore } from '../../store/index.ts';

export function useIsKillPending(): boolean {
  const isPressed = useSyncExternalStore(onEarlyPress, isPressedEarly);
  const isFirstRun = useIsFirstRun();
  const isOver = useStore(
    ({ nodes, isKillAnswered }) => isKillAnswered ?? nodes.some(({ process }) => process === 'dead'),
  );
  return isPressed && isFirstRun && !isOver && prerenderedScene() !== null;
}

/** Sends the kill. It does not wait for the engine, so that later presses keep their place behind it. */
export async function sendEarlyKill(): Promise<void> {
  await controls.press([{ type: 'kill', id: prerenderedScene()?.button.value ?? '' }]);
  const before = frames.current();
  const stop = frames.subscribe((frame) => {
    if (frame === before) return;
    queueMicrotask(stop);
    useStore.setState({ isKillAnswered: true });
  });
}
