// Which worlds have the Traffic slider. Boundary: reads how a world is opened, so the answer holds for its whole run.
import type { Config } from '../../engine/config.ts';
import type { TimedAction } from '../../engine/record.ts';

/** The command time in µs from which a server counts as slowed. */
export const SLOW_US = 1000;

/** Returns the request rates that the `workload` actions among `actions` set. */
export const ratesIn = (actions: readonly TimedAction[]): number[] =>
  actions.flatMap(({ action }) => (action.type === 'workload' ? (action.rate ?? []) : []));

/** Whether a world is about load: it has a workload, and a pool, slowed servers or a database. */
export function isAboutLoad(config: Partial<Config>, timeline: readonly TimedAction[]): boolean {
  const { rate = 0, connections = 0, 'command-time': commandTime = 0 } = config;
  const hasLimit = connections > 0 || commandTime >= SLOW_US || config.app === 'cache';
  return hasLimit && (rate > 0 || ratesIn(timeline).length > 0);
}
