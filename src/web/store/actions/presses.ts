// Sends presses to the worker, and keeps track of each until the worker has applied or refused it.
// Boundary: acting.ts decides which actions a press has.
import { create } from 'zustand';
import type { Action } from '../../../engine/record.ts';
import type { AppliedPress, Press, PressRefusal, RunNumber } from '../../../worker/protocol.ts';
import { nextActionTime } from '../saving/runStorage.ts';
import { sendToRun, session } from '../connection/session.ts';
import { front } from '../stores.ts';
import type { RunStores } from '../stores.ts';

export type PressResult = ({ readonly refusal: null } & AppliedPress) | { readonly refusal: PressRefusal };

interface PendingPress {
  readonly number: number;
  readonly run: RunNumber;
  readonly actions: readonly Action[];
  readonly settle: (result: PressResult) => void;
}

/** The presses that the worker has not answered, oldest first, and whether it waits for a download. */
export const usePendingPresses = create<{
  readonly presses: readonly PendingPress[];
  readonly isDownloading: boolean;
  /** The number of the latest press. */
  readonly count: number;
}>()(() => ({ presses: [], isDownloading: false, count: 0 }));

const actionsOf = ({ action, followedBy = [] }: Press): readonly Action[] => [action, ...followedBy];

const handleOf = (stores: RunStores) => (stores === front ? session.front : session.beside);

/** Returns the actions that were sent to a run and not refused, but that no frame has shown yet. */
export const unconfirmedActions = (stores: RunStores): Action[] =>
  session
    .unconfirmed()
    .flatMap((message) =>
      message.type === 'act' && message.run === handleOf(stores)?.run ? actionsOf(message) : [],
    );

/** Whether the actions add a server and go on to use it. They name it by the servers that the page has shown. */
const usesNextServer = (actions: readonly Action[]): boolean =>
  actions.length > 1 && actions.some(({ type }) => type === 'add');

/** Sends a press to a run, and resolves with what came of it. A refusal is also shown on the page. */
export function sendPress(stores: RunStores, press: Press): Promise<PressResult> {
  const handle = handleOf(stores);
  if (!handle) return Promise.resolve({ refusal: 'noRun' });
  const actions = actionsOf(press);
  if (usesNextServer(actions) && unconfirmedActions(stores).some(({ type }) => type === 'add')) {
    stores.state.setState({ problem: { kind: 'action', error: 'stillAdding' } });
    return Promise.resolve({ refusal: 'stillAdding' });
  }
  if (stores.state.getState().problem?.kind === 'action') stores.state.setState({ problem: null });
  front.state.setState({ actedAt: nextActionTime() });
  return new Promise((settle) => {
    const pending = { number: usePendingPresses.getState().count + 1, run: handle.run, actions, settle };
    usePendingPresses.setState(({ presses }) => ({ presses: [...presses, pending], count: pending.number }));
    sendToRun({ type: 'act', ...press, press: pending.number }, handle);
  });
}

/** Resolves a pending press. A second answer, from a worker that has replayed the press, is ignored. */
export function settlePress(number: number | undefined, result: PressResult): void {
  const { presses } = usePendingPresses.getState();
  const pending = presses.find((each) => each.number === number);
  if (!pending) return;
  usePendingPresses.setState({ presses: presses.filter((each) => each !== pending) });
  pending.settle(result);
}

/** Refuses the pending presses, since their worker is gone. Those in `resent` are left to its successor. */
export function refusePendingPresses(
  refusal: PressRefusal,
  resent: readonly (number | undefined)[] = [],
): void {
  for (const { number } of usePendingPresses.getState().presses)
    if (!resent.includes(number)) settlePress(number, { refusal });
}

/** Takes back the presses that wait for a download. */
export const cancelPresses = (): void => sendToRun({ type: 'cancelPresses' });
