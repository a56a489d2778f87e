// Starts an offer whose steps wait for each other, and remembers that it is under way.
import { create } from 'zustand';
import type { Action } from '../../../engine/record.ts';
import type { SwitchStep } from '../../../offers/actions/switchSteps.ts';
import { lazyImport, reportLoadFailure } from '../page/lazyImport.ts';

/** Whether the steps of a switch of masters are being sent. */
export const useIsSwitching = create<boolean>()(() => false);

/** The actions that put back what the switch in `run` has changed. A saved run has them as a pending press. */
export const dueAfterSwitch: { run?: number | undefined; actions: readonly Action[] } = { actions: [] };

/** A failed download is reported and not retried, since the steps were planned for this moment. */
export async function switchMaster(steps: readonly SwitchStep[]): Promise<void> {
  const { playSwitch } = await lazyImport(
    () => import('./playMove.ts'),
    () => !reportLoadFailure(),
  );
  if (useIsSwitching.getState()) return;
  useIsSwitching.setState(true, true);
  await playSwitch(steps, (actions, run) => Object.assign(dueAfterSwitch, { actions, run })).finally(() => {
    dueAfterSwitch.actions = [];
    useIsSwitching.setState(false, true);
  });
}
