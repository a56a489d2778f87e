// Whether a shared or saved run is still being replayed up to its instant. Meanwhile it counts as neither playing
// nor paused.
import { useRunState } from './runStores.tsx';

export const useCatchingUp = (): boolean =>
  useRunState(
    ({ isLoading, opened, shared }) =>
      isLoading &&
      (opened?.world.isReopened ?? (shared?.verdict === 'pending' && shared.from !== 'transcript')),
  );
