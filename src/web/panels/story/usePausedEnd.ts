// Tells whether a run waits for the user to press Play.
import { useStore } from '../../store/index.ts';
import { useRunLive } from '../../ui/run/runStores.tsx';

/**
 * Returns the run's last instant (µs) while it is paused there, and otherwise null. It is also null in a
 * lesson and in Present mode, which have their own button to go on.
 */
export function usePausedEnd(): number | null {
  const isPaused = useStore(
    ({ playing, presenting, opened }) => !playing && !presenting && opened?.world.lesson === undefined,
  );
  return useRunLive(({ at, end }) => (isPaused && at === end ? at : null));
}
