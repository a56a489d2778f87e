// Runs trials for the page, divided among a few engines of their own. Boundary: study/ knows what is measured.
import type { Outcome, Plan } from '../analysis/study/plan';
import type { Remote } from './remote';
import { startEngine } from './start';

export interface Study {
  /** Ends all runs that are under way. Outcomes that were reported stay. */
  stop(): void;
  /** Resolves when every plan has had its runs, when the time is up, or after `stop`. */
  readonly done: Promise<void>;
}

interface Options<K> {
  /** How often each plan is run. */
  readonly runs: number;
  /** Whether that seed has been run already. */
  readonly have: (key: K, seed: number) => boolean;
  /** After that long, no further run begins. */
  readonly withinMs: number;
  readonly onOutcomes: (key: K, outcomes: readonly Outcome[]) => void;
}

const MOST_ENGINES = 4; // a phone has little memory, and a desk has other tabs
/** Runs in one message. Few, so that the first results come soon. */
const AT_ONCE = 5;

/** One core stays with the page, if there are more. */
const engineCount = (): number =>
  Math.min(MOST_ENGINES, Math.max(1, (navigator.hardwareConcurrency || 2) - 1));

/** The plans take turns, so that all have some runs when the time is up. Seeds are 1, 2, 3 … */
function* jobsOf<K>(
  plans: ReadonlyMap<K, Plan>,
  { runs, have }: Pick<Options<K>, 'runs' | 'have'>,
): Generator<{ key: K; plan: Plan; seeds: number[] }> {
  for (let from = 1; from <= runs; from += AT_ONCE)
    for (const [key, plan] of plans)
      if (!have(key, from))
        yield {
          key,
          plan,
          seeds: Array.from({ length: Math.min(AT_ONCE, runs - from + 1) }, (_, i) => from + i),
        };
}

export function startStudy<K>(plans: ReadonlyMap<K, Plan>, options: Options<K>): Study {
  const jobs = jobsOf(plans, options);
  const engines = new Set<Remote>();
  const end = performance.now() + options.withinMs;
  const held = { isStopped: false };
  let resolveStop = (): void => {};
  const stopped = new Promise<void>((resolve) => (resolveStop = resolve));
  async function work(): Promise<void> {
    const engine = await startEngine();
    engines.add(engine);
    const ask = asking(engine);
    let next = jobs.next();
    while (!next.done && !held.isStopped && performance.now() < end) {
      const { key, plan, seeds } = next.value;
      const outcomes = await ask(plan, seeds);
      if (!held.isStopped) options.onOutcomes(key, outcomes);
      next = jobs.next();
    }
    engine.close();
  }
  const stop = (): void => {
    held.isStopped = true;
    for (const engine of engines) engine.close();
    resolveStop();
  };
  const all = async (): Promise<void> =>
    void (await Promise.all(Array.from({ length: engineCount() }, work)));
  return { stop, done: Promise.race([stopped, all()]) };
}

type Ask = (plan: Plan, seeds: readonly number[]) => Promise<readonly Outcome[]>;

/** An engine has one question at a time. */
function asking(engine: Remote): Ask {
  let answer: ((outcomes: readonly Outcome[]) => void) | null = null;
  let fail: ((error: Error) => void) | null = null;
  engine.listen((message) => {
    if (message.type === 'studied') answer?.(message.outcomes);
    else if (message.type === 'panic') fail?.(new Error(message.error));
  });
  return (plan, seeds) =>
    new Promise((resolve, reject) => {
      [answer, fail] = [resolve, reject];
      engine.send({ type: 'study', run: 0, plan, seeds });
    });
}
