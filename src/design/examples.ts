// The designs with which the board opens if no world is on the stage. Pure.
import { parseConfig } from '../engine/config.ts';
import type { Config } from '../engine/config.ts';
import type { Version } from '../engine/versions/index.ts';
import type { Design } from './design.ts';
import { ORDERS_PER_S } from './faults.ts';
import { designOf } from './world.ts';

const SEED = 7;
const SHARED_TIMEOUT_MS = 5000;

const example = (config: Partial<Config>, version: Version | undefined): Design =>
  designOf({
    config: parseConfig({ app: 'orders', rate: ORDERS_PER_S, zones: 3, version, ...config }) as Config,
    seed: SEED,
  });

export const oneServer = (version?: Version): Design => example({ deployment: 'standalone' }, version);

/** The two designs of "Sentinel or Cluster?". They have the same disks and the same timeout. */
export function sentinelAndCluster(version?: Version): readonly [Design, Design] {
  const parameters = { appendonly: 'yes' };
  return [
    example({ deployment: 'sentinel', 'down-after-milliseconds': SHARED_TIMEOUT_MS, parameters }, version),
    example({ deployment: 'cluster', 'cluster-node-timeout': SHARED_TIMEOUT_MS, parameters }, version),
  ];
}
