// The settings of a world that decide how long a failover takes.
import type { Config } from '../../engine/config';
import type { PlacedServer } from '../../engine/servers';

/** By its name since Redis 5, or by the older one. */
export function directiveOf(
  { parameters }: Pick<PlacedServer, 'parameters'>,
  config: Config,
  name: string,
): string | undefined {
  const older = name.replace('replica', 'slave');
  return parameters[name] ?? parameters[older] ?? config.parameters[name] ?? config.parameters[older];
}

/** R17. How many replicas it needs in order to take writes. */
export function minReplicasOf(server: Pick<PlacedServer, 'parameters'>, config: Config): number {
  if (directiveOf(server, config, 'min-replicas-max-lag') === '0') return 0;
  return Number(directiveOf(server, config, 'min-replicas-to-write') ?? 0);
}

/** ms until a silent server is suspected. */
export const timeoutOf = (config: Config): number =>
  config[config.deployment === 'cluster' ? 'cluster-node-timeout' : 'down-after-milliseconds'];
