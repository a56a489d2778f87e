// What a deployment can lose at once, and what the rules of Redis already decide about it. What they leave open has to be lived
// through. Source: SPEC F5, E1 (a majority of masters with slots), Q6 (a majority of sentinels). Boundary: worlds, no runs.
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
      readonly voters: 'masters' | 'sentinels';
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

interface Place {
  readonly servers: readonly PlacedServer[];
  readonly sentinels: readonly PlacedServer[];
  /** Masters that serve slots, by name. */
  readonly serving: ReadonlyMap<string, PlacedServer>;
  /** Replicas by the name of their master. */
  readonly heirs: ReadonlyMap<string, readonly PlacedServer[]>;
  readonly masterOf: ReadonlyMap<string, string>;
}

function placeOf({ servers: all, deployment }: Config): Place {
  const servers = all.filter(({ name }) => !isSentinelName(name));
  const serving = servers.filter(
    (server) => server.master === null && (deployment !== 'cluster' || slotsOf(server) > 0),
  );
  const heirs = new Map<string, PlacedServer[]>();
  for (const server of servers)
    if (server.master !== null) heirs.set(server.master, [...(heirs.get(server.master) ?? []), server]);
  return {
    servers,
    sentinels: all.filter(({ name }) => isSentinelName(name)),
    serving: new Map(serving.map((server) => [server.name, server])),
    heirs,
    masterOf: new Map(
      servers.flatMap(({ name, master }) => (master === null ? [] : [[name, master] as const])),
    ),
  };
}

const slotsOf = ({ slots }: PlacedServer): number =>
  slots.reduce((sum, [first, last]) => sum + last - first + 1, 0);

const isOff = ({ parameters }: PlacedServer, config: Config): boolean => {
  const given = { ...config.parameters, ...parameters };
  const noFailover = given['cluster-replica-no-failover'] ?? given['cluster-slave-no-failover'];
  const priority = given['replica-priority'] ?? given['slave-priority'];
  return config.deployment === 'cluster' ? noFailover === 'yes' : priority === '0';
};

export const judge = (config: Config, lost: ReadonlySet<string>): Ruling =>
  judgeAt(config, placeOf(config), lost);

/** Looks only at what is lost: there may be a thousand servers, and a thousand losses. */
function judgeAt(config: Config, place: Place, lost: ReadonlySet<string>): Ruling {
  const { sentinels, serving, heirs, masterOf } = place;
  const isCluster = config.deployment === 'cluster';
  const heirsOf = (master: string): readonly PlacedServer[] =>
    (heirs.get(master) ?? []).filter(({ name }) => !lost.has(name));
  const gone = [...lost].flatMap((name) => serving.get(name) ?? []);
  const voters = isCluster ? serving.size : sentinels.length;
  const away = isCluster ? gone.length : sentinels.filter(({ name }) => lost.has(name)).length;
  const have = voters - away;
  const need = Math.max(Math.floor(voters / 2) + 1, isCluster ? 0 : config.quorum);
  if (gone.length === 0) {
    const masters = new Set([...lost].flatMap((name) => masterOf.get(name) ?? []));
    const bare = [...masters].filter((name) => serving.has(name) && heirsOf(name).length === 0);
    return { rule: 'served', bare, isGuarded: have >= need };
  }
  const masters = gone.map(({ name }) => name);
  if (have < need)
    return { rule: 'noMajority', voters: isCluster ? 'masters' : 'sentinels', masters, have, need };
  const ending = gone.filter(({ name }) => heirsOf(name).every((heir) => isOff(heir, config)));
  if (ending.length > 0) {
    const slots = ending.reduce((sum, master) => sum + slotsOf(master), 0);
    const all = !isCluster || config['cluster-require-full-coverage'];
    return { rule: 'noReplica', masters: ending.map(({ name }) => name), slots, all };
  }
  const left = masters.map((name) => heirsOf(name).length).toSorted((a, b) => a - b);
  const slots = gone.reduce((sum, master) => sum + slotsOf(master), 0);
  return { rule: 'open', masters, slots, kind: [voters, have, ...left].join(' ') };
}

/** Losses that end alike, as one row: `any one master`. */
export interface Loss {
  readonly of: 'zone' | 'master' | 'replica' | 'sentinel' | 'pair' | 'chosen';
  /** What is lost in each case: one of them happens. */
  readonly cases: readonly (readonly string[])[];
  /** The zone, or ''. */
  readonly zone: string;
  readonly ruling: Ruling;
}

/**
 * What a person has chosen, every zone, every kind of server, and the pairs that stop the cluster although neither of the two does
 * alone.
 */
export function lossesOf(config: Config, chosen: readonly string[] = []): readonly Loss[] {
  const place = placeOf(config);
  const { servers, sentinels } = place;
  const rule = (lost: readonly string[]): Ruling => judgeAt(config, place, new Set(lost));
  const zones = [...new Set(config.servers.flatMap(({ zone }) => zone ?? []))].toSorted();
  const one = (of: Loss['of'], names: readonly string[]): Loss[] =>
    alike(
      rule,
      names.map((name) => [name]),
    ).map((group) => ({ of, zone: '', ...group }));
  return [
    ...(chosen.length > 0
      ? [{ of: 'chosen', zone: '', cases: [chosen], ruling: rule(chosen) } as const]
      : []),
    ...zones.map((zone): Loss => {
      const lost = config.servers.filter((server) => server.zone === zone).map(({ name }) => name);
      return { of: 'zone', zone, cases: [lost], ruling: rule(lost) };
    }),
    ...one(
      'master',
      servers.filter(({ master }) => master === null).map(({ name }) => name),
    ),
    ...one(
      'replica',
      servers.filter(({ master }) => master !== null).map(({ name }) => name),
    ),
    ...one(
      'sentinel',
      sentinels.map(({ name }) => name),
    ),
    ...pairsOf(config, rule),
  ];
}

type Rule = (lost: readonly string[]) => Ruling;

interface Group {
  readonly cases: readonly (readonly string[])[];
  readonly ruling: Ruling;
}

/** Groups what the rules judge alike: the same rule, and the same way when it has to be lived through. */
function alike(rule: Rule, cases: readonly (readonly string[])[]): readonly Group[] {
  const groups = new Map<string, { cases: (readonly string[])[]; ruling: Ruling }>();
  for (const lost of cases) {
    const ruling = rule(lost);
    const key =
      ruling.rule === 'open' ? ruling.kind : `${ruling.rule} ${'isGuarded' in ruling && ruling.isGuarded}`;
    const found = groups.get(key);
    if (found) found.cases.push(lost);
    else groups.set(key, { cases: [lost], ruling });
  }
  return [...groups.values()];
}

/** Beyond this, only pairs of a master and its replica, and of two masters, are looked at. */
const MANY = 60;

/** Pairs that stop something, although each of the two alone does not. */
function pairsOf(config: Config, rule: Rule): readonly Loss[] {
  const names = config.servers.map(({ name }) => name);
  const stops = (lost: readonly string[]): boolean => ['noMajority', 'noReplica'].includes(rule(lost).rule);
  const harmless = names.filter((name) => !stops([name]));
  if (harmless.length > MANY) return [];
  const pairs = harmless.flatMap((a, i) => harmless.slice(i + 1).map((b) => [a, b]));
  return alike(rule, pairs.filter(stops)).map((group) => ({ of: 'pair', zone: '', ...group }));
}
