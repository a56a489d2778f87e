// Proposes fix plans for one master with its replicas and sentinels: which server should be the master, and
// which may replace it. It also lists what such a deployment lacks.
// Source: SPEC Q6, and sentinelSelectSlave of 7.0.15, which takes the lowest priority above 0.
// Boundary: planFix.ts chooses a plan.
import type { PlacedServer } from '../../engine/servers.ts';
import { preferSteps } from '../../offers/actions/switchSteps.ts';
import { groupBy } from '../../runs/lists.ts';
import { canTakeOver, directiveOf, minReplicasOf } from '../verdict/layout.ts';
import type { DeploymentLayout } from '../verdict/layout.ts';
import { sentinelName } from '../verdict/members.ts';
import type { Model } from '../verdict/model.ts';
import { failoverInProgressSymptom } from '../verdict/symptoms.ts';
import { allowPromotionStep } from './applySteps.ts';
import { countNewServers } from './countNewServers.ts';
import { failureDomains, hostsAndZonesIn } from './domains.ts';
import type { FailureDomains, FailureDomain } from './domains.ts';
import type { FixStep, FixShortage } from './fix.ts';
import { unusableServersIn } from './draft.ts';
import { switchSteps } from './sentinelSwitch.ts';

export const MIN_SENTINELS = 3;
const DEFAULT_PRIORITY = 100;
/**
 * The most servers that the planner tries as the new master. Each try is judged several times, and this many
 * are enough to find one in a suitable host or zone.
 */
const MAX_CANDIDATES = 12;

export const majorityOf = (count: number): number => Math.floor(count / 2) + 1;

/** Returns the servers that a plan can use, with the master first. */
function usableIn(layout: DeploymentLayout): readonly PlacedServer[] {
  const unusable = unusableServersIn(layout);
  return [...layout.serving.values()]
    .flatMap((master) => [master, ...(layout.replicas.get(master.name) ?? [])])
    .filter(({ name }) => !unusable.has(name));
}

/**
 * Returns the candidate plans: each possible master, with and without lowering the quorum, and with and
 * without allowing a barred replica.
 */
export function sentinelPlans(
  model: Model,
  layout: DeploymentLayout,
  { around }: FailureDomains,
): readonly (readonly FixStep[])[] {
  const { config, voters, dead } = layout;
  const need = Math.max(layout.need, ...layout.quorums.values());
  const servers = usableIn(layout);
  const [master] = servers;
  // The sentinel that was asked does not list its own address.
  const hasAddress = model.topology.sentinels.flatMap(({ ip }, index) => (ip ? sentinelName(index) : []));
  const sentinel = [...hasAddress, ...voters].find((name) => !dead.includes(name));
  if (!master || sentinel === undefined) return [];
  const watched = model.topology.watched?.name ?? '<name>';
  const quorum = majorityOf(voters.size);
  const lower: FixStep = {
    type: 'quorum',
    on: null,
    quorum,
    argv: ['SENTINEL', 'SET', watched, 'quorum', String(quorum)],
  };
  const topOf = ({ name }: PlacedServer) => around.get(name)?.at(-1);
  const [, ...replicas] = servers;
  const byPlace = groupBy(replicas, (one) => around.get(one.name)?.[1] ?? one);
  // Take one replica from each place. One that may already take over needs fewer steps.
  const kinds = [
    master,
    ...[...byPlace.values()].flatMap(
      (same) => same.find((one) => canTakeOver(one, config)) ?? same.slice(0, 1),
    ),
  ];
  // Do not plan a second failover while one is in progress.
  const isBusy = model.topology.watched?.isReconfiguring || failoverInProgressSymptom(model.topology);
  return kinds.slice(0, isBusy ? 1 : MAX_CANDIDATES).flatMap((next) => {
    const failover =
      next === master
        ? []
        : [...prioritySteps(layout, next), ...switchSteps(model, sentinel, master, next.name)];
    const barred = servers.filter((one) => one !== next && !canTakeOver(one, config));
    const heir = barred.find((one) => topOf(one) !== topOf(next)) ?? barred[0];
    // A barred replica is allowed only after the failover, so that the sentinels do not choose it.
    return [[], ...(need > quorum && quorum > 1 ? [[lower]] : [])].flatMap((first) =>
      [[], ...(heir ? [[allowPromotionStep(model, heir.name)]] : [])].map((last) => [
        ...first,
        ...failover,
        ...last,
      ]),
    );
  });
}

/** Returns the replica-priority changes that make the sentinels promote `next`. */
function prioritySteps({ config, replicas, dead }: DeploymentLayout, next: PlacedServer): readonly FixStep[] {
  const ranked = (server: PlacedServer) => ({
    name: server.name,
    priority: Number(directiveOf(server, config, 'replica-priority') ?? DEFAULT_PRIORITY),
  });
  const rivals = (replicas.get(next.master ?? '') ?? []).filter(
    (one) => one !== next && !dead.includes(one.name),
  );
  return preferSteps(ranked(next), rivals.map(ranked));
}

function missingInGroup(
  model: Model,
  layout: DeploymentLayout,
  { around }: FailureDomains,
): readonly FixShortage[] {
  const { config, voters, dead } = layout;
  const servers = usableIn(layout);
  const [master] = servers;
  if (!master) return [];
  const isOutside = (domain: FailureDomain, name: string): boolean => !around.get(name)?.includes(domain);
  const needed = 1 + Math.max(...servers.map((server) => minReplicasOf(server, config)));
  const lacks = [...new Set(servers.flatMap(({ name }) => around.get(name)?.at(-1) ?? []))]
    .map((top) => {
      const others = servers.filter(({ name }) => isOutside(top, name));
      const lacksHeir = !others.some((one) => one === master || canTakeOver(one, config));
      return { top, count: Math.max(Number(lacksHeir), needed - others.length) };
    })
    .filter(({ count }) => count > 0);
  const count = Math.max(0, ...lacks.map((lack) => lack.count));
  const outside = hostsAndZonesIn(
    model,
    lacks.map(({ top }) => top),
  );
  const replicas: readonly FixShortage[] =
    count > 0 ? [{ type: 'replica', count, masters: [master.name], outside }] : [];
  const home = around.get(master.name)?.slice(-1) ?? [];
  const left = [...voters].filter(
    (name) => !dead.includes(name) && home.every((top) => isOutside(top, name)),
  );
  // Each new sentinel votes, and also counts among all: left + n > (all + n) / 2.
  const forMajority = voters.size === 0 ? MIN_SENTINELS : voters.size - 2 * left.length + 1;
  const forQuorum = voters.size === 0 ? 0 : Math.max(config.quorum, ...layout.quorums.values()) - left.length;
  // No plan lowers a quorum to 1.
  const more = Math.max(forMajority, forQuorum, voters.size === 1 && layout.need > 1 ? MIN_SENTINELS - 1 : 0);
  return more > 0
    ? [...replicas, { type: 'sentinel', count: more, outside: hostsAndZonesIn(model, home) }]
    : replicas;
}

/**
 * Whether SENTINEL RESET is safe. A reset sentinel learns the replicas from the master again, so it forgets
 * any that the master does not list now. And one or two sentinels that cannot see most others may be cut off
 * themselves, and would then form their own majority.
 */
export function canResetSentinels(
  { topology, dead, unsynced, abstaining }: Model,
  { voters }: DeploymentLayout,
): boolean {
  const running = [...voters].filter((name) => !dead.includes(name)).length;
  return (
    topology.servers.every(({ name, state }) => state === 'ok' && !dead.includes(name)) &&
    unsynced.length + abstaining.length === 0 &&
    running >= Math.min(majorityOf(voters.size), MIN_SENTINELS)
  );
}

/**
 * Returns the replicas and sentinels that the deployment lacks. If enough sentinels run, it first proposes a
 * reset to forget the dead ones, which still count towards the majority.
 */
export function missingOutsideCluster(
  model: Model,
  layout: DeploymentLayout,
  domains: FailureDomains,
): readonly FixShortage[] {
  const missing = missingInGroup(model, layout, domains);
  const names = layout.dead.filter((name) => layout.voters.has(name));
  const voters = new Set([...layout.voters].filter((name) => !names.includes(name)));
  const isWorthIt =
    names.length > 0 && voters.size >= MIN_SENTINELS && missing.some(({ type }) => type === 'sentinel');
  if (!isWorthIt || !canResetSentinels(model, layout)) return missing;
  const watched = model.topology.watched?.name ?? '<name>';
  // The user may forget them or bring them back, and what is added must be enough either way.
  const revived = { ...layout, dead: layout.dead.filter((name) => !names.includes(name)) };
  const [worst = []] = [
    missingInGroup(model, { ...layout, voters }, domains),
    missingInGroup(model, revived, failureDomains(revived)),
  ].toSorted((a, b) => countNewServers(b) - countNewServers(a));
  return [{ type: 'reset', names, watched }, ...worst];
}
