// Starts an offer whose steps wait for each other, and remembers that it is under way.
import { create } from 'zustand';
import type { SwitchStep } from '../../../offers/actions/switchSteps.ts';
import { lazyImport, reportLoadFailure } from '../page/lazyImport.ts';

/** Whether the steps of a switch of masters are being sent. */
export const useIsSwitching = create<boolean>()(() => false);

/** A failed download is reported and not retried, since the steps were planned for this moment. */
export async function switchMaster(steps: readonly SwitchStep[]): Promise<void> {
  const { playSwitch } = await lazyImport(
    () => import('./playMove.ts'),
    () => !reportLoadFailure(),
  );
  if (useIsSwitching.getState()) return;
  useIsSwitching.setState(true, true);
  await playSwitch(steps).finally(() => useIsSwitching.setState(false, true));
}
