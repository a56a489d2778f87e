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
  /** Replicas can take over: runs say how long that takes. `kind` is the same for losses that go the same way. */
  | {
      readonly rule: 'open';
      readonly masters: readonly string[];
      /** Without service until then. */
      readonly slots: number;
      readonly kind: string;
    };

interface Layout {
  readonly sentinels: ReadonlySet<string>;
  /** Masters that serve slots, by name. */
  readonly serving: ReadonlyMap<string, PlacedServer>;
  /** Replicas by the name of their master. */
  readonly heirs: ReadonlyMap<string, readonly PlacedServer[]>;
  readonly masterOf: ReadonlyMap<string, string>;
}

export function layoutOf({ servers: all, deployment }: Config): Layout {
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
    masterOf: new Map(
      servers.flatMap(({ name, master }) => (master === null ? [] : [[name, master] as const])),
    ),
  };
}

const slotsOf = ({ slots }: PlacedServer): number =>
  slots.reduce((sum, [first, last]) => sum + last - first + 1, 0);

export const canTakeOver = ({ parameters }: PlacedServer, config: Config): boolean => {
  const directives = { ...config.parameters, ...parameters };
  const noFailover = directives['cluster-replica-no-failover'] ?? directives['cluster-slave-no-failover'];
  const priority = directives['replica-priority'] ?? directives['slave-priority'];
  return config.deployment === 'cluster' ? noFailover !== 'yes' : priority !== '0';
};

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
