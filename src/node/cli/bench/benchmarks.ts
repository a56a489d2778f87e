// Measures what the project promises: one line a figure (`name value unit`), or JSON lines with --json. Boundary: wall and
// processor time are read here, never near the engine. measured.ts has the figures of the page and of the bridge.
import { spawnSync } from 'node:child_process';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { create } from '../../../engine';
import type { Config, Simulation } from '../../../engine';
import type { Instant } from '../../../engine/record';
import { measureBridge, measureBrowser } from './measured';
import type { Measurement } from './measured';
import type { Arguments } from '../options';
import { growth, slowestSeek } from './rewind';
import { storySeconds } from './tempo';

type Report = (name: string, value: number, unit: string) => void;

interface Benchmark {
  readonly name: string;
  readonly config: Readonly<Partial<Config>>;
  /** Virtual seconds that pass before measuring begins. */
  readonly warmUp: number;
  /** Virtual seconds that are timed together. */
  readonly stretch: number;
  readonly copies?: number;
  /** Also times so many virtual seconds after a kill. */
  readonly afterKill?: number;
}

const worlds: readonly Benchmark[] = [
  { name: '6-nodes', config: { masters: 3, replicas: 1, rate: 100 }, warmUp: 20, stretch: 100, copies: 20 },
  { name: '100-nodes', config: { masters: 50, replicas: 1 }, warmUp: 20, stretch: 20 },
  {
    name: '300-nodes',
    config: { masters: 150, replicas: 1, 'cluster-node-timeout': 15_000 },
    warmUp: 20,
    stretch: 15,
  },
  {
    name: '1000-nodes',
    config: { masters: 500, replicas: 1, 'cluster-node-timeout': 15_000 },
    warmUp: 20,
    stretch: 5,
    afterKill: 30,
  },
];

const SEED = 7;
const STORIES = 50; // as many as the test of the director's bound has
const MEASURE_MS = 6000;

/**
 * Starts a watch; it returns the milliseconds since then. On a busy machine, where the process has to wait for its turn, it
 * counts the processor time of all threads instead: on an idle machine it would not take longer.
 */
function startWatch(): () => number {
  const wall = performance.now();
  const processor = process.cpuUsage();
  return () => {
    const { user, system } = process.cpuUsage(processor);
    return Math.min(performance.now() - wall, (user + system) / 1000);
  };
}

/** Simulated seconds per wall second, over the next virtual seconds. */
function rateOf(simulation: Simulation, virtualSeconds: number): number {
  const end = (simulation.now + virtualSeconds * 1_000_000) as Instant;
  const passed = startWatch();
  simulation.runUntil(end);
  return (virtualSeconds * 1000) / passed();
}

/** The best of many equal stretches, because other work on the machine can only make them slower. */
function steadyRate(simulation: Simulation, stretch: number): number {
  const passed = startWatch();
  let best = 0;
  while (passed() < MEASURE_MS) best = Math.max(best, rateOf(simulation, stretch));
  return best;
}

const collectGarbage = ((): (() => void) => {
  setFlagsFromString('--expose-gc');
  return runInNewContext('gc') as () => void;
})();

function heldBytes(): number {
  collectGarbage();
  collectGarbage(); // garbage that the first pass has only marked
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? NaN;
}

function timed(times: number, work: () => void): number {
  const durations = Array.from({ length: times }, () => {
    const passed = startWatch();
    work();
    return passed();
  });
  return median(durations);
}

/** Makes the code and tables that all runs share, so that they do not count as one run's memory. */
function warmUpEngine(): void {
  const simulation = create({ masters: 3, replicas: 1, rate: 100 }, SEED);
  simulation.runUntil(20_000_000 as Instant);
}

/** Measures several copies at once where one would be too small beside the noise of the heap. */
function memoryOf({ config, warmUp, copies = 1 }: Benchmark): { simulation: Simulation; bytes: number } {
  const before = heldBytes();
  const all = Array.from({ length: copies }, () => {
    const simulation = create(config, SEED);
    simulation.runUntil((warmUp * 1_000_000) as Instant);
    return simulation;
  });
  const bytes = (heldBytes() - before) / copies;
  return { simulation: all[0] ?? create(config, SEED), bytes };
}

function measure(world: Benchmark, report: Report): void {
  const { name, stretch, afterKill } = world;
  const { simulation, bytes } = memoryOf(world);
  report(`memory-${name}`, bytes / 1e6, 'MB');
  const checkpoint = simulation.checkpoint();
  report(
    `checkpoint-${name}`,
    timed(20, () => void simulation.checkpoint()),
    'ms',
  );
  report(`rate-${name}`, steadyRate(simulation, stretch), 'simulated-s/s');
  if (afterKill !== undefined) {
    simulation.act({ type: 'kill', id: 'n1' });
    report(`rate-${name}-after-kill`, rateOf(simulation, afterKill), 'simulated-s/s');
  }
  // Last, because Node 20 is a quarter slower with restored state.
  report(
    `restore-${name}`,
    timed(5, () => simulation.restore(checkpoint)),
    'ms',
  );
}

/** Names the one world that a child process measures. */
const ONLY = 'HASHSLOT_BENCH_WORLD';

/** In a process of its own, because code that was compiled for one size of cluster would slow another one down. */
function measureAlone(world: string): void {
  const options = { env: { ...process.env, [ONLY]: world }, stdio: 'inherit' } as const;
  const { status } = spawnSync(process.execPath, process.argv.slice(1), options);
  if (status !== 0) throw new Error(`the figures of ${world} could not be measured`);
}

export function bench({ flags }: Arguments): number {
  const report: Report = (name, value, unit) => {
    const rounded = Number(value.toPrecision(4));
    const measurement: Measurement = { name, value: rounded, unit };
    process.stdout.write(
      flags.has('json') ? `${JSON.stringify(measurement)}\n` : `${name} ${rounded} ${unit}\n`,
    );
  };
  const only = process.env[ONLY];
  if (only !== undefined) {
    warmUpEngine();
    for (const world of worlds.filter(({ name }) => name === only)) measure(world, report);
    return 0;
  }
  for (const { name } of worlds) measureAlone(name);
  report('seek-6-nodes', slowestSeek({ masters: 3, replicas: 1, rate: 100 }, startWatch), 'ms');
  report('seek-100-nodes', slowestSeek({ masters: 50, replicas: 1 }, startWatch), 'ms');
  report('growth-one-hour-6-nodes', growth({ masters: 3, replicas: 1, rate: 100 }, heldBytes), 'ratio');
  const stories = Array.from({ length: STORIES }, (_, i) => storySeconds(i + 1));
  report('director-story-median', median(stories), 's');
  report('director-story-longest', Math.max(...stories), 's');
  for (const [what, measured] of [
    ['bridge', measureBridge()],
    ['page', measureBrowser()],
  ] as const) {
    if (typeof measured === 'string') process.stderr.write(`no figures of the ${what}: ${measured}\n`);
    else for (const { name, value, unit } of measured) report(name, value, unit);
  }
  return 0;
}
