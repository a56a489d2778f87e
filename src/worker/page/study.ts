// Runs a study (many seeds of each transcript) for the page, on a small pool of engines.
// Boundary: trialScheduler.ts picks the next batch of seeds.
import type { Outcome } from '../../runs/study/outcome';
import type { EngineConnection } from './engineConnection';
import { startEngine } from './startEngine';
import type { TrialBatch, TrialScheduler } from './trialScheduler';

export interface Study {
  /** Stops all running trials. Outcomes that were already reported stay valid. */
  stop(): void;
  /** Resolves when every transcript has had its runs, when the time is up, or after `stop`. Rejects if an engine fails. */
  readonly done: Promise<void>;
}

const MAX_ENGINES = 4; // a phone has little memory, and a desktop has other tabs
/** After this long, only transcripts that have had no run yet get one. */
const TIME_LIMIT_MS = 60_000;

/** Returns how many engines to start. One core is left for the page, if there are several. */
const engineCount = (): number =>
  Math.min(MAX_ENGINES, Math.max(1, (navigator.hardwareConcurrency || 2) - 1));

export function startStudy(
  scheduler: TrialScheduler,
  onOutcomes: (transcript: string, outcomes: readonly Outcome[]) => void,
): Study {
  const engines = new Set<EngineConnection>();
  const end = performance.now() + TIME_LIMIT_MS;
  const state = { isStopped: false };
  let resolveStop = (): void => {};
  const stopped = new Promise<void>((resolve) => (resolveStop = resolve));
  const next = (): TrialBatch | null => (state.isStopped ? null : scheduler.next(performance.now() > end));
  async function work(): Promise<void> {
    const engine = await startEngine('core');
    engines.add(engine);
    const ask = batchRunnerFor(engine);
    for (let batch = next(); batch; batch = next()) {
      const began = performance.now();
      const outcomes = await ask(batch);
      scheduler.took(batch, performance.now() - began);
      if (!state.isStopped) onOutcomes(batch.transcript, outcomes);
    }
    engine.close();
  }
  const stop = (): void => {
    state.isStopped = true;
    for (const engine of engines) engine.close();
    resolveStop();
  };
  const all = async (): Promise<void> =>
    void (await Promise.all(Array.from({ length: engineCount() }, work)));
  return { stop, done: Promise.race([stopped, all()]) };
}

/** Returns a function that runs a batch of seeds on `engine`. Call it for only one batch at a time. */
function batchRunnerFor(engine: EngineConnection): (batch: TrialBatch) => Promise<readonly Outcome[]> {
  let answer: ((outcomes: readonly Outcome[]) => void) | null = null;
  let fail: ((error: Error) => void) | null = null;
  engine.listen((message) => {
    if (message.type === 'studied') answer?.(message.outcomes);
    else if (message.type === 'panic') fail?.(new Error(message.error));
  });
  return (batch) =>
    new Promise((resolve, reject) => {
      [answer, fail] = [resolve, reject];
      engine.send({ type: 'study', run: 0, ...batch });
    });
}
