// Hooks for the status of runs that come from `hashslot serve` or from a shared link.
// Boundary: panels/served renders the notices about them.
import { CLIENTS } from '../../../engine/names.ts';
import { useStore } from '../../store/index.ts';
import { useServedConnection } from '../../store/runs/servedState.ts';
import { MAX_PICTURE_LAG_US } from '../../store/connection/session.ts';
import { useRunLive, useRunState } from './runStores.tsx';
import { useCatchingUp } from './useCatchingUp.ts';
import { useWords } from '../words.tsx';

export const useIsServed = (): boolean => useStore(({ opened }) => opened?.world.served !== undefined);

/** Whether the page shows a served run that has ended, and takes no more actions. */
export function useIsServedRunOver(): boolean {
  const isOver = useServedConnection(({ over }) => over !== null);
  return useIsServed() && isOver;
}

/** Formats a time as minutes and seconds, such as "1:05". */
export const formatMinutes = (us: number): string =>
  `${Math.floor(us / 60_000_000)}:${`${Math.floor(us / 1_000_000) % 60}`.padStart(2, '0')}`;

/**
 * Returns a text while the page lags behind the served run that it follows, or else null. `format` gets the
 * page's time and the servers' time.
 */
export function useLagText(format: (at: string, now: string) => string): string | null {
  const served = useStore(({ opened, isLive }) => (isLive ? opened?.world.served : undefined));
  return useRunLive(({ at }) =>
    served && served.now - at > MAX_PICTURE_LAG_US
      ? format(formatMinutes(at), formatMinutes(served.now))
      : null,
  );
}

/**
 * Returns a progress text while a shared transcript is being read, or a shared or saved run is being replayed
 * up to its time. Returns null otherwise.
 */
export function useReplayProgress(): string | null {
  const { line, reading } = useWords().served.catchingUp;
  const percent = useStore(({ shared }) => shared?.percent);
  const isCatchingUp = useCatchingUp();
  const goal = useStore(({ opened }) => opened?.world.resumeAt ?? opened?.world.from ?? 0);
  const progressText = useRunLive(({ at }) =>
    isCatchingUp && at < goal ? line(formatMinutes(at), formatMinutes(goal)) : null,
  );
  return percent === undefined ? progressText : reading(percent);
}

/** Whether the run has real client programs, which have connected to `hashslot serve`. */
export const useHasRealClients = (): boolean =>
  useRunState(({ run }) => run?.processes.includes(CLIENTS) === true);
