// The shortest way to two compared worlds with their faults.
import { parseConfig } from '../../../src/engine/index.ts';
import type { Config } from '../../../src/engine/index.ts';
import { printLink } from '../../../src/runs/share/codec.ts';
import type { RunStart } from '../../../src/runs/scenarios/compared.ts';
import { at } from '../../../src/runs/scenarios/scenario.ts';
import { sentinelOrCluster } from '../../../src/runs/scenarios/sentinelOrCluster.ts';
import { RULES } from '../../../src/runs/share/rules.ts';
import type { SharedRun } from '../../../src/runs/share/run.ts';

const pausedRun = ({ config, seed, timeline, from }: RunStart): SharedRun => ({
  rules: RULES,
  config: parseConfig(config) as Config,
  seed,
  timeline,
  at: from,
  hash: null,
  view: { playing: false, speed: 1, director: true, selection: null, panels: [] },
});

/** An address that shows both worlds paused at their `from`. */
export const linkToComparison = async (a: RunStart, b: RunStart): Promise<string> =>
  `?autoplay=no#${await printLink({ ...pausedRun(a), beside: pausedRun(b) })}`;

const workloads = {
  none: {},
  cache: { app: 'cache', rate: 200, 'client-retry': false },
  orders: { app: 'orders', rate: 20, preload: 0 },
} as const;

const faults = {
  kill: [{ at: at(2), action: { type: 'kill', id: 'n1' } }],
  cut: [
    { at: at(2), action: { type: 'cut', from: ['n1', 'w1'], to: ['*'], oneWay: false } },
    { at: at(42), action: { type: 'heal' } },
  ],
} as const;

/** An address that shows Sentinel and Cluster just before the same fault. */
export function linkToSentinelOrCluster(
  app: keyof typeof workloads,
  fault: keyof typeof faults,
): Promise<string> {
  const [a, b] = sentinelOrCluster(workloads[app]);
  const script = { timeline: faults[fault], from: at(1.8) };
  return linkToComparison({ ...a, ...script }, { ...b, ...script });
}
