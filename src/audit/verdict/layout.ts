// Indexes a deployment for the rules: which processes vote, which masters serve, who replicates whom, and
// what each server's settings allow.
// Source: SPEC E1, Q6, R17. Boundary: judgeLoss.ts judges losses.
import { versionOf } from '../../engine/config.ts';
import type { Config } from '../../engine/config.ts';
import { isSentinelName } from '../../engine/names.ts';
import type { PlacedServer } from '../../engine/servers.ts';
import { traitsOf } from '../../engine/versions/index.ts';
import type { Traits } from '../../engine/versions/index.ts';
import { groupBy } from '../../runs/lists.ts';
import { countSlots } from '../../runs/slotRanges.ts';
import type { DeploymentState } from './model.ts';
import { directiveOf, minReplicasOf } from '../../runs/study/settings.ts';
import type { Names } from '../read/topology.ts';
import { SLOT_COUNT } from '../read/cluster/slotOwners.ts';

export { directiveOf, minReplicasOf };

export const traitsIn = (config: Config, name: string): Traits =>
  traitsOf({ version: versionOf(config, name) });

/** Whether SENTINEL FAILOVER works on all sentinels however long the master has been down (Q7). */
export const canForceLate = ({ config, voters }: DeploymentLayout): boolean =>
  [...voters].every((name) => !traitsIn(config, name).failoverMarksDown);

/**
 * Whether a replica can be promoted: no setting bars it, and its data is not too old (`unlinked`). In plain
 * replication the age does not matter, since an operator may promote any replica.
 */
export function canTakeOver(server: PlacedServer, config: Config): boolean {
  if (server.unlinked !== undefined && config.deployment !== 'replication') return false;
  return config.deployment === 'cluster'
    ? directiveOf(server, config, 'cluster-replica-no-failover') !== 'yes'
    : directiveOf(server, config, 'replica-priority') !== '0';
}

/** A deployment with the lookup tables that the rules use. */
export interface DeploymentLayout extends DeploymentState {
  /** The names of the processes that vote in a failover: the masters with slots, or the sentinels. */
  readonly voters: ReadonlySet<string>;
  /** How many votes a failover needs. */
  readonly need: number;
  /**
   * How many votes each sentinel needs as the leader. It is empty unless they differ in quorum or in the
   * sentinels that they know.
   */
  readonly needs: ReadonlyMap<string, number>;
  /** Masters to which clients write, by name. */
  readonly serving: ReadonlyMap<string, PlacedServer>;
  /**
   * The masters that can receive writes, by name: those in `serving`, plus those that are being given their
   * first slot.
   */
  readonly written: ReadonlyMap<string, PlacedServer>;
  /** Replicas by the name of their master. */
  readonly replicas: ReadonlyMap<string | null, readonly PlacedServer[]>;
  readonly masterOf: ReadonlyMap<string, string>;
  readonly unowned: number;
  /**
   * The masters that have fewer replicas in sync than min-replicas-to-write, and so refuse writes before any
   * loss.
   */
  readonly short: Names;
  /**
   * Whether some server has a min-replicas-to-write above 1, so that one replica migrating away could stop
   * its writes.
   */
  readonly needsSeveral: boolean;
}

/**
 * Builds the index of a deployment. It is built once, so that judging a loss looks only at what is lost:
 * there may be a thousand servers, and a thousand losses.
 */
export function deploymentLayoutOf(deployment: DeploymentState): DeploymentLayout {
  const { config, unsynced } = deployment;
  const isCluster = config.deployment === 'cluster';
  const masters = config.servers.filter(({ name, master }) => master === null && !isSentinelName(name));
  const serving = isCluster ? masters.filter(({ slots }) => slots.length > 0) : masters.slice(0, 1);
  const voters = isCluster ? serving : config.servers.filter(({ name }) => isSentinelName(name));
  const targets = new Set(deployment.moves.flatMap(({ to, isMigrating }) => (isMigrating ? to : [])));
  const written = [...new Set([...serving, ...masters.filter(({ name }) => targets.has(name))])];
  const replicas = groupBy(config.servers, ({ master }) => master);
  const inSync = ({ name }: PlacedServer): number =>
    (replicas.get(name) ?? []).filter((replica) => !unsynced.includes(replica.name)).length;
  const { quorums, notCounting } = deployment;
  const needOf = (name: string): number => {
    const known = voters.length - (notCounting.includes(name) ? deployment.forgotten.length : 0);
    return Math.max(Math.floor(known / 2) + 1, config.quorum, quorums.get(name) ?? 0);
  };
  const differing = quorums.size + notCounting.length > 0 ? voters : [];
  return {
    ...deployment,
    needs: new Map(differing.map(({ name }) => [name, needOf(name)])),
    voters: new Set(voters.map(({ name }) => name)),
    need: Math.max(Math.floor(voters.length / 2) + 1, isCluster ? 0 : config.quorum),
    serving: new Map(serving.map((server) => [server.name, server])),
    written: new Map(written.map((server) => [server.name, server])),
    replicas,
    masterOf: new Map(
      config.servers.flatMap(({ name, master }) => (master === null ? [] : [[name, master]])),
    ),
    unowned: isCluster ? serving.reduce((left, server) => left - countSlots(server.slots), SLOT_COUNT) : 0,
    needsSeveral: config.servers.some((one) => minReplicasOf(one, config) > 1),
    short: written.filter((one) => inSync(one) < minReplicasOf(one, config)).map(({ name }) => name),
  };
}
