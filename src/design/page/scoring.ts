// Runs the boxes that are on the screen on background engines, and remembers their results.
// Boundary: the engines stay warm while any scorecard is shown. A box that is no longer wanted is not begun.
import { create } from 'zustand';
import type { OrderResult } from '../../runs/comparison/result.ts';
import type { OrderTrial } from '../../runs/comparison/trial.ts';
import { spareCores, startPool } from '../../worker/page/pool.ts';
import type { JobRunner, Pool } from '../../worker/page/pool.ts';

/** Enough for about thirty designs, so that Undo and Back are answered at once. */
const MAX_RESULTS = 300;

interface Scoring {
  /** The results by the key of their run, oldest first. */
  readonly results: ReadonlyMap<string, OrderResult>;
  readonly hasFailed: boolean;
}

export const useScoring = create<Scoring>()(() => ({ results: new Map(), hasFailed: false }));

export const keyOf = (trial: OrderTrial): string => JSON.stringify(trial);

const queue = {
  /** The runs of each scorecard, by their keys. */
  wanted: new Set<ReadonlyMap<string, OrderTrial>>(),
  running: new Set<string>(),
  idle: [] as (() => void)[],
  pool: null as Pool | null,
};

/** The first box is quick, and comes first. The last one takes longest, and would else end while other engines idle. */
const inRunningOrder = <Trial>(trials: readonly Trial[]): readonly Trial[] => [
  ...trials.slice(0, 1),
  ...trials.slice(1).slice(-1),
  ...trials.slice(1, -1),
];

/** Returns the next run. The scorecard that has changed last comes first. */
const nextTrial = () =>
  [...queue.wanted]
    .toReversed()
    .flatMap((trials) => inRunningOrder([...trials]))
    .find(([key]) => !queue.running.has(key) && !useScoring.getState().results.has(key));

function remember(key: string, result: OrderResult): void {
  const all = [...useScoring.getState().results, [key, result] as const];
  const isKept = ([one]: (typeof all)[number], index: number): boolean =>
    index >= all.length - MAX_RESULTS || [...queue.wanted].some((trials) => trials.has(one));
  useScoring.setState({ results: new Map(all.filter(isKept)) });
}

async function work(ask: JobRunner): Promise<void> {
  for (;;) {
    const [key, trial] = nextTrial() ?? [];
    if (key && trial) {
      queue.running.add(key);
      remember(key, (await ask({ type: 'countOrders', run: 0, trial }, 'ordersCounted')).result);
      queue.running.delete(key);
    } else await new Promise<void>((wake) => queue.idle.push(wake));
  }
}

function stop(): void {
  queue.pool?.stop();
  Object.assign(queue, { pool: null, running: new Set(), idle: [] });
}

/** Starts the engines unless they run, and wakes those that wait. It also tries again after a failure. */
export function startScoring(): void {
  useScoring.setState({ hasFailed: false });
  for (const wake of queue.idle.splice(0)) wake();
  if (queue.pool) return;
  queue.pool = startPool(spareCores() + 1, work); // the page itself has little to do
  queue.pool.done.catch(() => {
    stop();
    useScoring.setState({ hasFailed: true });
  });
}

/** Asks for the results of these runs, until the returned function is called. */
export function wantResults(trials: ReadonlyMap<string, OrderTrial>): () => void {
  queue.wanted.add(trials);
  startScoring();
  return () => {
    queue.wanted.delete(trials);
    queueMicrotask(() => queue.wanted.size === 0 && stop()); // after a change, the next ones follow at once
  };
}
