// Whether the page shows the run of `hashslot serve`, or one with real programs. Boundary: panels/served has what is shown then.
import { CLIENTS } from '../../engine/names';
import { useStore } from '../store';
import { useFollowing } from '../store/servedState';
import { BEHIND_US } from '../store/session';
import { useRunLive, useRunState } from './runStores';
import { useCatchingUp } from './useCatchingUp';
import { useWords } from './words';

export const useIsServed = (): boolean => useStore(({ opened }) => opened?.world.served !== undefined);

/** The page shows a served run that takes no more actions. */
export function useIsOver(): boolean {
  const isOver = useFollowing(({ over }) => over !== null);
  return useIsServed() && isOver;
}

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

/** How far a shared run is, while it is computed up to its instant. A transcript is read first. */
export function useComputing(): string | null {
  const { line, reading } = useWords().served.catchingUp;
  const percent = useStore(({ shared }) => shared?.percent);
  const isCatchingUp = useCatchingUp();
  const goal = useStore(({ opened }) => opened?.world.from ?? 0);
  const howFar = useRunLive(({ at }) =>
    isCatchingUp && at < goal ? line(minutes(at), minutes(goal)) : null,
  );
  return percent === undefined ? howFar : reading(percent);
}

export const useHasPrograms = (): boolean =>
  useRunState(({ run }) => run?.processes.includes(CLIENTS) === true);
