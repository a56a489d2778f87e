// Whether a shared run is still being replayed up to the time in its link. Meanwhile it counts as neither
// playing nor paused.
import { useRunState } from './runStores.tsx';

export const useCatchingUp = (): boolean =>
  useRunState(
    ({ shared, isJumping }) => isJumping && shared?.verdict === 'pending' && shared.from !== 'transcript',
  );
