// One engine for job after job, so that a small job does not wait for a worker to start.
// Boundary: a job that is no longer wanted and does not end soon loses its worker.
import type { FromWorker } from '../../../worker/protocol';
import type { Remote } from '../../../worker/page/remote';

export interface EngineQueue {
  /** Rejects with the signal's reason when that is aborted. */
  run<T>(job: (engine: Remote) => Promise<T>, signal: AbortSignal): Promise<T>;
  /** The next job starts another engine. */
  close(): void;
}

/** About as long as a new worker needs to start. */
const PATIENCE_MS = 300;

/** Only the latest listener hears the engine. */
function withOneListener(engine: Remote): Remote {
  let hear = (_: FromWorker): void => undefined;
  engine.listen((message) => hear(message));
  return { ...engine, listen: (listener) => void (hear = listener) };
}

export function createEngineQueue(start: () => Promise<Remote>): EngineQueue {
  let starting: Promise<Remote> | null = null;
  let last: Promise<unknown> = Promise.resolve();

  function close(): void {
    starting?.then((engine) => engine.close()).catch(() => undefined);
    starting = null;
  }

  async function carryOut<T>(job: (engine: Remote) => Promise<T>, signal: AbortSignal): Promise<T> {
    signal.throwIfAborted();
    const engine = await (starting ??= start().then(withOneListener)).catch((error: unknown) => {
      starting = null;
      throw error;
    });
    signal.throwIfAborted();
    const over = new AbortController();
    const givenUp = new Promise<never>((_, reject) => {
      const giveUp = (): void => {
        if (over.signal.aborted) return;
        close();
        reject(signal.reason);
      };
      signal.addEventListener('abort', () => setTimeout(giveUp, PATIENCE_MS), { signal: over.signal });
    });
    const result = await Promise.race([job(engine), givenUp]).finally(() => over.abort());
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
