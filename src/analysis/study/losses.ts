// What the rules of Redis decide about a loss. What they leave open is measured in trials.
// Source: SPEC F5, E1 (a majority of masters with slots), Q6 (a majority of sentinels). Boundary: configs, no runs.
import type { Config } from '../../engine/config';
import { isSentinelName } from '../../engine/names';
import type { PlacedServer } from '../../engine/servers';

/** Why the rules decide. `have` of `need` voters are left. */
export type Ruling =
  /**
   * No master is lost that serves slots. `bare`: masters that have no replica meanwhile. `isGuarded`: a master that fails now would
   * still be replaced.
   */
  | { readonly rule: 'served'; readonly bare: readonly string[]; readonly isGuarded: boolean }
  /** A master is lost, and too few voters are left to replace it. */
  | {
      readonly rule: 'noMajority';
      /** None: plain replication, which has no failover. */
      readonly voters: 'masters' | 'sentinels' | 'none';
      readonly masters: readonly string[];
      readonly have: number;
      readonly need: number;
    }
  /** A master is lost, and none of its replicas can take over. */
  | {
      readonly rule: 'noReplica';
      readonly masters: readonly string[];
      /** 0 without a cluster. */
      readonly slots: number;
      readonly all: boolean;
    }
  /** The shards of these masters are left with fewer than `need` replicas, so they refuse writes (min-replicas-to-write). */
  | { readonly rule: 'minReplicas'; readonly masters: readonly string[]; readonly need: number }
  /** Replicas can take over, or a spare one may move to a master that needs it: runs say how long that takes. */
  | {
      readonly rule: 'open';
      readonly masters: readonly string[];
      /** Without service until then. */
      readonly slots: number;
      /** The same for losses that go the same way. */
      readonly kind: string;
    };

interface Layout {
  readonly sentinels: ReadonlySet<string>;
  /** Masters that serve slots, by name. */
  readonly serving: ReadonlyMap<string, PlacedServer>;
  /** Replicas by the name of their master. */
  readonly heirs: ReadonlyMap<string, readonly PlacedServer[]>;
  readonly masterOf: ReadonlyMap<string, string>;
  /** Masters that refuse writes before any loss. */
  readonly short: readonly string[];
}

export function layoutOf(config: Config): Layout {
  const { servers: all, deployment } = config;
  const servers = all.filter(({ name }) => !isSentinelName(name));
  const serving = servers.filter(
    (server) => server.master === null && (deployment !== 'cluster' || slotsOf(server) > 0),
  );
  const heirs = new Map<string, PlacedServer[]>();
  for (const server of servers)
    if (server.master !== null) heirs.set(server.master, [...(heirs.get(server.master) ?? []), server]);
  return {
    sentinels: new Set(all.map(({ name }) => name).filter(isSentinelName)),
    serving: new Map(serving.map((server) => [server.name, server])),
    heirs,
    short: serving
      .filter((one) => (heirs.get(one.name)?.length ?? 0) < minReplicasOf(one, config))
      .map(({ name }) => name),
    masterOf: new Map(
      servers.flatMap(({ name, master }) => (master === null ? [] : [[name, master] as const])),
    ),
  };
}

const slotsOf = ({ slots }: PlacedServer): number =>
  slots.reduce((sum, [first, last]) => sum + last - first + 1, 0);

/** By its name since Redis 5, or by the older one. */
export function directiveOf(
  { parameters }: Pick<PlacedServer, 'parameters'>,
  config: Config,
  name: string,
): string | undefined {
  const older = name.replace('replica', 'slave');
  return parameters[name] ?? parameters[older] ?? config.parameters[name] ?? config.parameters[older];
}

export const canTakeOver = (server: PlacedServer, config: Config): boolean =>
  config.deployment === 'cluster'
    ? directiveOf(server, config, 'cluster-replica-no-failover') !== 'yes'
    : directiveOf(server, config, 'replica-priority') !== '0';

/** R17. How many replicas it needs in order to take writes. */
export function minReplicasOf(server: Pick<PlacedServer, 'parameters'>, config: Config): number {
  if (directiveOf(server, config, 'min-replicas-max-lag') === '0') return 0;
  return Number(directiveOf(server, config, 'min-replicas-to-write') ?? 0);
}

export function votesAfter(
  config: Config,
  lost: ReadonlySet<string>,
  { serving, sentinels } = layoutOf(config),
) {
  const isCluster = config.deployment === 'cluster';
  const voters = isCluster ? serving : sentinels;
  return {
    voters: voters.size,
    have: voters.size - [...lost].filter((name) => voters.has(name)).length,
    need: Math.max(Math.floor(voters.size / 2) + 1, isCluster ? 0 : config.quorum),
  };
}

/** Looks only at what is lost: there may be a thousand servers, and a thousand losses. */
export function judge(config: Config, lost: ReadonlySet<string>, layout = layoutOf(config)): Ruling {
  const ruling = judgeFailover(config, lost, layout);
  if (ruling.rule !== 'served' && ruling.rule !== 'open') return ruling;
  const { serving, heirs, masterOf } = layout;
  /** The master after the loss, then its replicas. */
  const shardOf = (name: string): readonly PlacedServer[] =>
    [serving.get(name) ?? [], heirs.get(name) ?? []].flat().filter((server) => !lost.has(server.name));
  const affected = new Set([...layout.short, ...[...lost].map((name) => masterOf.get(name) ?? name)]);
  const short = [...affected].flatMap((name) => {
    const [master, ...replicas] = serving.has(name) ? shardOf(name) : [];
    const need = master ? minReplicasOf(master, config) : 0;
    return replicas.length < need ? [{ name, need }] : [];
  });
  if (short.length === 0) return ruling;
  const need = Math.max(...short.map((each) => each.need));
  const canSpare = (name: string): boolean => {
    const [, replica, ...others] = shardOf(name);
    return (
      replica !== undefined &&
      others.length >= Number(directiveOf(replica, config, 'cluster-migration-barrier') ?? 1)
    );
  };
  if (config.deployment !== 'cluster' || need > 1 || ![...serving.keys()].some(canSpare))
    return { rule: 'minReplicas', masters: short.map(({ name }) => name), need };
  const open = ruling.rule === 'open' ? ruling : { masters: [], slots: 0, kind: '' };
  return { ...open, rule: 'open', kind: `${open.kind} short ${short.length}` };
}

function judgeFailover(config: Config, lost: ReadonlySet<string>, layout: Layout): Ruling {
  const { serving, heirs, masterOf } = layout;
  const isCluster = config.deployment === 'cluster';
  const heirsOf = (master: string): readonly PlacedServer[] =>
    (heirs.get(master) ?? []).filter(({ name }) => !lost.has(name));
  const gone = [...lost].flatMap((name) => serving.get(name) ?? []);
  const { voters, have, need } = votesAfter(config, lost, layout);
  if (gone.length === 0) {
    const masters = new Set([...lost].flatMap((name) => masterOf.get(name) ?? []));
    const bare = [...masters].filter((name) => serving.has(name) && heirsOf(name).length === 0);
    return { rule: 'served', bare, isGuarded: have >= need };
  }
  const masters = gone.map(({ name }) => name);
  const who = isCluster ? 'masters' : config.deployment === 'sentinel' ? 'sentinels' : 'none';
  if (have < need && (who !== 'none' || masters.some((name) => heirsOf(name).length > 0)))
    return { rule: 'noMajority', voters: who, masters, have, need };
  const ending = gone.filter(({ name }) => heirsOf(name).every((heir) => !canTakeOver(heir, config)));
  if (ending.length > 0) {
    const slots = ending.reduce((sum, master) => sum + slotsOf(master), 0);
    const all = !isCluster || config['cluster-require-full-coverage'];
    return { rule: 'noReplica', masters: ending.map(({ name }) => name), slots, all };
  }
  const left = masters.map((name) => heirsOf(name).length).toSorted((a, b) => a - b);
  const slots = gone.reduce((sum, master) => sum + slotsOf(master), 0);
  return { rule: 'open', masters, slots, kind: [voters, have, ...left].join(' ') };
}
