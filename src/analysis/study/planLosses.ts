// The rows of "What if": which losses are looked at, which of them end alike, and which need trials.
// Boundary: pure functions of a config. losses.ts judges a loss, and the caller runs the plans.
import type { Config } from '../../engine/config';
import { isSentinelName } from '../../engine/names';
import type { PlacedServer } from '../../engine/servers';
import type { Plan } from './plan';
import { canTakeOver, judge, layoutOf, minReplicasOf, votesAfter } from './losses';
import type { Ruling } from './losses';

const roles = ['master', 'replica', 'sentinel'] as const;
export type Role = (typeof roles)[number];
type Names = readonly string[];

/** Losses that end alike, as one row: `any one master`. */
export interface Loss {
  readonly of: Role | 'zone' | 'pair' | 'chosen';
  /** What is lost in each case: one of them happens. */
  readonly cases: readonly Names[];
  /** Of the servers in each case, sorted. */
  readonly roles: readonly Role[];
  /** The zone, or ''. */
  readonly zone: string;
}

/** The first case of a loss, together with the dead servers. It needs trials if the ruling is open. */
export interface JudgedPlan extends Plan {
  readonly ruling: Ruling;
}

export interface PlannedLoss {
  readonly loss: Loss;
  readonly today: JudgedPlan;
  /** Null without a change to try. */
  readonly changed: JudgedPlan | null;
}

export interface Question {
  readonly config: Config;
  /** The same servers after a change to try. */
  readonly changed?: Config | null;
  /** Already down, and so a part of every loss. */
  readonly dead?: Names;
  /** Servers that the user wants to lose together. */
  readonly chosen?: Names;
}

/** The chosen servers, every zone, every running server, and the pairs that stop the service although neither does alone. */
export function planLosses({
  config,
  changed = null,
  dead = [],
  chosen = [],
}: Question): readonly PlannedLoss[] {
  const [planToday, planChanged] = [planner(config, dead), changed && planner(changed, dead)];
  const roleByName = new Map(config.servers.map((server) => [server.name, roleOf(server)]));
  function rows(of: Loss['of'], cases: readonly Names[], zone = ''): readonly PlannedLoss[] {
    const groups = new Map<string, PlannedLoss & { loss: { cases: Names[] } }>();
    for (const names of cases) {
      const loss = {
        of,
        zone,
        cases: [names],
        roles: names.flatMap((name) => roleByName.get(name) ?? []).toSorted(),
      };
      const row = { loss, today: planToday(names), changed: planChanged?.(names) ?? null };
      const key = JSON.stringify([loss.roles, kindOf(row.today), row.changed && kindOf(row.changed)]);
      const group = groups.get(key);
      if (group) group.loss.cases.push(names);
      else groups.set(key, row);
    }
    return [...groups.values()];
  }
  const running = config.servers.filter(({ name }) => !dead.includes(name));
  const zones = [...new Set(running.flatMap(({ zone }) => zone ?? []))].toSorted();
  const stops = (names: Names): boolean => !['served', 'open'].includes(planToday(names).ruling.rule);
  const harmless = running.filter(({ name }) => !stops([name]));
  return [
    ...rows('chosen', chosen.length > 0 ? [chosen] : []),
    ...zones.flatMap((zone) =>
      rows('zone', [namesOf(running.filter((server) => server.zone === zone))], zone),
    ),
    ...roles.flatMap((role) =>
      rows(
        role,
        running.filter((server) => roleOf(server) === role).map(({ name }) => [name]),
      ),
    ),
    ...rows('pair', riskyPairs(config, harmless, dead).filter(stops)),
  ];
}

const namesOf = (servers: readonly PlacedServer[]): Names => servers.map(({ name }) => name);

const roleOf = ({ name, master }: PlacedServer): Role =>
  isSentinelName(name) ? 'sentinel' : master === null ? 'master' : 'replica';

function planner(config: Config, dead: Names): (names: Names) => JudgedPlan {
  const layout = layoutOf(config);
  return (names) => {
    const lost = new Set([...dead, ...names]);
    return { config, lost: [...lost], ruling: judge(config, lost, layout) };
  };
}

/** Equal for losses that one sentence describes. */
function kindOf({ ruling }: JudgedPlan): string {
  if (ruling.rule === 'served') return `served ${ruling.isGuarded} ${ruling.bare.length}`;
  return ruling.rule === 'open' ? ruling.kind : `${ruling.rule} ${ruling.masters.length}`;
}

/**
 * A thousand servers make half a million pairs, too many to judge. Two losses add up in two ways only: they leave too few votes to
 * replace a master, or they leave a shard too few servers to take writes.
 */
function riskyPairs(config: Config, servers: readonly PlacedServer[], dead: Names): readonly Names[] {
  const { have, need } = votesAfter(config, new Set(dead));
  const voting = have - 2 < need ? namesOf(servers.filter(({ master }) => master === null)) : [];
  const shards = new Map<string, readonly PlacedServer[]>();
  for (const server of servers) {
    const master = server.master ?? server.name;
    shards.set(master, [...(shards.get(master) ?? []), server]);
  }
  const needed = [...shards.values()].map((shard) => {
    if (shard.some((server) => shard.length <= minReplicasOf(server, config) + 2)) return namesOf(shard);
    const candidates = shard.filter((server) => server.master === null || canTakeOver(server, config));
    return candidates.length === 2 ? namesOf(candidates) : [];
  });
  return [voting, ...needed].flatMap((names) =>
    names.flatMap((a, i) => names.slice(i + 1).map((b) => [a, b])),
  );
}
