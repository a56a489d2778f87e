// A job queue that reuses one engine worker, so that a small job does not wait for a worker to start.
// Boundary: if an aborted job does not end soon, its worker is terminated.
import type { FromWorker } from '../../../worker/protocol.ts';
import type { EngineConnection } from '../../../worker/page/engineConnection.ts';

export interface EngineQueue {
  /** Runs a job after all earlier ones. Rejects with the signal's reason if it is aborted. */
  run<T>(job: (engine: EngineConnection) => Promise<T>, signal: AbortSignal): Promise<T>;
  /** Terminates the engine. The next job starts a new one. */
  close(): void;
}

/**
 * How long an aborted job may go on before its worker is terminated: about as long as a new worker needs to
 * start.
 */
const ABORT_GRACE_MS = 300;

/**
 * Wraps an engine so that each call of `listen` replaces the previous listener. `onMissingPart` is called when
 * the engine can do no further job.
 */
function withOneListener(engine: EngineConnection, onMissingPart: () => void): EngineConnection {
  let currentListener = (_: FromWorker): void => undefined;
  engine.listen((message) => {
    currentListener(message);
    if (message.type === 'panic' && message.missingPart) onMissingPart();
  });
  return { ...engine, listen: (listener) => void (currentListener = listener) };
}

export function createEngineQueue(start: () => Promise<EngineConnection>): EngineQueue {
  let starting: Promise<EngineConnection> | null = null;
  let last: Promise<unknown> = Promise.resolve();

  function close(): void {
    starting?.then((engine) => engine.close()).catch(() => undefined);
    starting = null;
  }

  async function carryOut<T>(job: (engine: EngineConnection) => Promise<T>, signal: AbortSignal): Promise<T> {
    signal.throwIfAborted();
    const engine = await (starting ??= start().then((started) => withOneListener(started, close))).catch(
      (error: unknown) => {
        starting = null;
        throw error;
      },
    );
    signal.throwIfAborted();
    const finished = new AbortController();
    const abandoned = new Promise<never>((_, reject) => {
      const abandon = (): void => {
        if (finished.signal.aborted) return;
        close();
        reject(signal.reason);
      };
      signal.addEventListener('abort', () => setTimeout(abandon, ABORT_GRACE_MS), {
        signal: finished.signal,
      });
    });
    const result = await Promise.race([job(engine), abandoned]).finally(() => finished.abort());
    signal.throwIfAborted();
    return result;
  }

  return {
    run(job, signal) {
      const turn = last.then(() => carryOut(job, signal));
      last = turn.catch(() => undefined);
      return turn;
    },
    close,
  };
}
