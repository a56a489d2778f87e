// The same deployment after a change that one thinks about: another node timeout, a failover by hand. Boundary: worlds only.
import { parseConfig } from '../../engine/config';
import type { Config, ConfigError } from '../../engine/config';
import type { PlacedServer } from '../../engine/servers';

export interface Change {
  /** `cluster-node-timeout`, or `down-after-milliseconds` with sentinels. */
  readonly timeoutMs?: number;
  /** Replicas that take the place of their masters, as CLUSTER FAILOVER does it. */
  readonly promoted?: readonly string[];
}

/** Null if nothing changes. */
export function changed(config: Config, { timeoutMs, promoted = [] }: Change): Config | ConfigError | null {
  const field = config.deployment === 'sentinel' ? 'down-after-milliseconds' : 'cluster-node-timeout';
  const isSame = timeoutMs === undefined || timeoutMs === config[field];
  const servers = promoted.reduce(promote, config.servers);
  if (isSame && servers === config.servers) return null;
  return parseConfig({ ...config, servers, ...(!isSame && { [field]: timeoutMs }) });
}

/** The old master and its other replicas copy the new one. */
function promote(servers: readonly PlacedServer[], name: string): readonly PlacedServer[] {
  const replica = servers.find((server) => server.name === name);
  const master = servers.find((server) => server.name === replica?.master);
  if (!replica || !master) return servers;
  const epoch = Math.max(...servers.map((server) => server.epoch)) + 1;
  return servers.map((server) => {
    if (server === replica) return { ...server, master: null, slots: master.slots, epoch };
    if (server === master) return { ...server, master: name, slots: [] };
    return server.master === master.name ? { ...server, master: name } : server;
  });
}
