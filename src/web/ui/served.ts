// Whether the page shows the run of `hashslot serve`, or one with real programs. Boundary: panels/served has what is shown then.
import { CLIENTS } from '../../engine/names';
import { useStore } from '../store';
import { BEHIND_US } from '../store/session';
import { useRunLive, useRunState } from './runStores';

export const useIsServed = (): boolean => useStore(({ opened }) => opened?.world.served !== undefined);

/** m:ss */
export const minutes = (us: number): string =>
  `${Math.floor(us / 60_000_000)}:${`${Math.floor(us / 1_000_000) % 60}`.padStart(2, '0')}`;

/** While the tab is on its way to the servers' present: what `say` makes of both instants. */
export function useBehind(say: (at: string, now: string) => string): string | null {
  const served = useStore(({ opened, isLive }) => (isLive ? opened?.world.served : undefined));
  return useRunLive(({ at }) =>
    served && served.now - at > BEHIND_US ? say(minutes(at), minutes(served.now)) : null,
  );
}

export const useHasPrograms = (): boolean =>
  useRunState(({ run }) => run?.processes.includes(CLIENTS) === true);
