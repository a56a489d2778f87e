// The two running worlds of "Sentinel or Cluster?", with Redis's default timeouts and the same workload.
import type { Config } from '../../engine/config.ts';
import type { RunStart } from './compared.ts';

/** The value of the URL parameter `compare` that opens both worlds. */
export const SENTINEL_OR_CLUSTER = 'sentinel-or-cluster';

/** Returns the Sentinel world and the cluster. `shared` has config fields for both. */
export function sentinelOrCluster(shared: Partial<Config> = {}, seed = 7): readonly [RunStart, RunStart] {
  const work = { replicas: 1, rate: 100, preload: 1000, 'key-names': 'background', ...shared } as const;
  const world = (config: Partial<Config>): RunStart => ({
    config: { ...work, ...config },
    seed,
    preset: null,
    timeline: [],
    from: 1_000_000,
  });
  return [
    world({ deployment: 'sentinel', masters: 1, replicas: 2, 'down-after-milliseconds': 30_000 }),
    world({ deployment: 'cluster', masters: 3, 'cluster-node-timeout': 15_000 }),
  ];
}
