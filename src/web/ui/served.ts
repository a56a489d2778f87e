// Whether the page shows the run of `hashslot serve`, or one with real programs. Boundary: panels/served has what is shown then.
import { CLIENTS } from '../../engine/names';
import { useStore } from '../store';
import { useRunState } from './runStores';

export const useIsServed = (): boolean => useStore(({ opened }) => opened?.world.served !== undefined);

export const useHasPrograms = (): boolean =>
  useRunState(({ run }) => run?.processes.includes(CLIENTS) === true);
