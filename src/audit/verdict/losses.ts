// Lists the losses that the audit examines: every zone, host and server, and the pairs of servers that stop
// the service although neither does alone. Losses that end the same way share a row.
// Boundary: judgeLoss.ts judges each.
import { isSentinelName } from '../../engine/names.ts';
import { hostOf } from '../../engine/servers.ts';
import type { PlacedServer } from '../../engine/servers.ts';
import { groupBy } from '../../runs/lists.ts';
import type { Names } from '../read/topology.ts';
import type { Health } from './health.ts';
import { replicaDonorsIn, judgeLoss, isFatalRuling } from './judgeLoss.ts';
import type { Ruling } from './judgeLoss.ts';
import { canTakeOver, minReplicasOf } from './layout.ts';
import type { DeploymentLayout } from './layout.ts';

const roles = ['master', 'replica', 'sentinel'] as const;
export type Role = (typeof roles)[number];
export interface LossCase {
  /** The name of the lost zone or host, or '' for single processes. */
  readonly domain: string;
  /** The running processes that are lost. */
  readonly names: Names;
}

/** One row of the audit's table: losses of the same kind that end the same way. */
export interface Loss {
  readonly of: Role | 'host' | 'zone' | 'pair' | 'chosen';
  /** The alternative cases that this row covers. Only one of them happens at a time. */
  readonly cases: readonly [LossCase, ...LossCase[]];
  /** The roles of the processes that are lost in each case, sorted. */
  readonly roles: readonly Role[];
  /** The ruling on the first case. The other cases have the same rule. */
  readonly ruling: Ruling;
}

export function roleOf(
  { masterless }: Health,
  { name, master }: Pick<PlacedServer, 'name' | 'master'>,
): Role {
  if (isSentinelName(name)) return 'sentinel';
  return master === null && !masterless.includes(name) ? 'master' : 'replica';
}

const namesOf = (servers: readonly PlacedServer[]): Names => servers.map(({ name }) => name);

function runningIn({ config, dead }: DeploymentLayout): readonly PlacedServer[] {
  const gone = new Set(dead);
  return config.servers.filter(({ name }) => !gone.has(name));
}

/**
 * Returns the running processes of each zone or host. A host that is known only by its address counts only if
 * it has several.
 */
export function domainsOf(layout: DeploymentLayout, of: 'zone' | 'host'): readonly LossCase[] {
  const members = new Map<string, PlacedServer[]>();
  for (const server of runningIn(layout)) {
    const domain = of === 'zone' ? server.zone : hostOf(server);
    if (domain !== null) members.set(domain, [...(members.get(domain) ?? []), server]);
  }
  return [...members]
    .filter(([, servers]) => of === 'zone' || servers.length > 1 || servers[0]?.host !== null)
    .toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }))
    .map(([domain, servers]) => ({ domain, names: namesOf(servers) }));
}

/** Returns the losses of one zone, one host or one process. Those that stop the service come first. */
export function singleLossesOf(layout: DeploymentLayout): readonly Loss[] {
  const running = runningIn(layout);
  const rows = lossGrouperFor(layout);
  const single = [
    ...domainsOf(layout, 'zone').flatMap((zone) => rows('zone', [zone])),
    ...rows('host', domainsOf(layout, 'host')),
    ...roles.flatMap((role) =>
      rows(
        role,
        running
          .filter((server) => roleOf(layout, server) === role)
          .map(({ name }) => ({ domain: '', names: [name] })),
      ),
    ),
  ];
  return single.toSorted((a, b) => Number(isFatalRuling(b.ruling)) - Number(isFatalRuling(a.ruling)));
}

/** Returns all losses to examine: the single ones, and then the fatal pairs. */
export function lossesOf(layout: DeploymentLayout): readonly Loss[] {
  const harmless = runningIn(layout).filter(({ name }) => !isFatalRuling(judgeLoss(layout, [name])));
  const pairs = riskyPairs(layout, harmless).filter((names) => isFatalRuling(judgeLoss(layout, names)));
  return [
    ...singleLossesOf(layout),
    ...lossGrouperFor(layout)(
      'pair',
      pairs.map((names) => ({ domain: '', names })),
    ),
  ];
}

/** Returns the judged loss of servers that the user has chosen to lose together. */
export const chosenLoss = (layout: DeploymentLayout, names: Names): Loss =>
  lossGrouperFor(layout)('chosen', [{ domain: '', names }])[0] as Loss;

function lossGrouperFor(
  layout: DeploymentLayout,
): (of: Loss['of'], cases: readonly LossCase[]) => readonly Loss[] {
  const roleByName = new Map(layout.config.servers.map((server) => [server.name, roleOf(layout, server)]));
  return (of, cases) => {
    const rows = new Map<string, Loss & { readonly cases: [LossCase, ...LossCase[]] }>();
    for (const one of cases) {
      const ruling = judgeLoss(layout, one.names);
      const lost = one.names.flatMap((name) => roleByName.get(name) ?? []).toSorted();
      const key = `${lost.join()} ${rulingKindOf(ruling)}`;
      const row = rows.get(key);
      if (row) row.cases.push(one);
      else rows.set(key, { of, cases: [one], roles: lost, ruling });
    }
    return [...rows.values()];
  };
}

/** Returns a key that is equal for rulings which one sentence can describe. */
function rulingKindOf(ruling: Ruling): string {
  switch (ruling.rule) {
    case 'served':
      return `served ${ruling.isGuarded} ${ruling.bare.length}`;
    case 'open':
      return ruling.kind;
    case 'unowned':
      return ruling.rule;
    case 'noReplica':
      return `noReplica ${ruling.masters.length} ${[...new Set(ruling.barred.map(({ why }) => why))].join()}`;
    case 'refusing':
      return `refusing ${ruling.masters.length} ${ruling.cause} ${ruling.isChance}`;
    case 'minReplicas':
      return `minReplicas ${ruling.masters.length} ${ruling.heirs !== undefined} ${ruling.isChance} ${ruling.byMigration}`;
    default:
      return `${ruling.rule} ${ruling.masters.length}`;
  }
}

/**
 * Returns the pairs of servers that could be fatal together. A thousand servers make half a million pairs,
 * too many to judge. Two losses add up in only three ways: they leave too few votes, they leave a shard too
 * few servers, or one takes the spare replica that the other needs.
 */
function riskyPairs(layout: DeploymentLayout, servers: readonly PlacedServer[]): readonly Names[] {
  const { config, voters, need, dead, serving, masterOf } = layout;
  const have = voters.size - dead.filter((name) => voters.has(name)).length;
  const topOf = (name: string): string => (masterOf.has(name) ? topOf(masterOf.get(name) ?? '') : name);
  const shards = groupBy(servers, ({ name }) => topOf(name));
  const needsReplicas = (shard: readonly PlacedServer[]): boolean =>
    shard.some((server) => minReplicasOf(server, config) > 0);
  const groups = [...shards.values()];
  const voting =
    have - 2 < Math.max(need, ...layout.quorums.values())
      ? servers.filter(({ name }) => voters.has(name) || serving.has(name))
      : [];
  const needed = groups.map((shard) =>
    needsReplicas(shard) ? shard : shard.filter((one) => one.master === null || canTakeOver(one, config)),
  );
  const donors = needsReplicas(config.servers) ? replicaDonorsIn(layout, new Set(dead)) : [];
  const order = new Map(servers.map(({ name }, index) => [name, index]));
  const pairs = new Map<string, Names>();
  const add = (these: readonly PlacedServer[], those = these): void => {
    for (const a of namesOf(these))
      for (const b of namesOf(those)) {
        const pair = (order.get(a) ?? 0) < (order.get(b) ?? 0) ? [a, b] : [b, a];
        if (a !== b) pairs.set(pair.join(' '), pair);
      }
  };
  for (const group of [voting, ...needed]) add(group);
  if (donors.length <= 2)
    add(
      donors.flatMap((master) => shards.get(master) ?? []),
      servers,
    );
  return [...pairs.values()];
}
