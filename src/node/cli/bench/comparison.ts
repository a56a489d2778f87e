// Measures the processor time for the result of each ready-made comparison: the runs on the screen, and 20 seeds of both.
import { parseConfig } from '../../../engine/index.ts';
import type { Action, Config, Instant } from '../../../engine/index.ts';
import { measurePair } from '../../../runs/comparison/measurePair.ts';
import type { Both, ComparedRun } from '../../../runs/comparison/result.ts';
import { trialsAfter } from '../../../runs/comparison/seeds.ts';
import { otherWorld, pairs } from '../../../runs/scenarios/compared.ts';
import type { RunStart } from '../../../runs/scenarios/compared.ts';
import { at } from '../../../runs/scenarios/scenario.ts';
import { sentinelOrCluster } from '../../../runs/scenarios/sentinelOrCluster.ts';
import { presetFor } from '../../../runs/scenarios/presets.ts';
import type { ComparisonName, PresetName } from '../../../runs/scenarios/presets.ts';
import type { Report } from './measure.ts';

/** The µs that a person takes for each press. */
const PRESS_US = 5_000_000;

const kill: Action = { type: 'kill', id: 'n1' };
const restart: Action = { type: 'restart', id: 'n1' };
const heal: Action = { type: 'heal' };

interface Case {
  readonly worlds: Both<RunStart>;
  readonly presses: readonly Action[];
}

function worldsOf([name, choice]: readonly [PresetName, ComparisonName]): Both<RunStart> {
  const first = { ...presetFor(name), preset: name };
  return [first, otherWorld(choice, first) ?? first];
}

/** Returns Sentinel and Cluster with this workload. In both, n1 is killed at 2 s. */
function killedWith(workload: Partial<Config>): Both<RunStart> {
  const [sentinel, cluster] = sentinelOrCluster(workload);
  const fault = { timeline: [{ at: at(2), action: kill }], from: at(1.8) };
  return [
    { ...sentinel, ...fault },
    { ...cluster, ...fault },
  ];
}

const cache = { app: 'cache', rate: 200, 'client-retry': false } as const;
const orders = { app: 'orders', rate: 20, preload: 0, 'client-retry': true } as const;

const cases: Readonly<Record<string, Case>> = {
  'sentinel-cluster': { worlds: killedWith({}), presses: [] },
  'sentinel-cluster-cache': { worlds: killedWith(cache), presses: [] },
  'sentinel-cluster-orders': { worlds: killedWith(orders), presses: [] },
  'cluster-guarded': { worlds: worldsOf(pairs.clusterGuarded), presses: [] },
  'alone-sentinel': { worlds: worldsOf(pairs.aloneSentinel), presses: [kill] },
  'alone-cluster': { worlds: worldsOf(pairs.aloneCluster), presses: [] },
  'reshard-atomic': { worlds: worldsOf(pairs.reshardAtomic), presses: [] },
  'rdb-aof': { worlds: worldsOf(pairs.rdbAof), presses: [kill, restart] },
  'split-brain': { worlds: worldsOf(['split-brain', 'split-brain-limited']), presses: [heal] },
};

export function measureComparisons(report: Report): void {
  for (const [name, { worlds, presses }] of Object.entries(cases)) {
    const [first, second] = worlds;
    const pressed = presses.map((action, i) => ({
      at: (first.from + (i + 2) * PRESS_US) as Instant,
      action,
    }));
    const runOf = (world: RunStart): ComparedRun => ({
      config: parseConfig(world.config) as Config,
      seed: world.seed,
      timeline: [...world.timeline, ...pressed],
    });
    const before = process.cpuUsage();
    const comparison = { runs: [runOf(first), runOf(second)], since: first.from } as const;
    const shown = measurePair(comparison);
    for (const trial of shown ? trialsAfter(comparison, shown) : []) measurePair(trial);
    const { user, system } = process.cpuUsage(before);
    report(`comparison-${name}`, (user + system) / 1e6, 's');
  }
}
