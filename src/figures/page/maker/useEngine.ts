// A hook for a component's own engine worker. It starts with the first job, and is closed on
// unmount.
import { useEffect, useState } from 'react';
import { startEngine } from '../../../worker/page/startEngine.ts';
import type { EngineConnection } from '../../../worker/page/engineConnection.ts';
import { recordEngine } from '../../../web/offline/usage.ts';
import { createEngineQueue } from './engineQueue.ts';
import type { EngineQueue } from './engineQueue.ts';

async function startRecordedEngine(): Promise<EngineConnection> {
  const engine = await startEngine();
  recordEngine(engine);
  return engine;
}

export function useEngine(): EngineQueue {
  const [queue] = useState(() => createEngineQueue(startRecordedEngine));
  useEffect(() => () => queue.close(), [queue]);
  return queue;
}

/**
 * Starts asynchronous work in an effect, and returns the cleanup function that aborts it. A failure reaches
 * `attempt` only if the work was not aborted.
 */
export function startAbortable(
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
