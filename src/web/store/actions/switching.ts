// Starts an offer whose steps wait for each other, and remembers that it is under way.
import { create } from 'zustand';
import type { Action } from '../../../engine/record.ts';
import type { SwitchStep } from '../../../offers/actions/switchSteps.ts';
import { lazyImport, reportLoadFailure } from '../page/lazyImport.ts';
import { frames } from '../stores.ts';

interface Switching {
  /** The steps of the latest switch of masters. */
  readonly steps?: readonly SwitchStep[];
  /** Whether they are being sent. A run that is rewound to before them may begin another switch. */
  readonly isUnderWay: boolean;
  /** The actions that put back what they have changed. A saved run has them as a pending press. */
  readonly due: readonly Action[];
}

export const useSwitching = create<Switching>()(() => ({ isUnderWay: false, due: [] }));

/** A failed download is reported and not retried, since the steps were planned for this moment. */
export async function switchMaster(steps: readonly SwitchStep[]): Promise<void> {
  const { playSwitch } = await lazyImport(
    () => import('./playMove.ts'),
    () => !reportLoadFailure(),
  );
  const start = frames.current();
  if (!start || useSwitching.getState().isUnderWay) return;
  const update = (change: Partial<Switching>): void => {
    if (useSwitching.getState().steps === steps) useSwitching.setState(change);
  };
  useSwitching.setState({ steps });
  const stop = frames.subscribe(({ run, at }) => update({ isUnderWay: run === start.run && at >= start.at }));
  await playSwitch(steps, (due) => update({ due })).finally(() => {
    stop();
    update({ isUnderWay: false });
  });
}
