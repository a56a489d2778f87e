// The two worlds of "Sentinel or Cluster?", with Redis's default timeouts and the same workload.
// Boundary: designChoices.ts has the applications and faults, and loads later.
import type { Config } from '../../engine/config.ts';
import type { RunStart } from './compared.ts';

/** The value of the URL parameter `compare` that opens both worlds. */
export const DESIGNS = 'sentinel-or-cluster';

/** Returns the Sentinel world and the cluster. `shared` has config fields for both. */
export function designWorlds(shared: Partial<Config> = {}, seed = 7): readonly [RunStart, RunStart] {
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

interface OpenedWorld {
  readonly config: unknown;
  readonly preset: string | null;
}

/** Whether two opened worlds have the servers of `designWorlds`. Their settings and actions may differ. */
export const areDesigns = (opened: { world: OpenedWorld; other: OpenedWorld | null } | null): boolean =>
  designWorlds().every(({ config }, side) => {
    const world = side === 0 ? opened?.world : opened?.other;
    const own = world?.config as Partial<Config>;
    return (
      world?.preset === null &&
      (own.deployment ?? 'cluster') === config.deployment &&
      (own.masters ?? config.masters) === config.masters &&
      (own.replicas ?? config.replicas) === config.replicas &&
      own['slot-table'] !== 'empty' && // the scenario three-masters, whose links keep their views
      !own.servers?.length
    );
  });
