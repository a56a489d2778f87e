// An engine for the jobs of one component. It starts with the first job, and ends with the component.
import { useEffect, useState } from 'react';
import { startEngine } from '../../../worker/page/start';
import { createEngineQueue } from './engineQueue';
import type { EngineQueue } from './engineQueue';

export function useEngine(): EngineQueue {
  const [queue] = useState(() => createEngineQueue(startEngine));
  useEffect(() => () => queue.close(), [queue]);
  return queue;
}

/** For an effect: starts the work, and returns how to abort it. Only a failure of work that is still wanted is thrown. */
export function abortable(
  attempt: (work: () => unknown) => void,
  work: (signal: AbortSignal) => Promise<unknown>,
): () => void {
  const control = new AbortController();
  attempt(() =>
    work(control.signal).catch((error: unknown) => {
      if (!control.signal.aborted) throw error;
    }),
  );
  return () => control.abort();
}
