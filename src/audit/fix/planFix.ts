// Plans a fix: a short list of commands after which no single server, host or zone stops a deployment. If
// there is none, it says which servers are missing.
// Boundary: cluster.ts and sentinelPlans.ts propose plans. The rules of judgeLoss.ts decide what each achieves.
import { activeMigrationsIn } from '../read/parsers/slotMigration.ts';
import { verdictOf } from '../verdict/audit.ts';
import { emptySuccessorsIn } from '../verdict/emptySuccessors.ts';
import { judgeLoss, isFatalRuling } from '../verdict/judgeLoss.ts';
import { directiveOf, deploymentLayoutOf, minReplicasOf } from '../verdict/layout.ts';
import type { DeploymentLayout } from '../verdict/layout.ts';
import { singleLossesOf } from '../verdict/losses.ts';
import { addressFor } from '../verdict/members.ts';
import type { Model } from '../verdict/model.ts';
import { clusterPlans } from './cluster.ts';
import { missingInCluster } from './clusterShortages.ts';
import { countNewServers } from './countNewServers.ts';
import { applySteps } from './applySteps.ts';
import { failingResyncs, olderPromotedReplicas } from './resyncs.ts';
import { failureDomains, fatalDomains } from './domains.ts';
import type { FailureDomains, FailureDomain } from './domains.ts';
import type { Fix, FixStep, FixShortage } from './fix.ts';
import { sentinelPlans, missingOutsideCluster } from './sentinelPlans.ts';
import { unusableServersIn } from './draft.ts';
import { sentinelSpread } from './spreadSentinels.ts';

interface Plan {
  readonly steps: readonly FixStep[];
  readonly after: Model;
  readonly fatal: ReadonlySet<FailureDomain>;
}

/**
 * The limit on extra searches that each try to save one more fatal host, zone or server. Divided by the
 * number of servers, it gives how many are made, so a small cluster tries each and a large one only a few.
 */
const SEARCH_BUDGET = 2000;

export function planFix(model: Model): Fix {
  const layout = deploymentLayoutOf(model);
  const nothing = { steps: [], pausesMigration: false, after: model, fatal: [], missing: [] };
  const { type } = verdictOf(model, judgeLoss(layout), []);
  if (model.topology.managed) return { ...nothing, outcome: 'managed' };
  if (type !== 'survives' && type !== 'fatal') return { ...nothing, outcome: 'down' };
  // A replica that would refuse writes as a master is already well placed, and only needs repair.
  if (model.refusing.some(({ name }) => 'heirs' in judgeLoss(layout, [layout.masterOf.get(name) ?? name])))
    return { ...nothing, outcome: 'down' };
  // More sentinels would not find each other either.
  if (model.topology.sentinels.some(({ abstains }) => abstains === 'alone'))
    return { ...nothing, outcome: 'down' };
  // A failover forgets the open slots of the old master, and the keys that have moved are then not found. It also ends a migration.
  const isOpen = model.topology.servers.some(
    ({ migrating, importing }) => migrating.length + importing.length > 0,
  );
  if (isOpen || activeMigrationsIn(model.topology).length > 0)
    return { ...nothing, outcome: 'openSlot', fatal: fatalLosses(layout) };
  const domains = failureDomains(model);
  const today = { steps: [], after: model, fatal: fatalDomains(model, domains) };
  if (today.fatal.size === 0) return { ...nothing, outcome: 'needless' };
  // Any plan would start the stopped server that may have the last copy.
  if (emptySuccessorsIn(model, layout).length > 0) return { ...nothing, outcome: 'down' };
  const wanted = bestPlan(today, layout, domains, () => true);
  const failing = obstaclesTo(model, wanted.steps);
  const isSafe = (steps: readonly FixStep[]): boolean => obstaclesTo(model, steps).length === 0;
  const { steps, after, fatal } = failing.length > 0 ? bestPlan(today, layout, domains, isSafe) : wanted;
  if (fatal.size > wanted.fatal.size)
    return { ...nothing, outcome: 'blocked', fatal: fatalLosses(layout), missing: failing };
  const addressed = steps.map((step) => ({ ...step, ...addressFor(model.topology, step.on) }));
  const done = { ...nothing, steps: addressed, after, pausesMigration: mayMigrate(model, steps) };
  const left = deploymentLayoutOf(after);
  if (fatal.size === 0) return { ...done, outcome: 'complete', missing: sentinelSpread(left, domains, []) };
  const missing = missingIn(after, left, domains);
  return {
    ...done,
    outcome: steps.length > 0 ? 'partial' : 'impossible',
    fatal: fatalLosses(left),
    missing: [...missing, ...sentinelSpread(left, domains, missing)],
  };
}

/**
 * Returns what makes these steps unsafe: syncs that would fail, and failovers that would undo an upgrade or
 * lower min-replicas-to-write.
 */
function obstaclesTo(model: Model, steps: readonly FixStep[]): readonly FixShortage[] {
  const needs = new Map(model.config.servers.map((one) => [one.name, minReplicasOf(one, model.config)]));
  const weakening = steps.flatMap((step): readonly FixShortage[] => {
    if (step.type !== 'failover' && step.type !== 'sentinelFailover') return [];
    const heir = step.type === 'failover' ? step.on : step.to;
    const from = needs.get(step.master) ?? 0;
    const to = needs.get(heir) ?? 0;
    return to < from ? [{ type: 'minReplicas', heir, master: step.master, from, to }] : [];
  });
  return [...failingResyncs(model, steps), ...olderPromotedReplicas(model, steps), ...weakening];
}

const fatalLosses = (layout: DeploymentLayout): Fix['fatal'] =>
  singleLossesOf(layout).filter(({ ruling }) => isFatalRuling(ruling));

/**
 * Returns the allowed plan that leaves the fewest fatal domains, then needs the fewest new servers, and then
 * has the fewest steps. A plan counts only if it survives every loss that the deployment survives today.
 */
function bestPlan(
  today: Plan,
  layout: DeploymentLayout,
  domains: FailureDomains,
  isAllowed: (steps: readonly FixStep[]) => boolean,
): Plan {
  const model = today.after;
  let best = today;
  const consider = (steps: readonly FixStep[]): ReadonlySet<FailureDomain> => {
    const after = applySteps(model, steps);
    const fatal = steps.length > 0 ? fatalDomains(after, domains) : today.fatal;
    const isBetter =
      (fatal.size - best.fatal.size ||
        (fatal.size > 0 && newServersFor(after, domains) - newServersFor(best.after, domains)) ||
        steps.length - best.steps.length) < 0;
    if (isBetter && isAllowed(steps) && [...fatal].every((domain) => today.fatal.has(domain)))
      best = { steps, after, fatal };
    return fatal;
  };
  if (model.config.deployment !== 'cluster') {
    sentinelPlans(model, layout, domains).forEach(consider);
    return best;
  }
  const tried = new Set<string>();
  const giveUp = (lost: readonly FailureDomain[]): readonly FailureDomain[] => {
    const key = lost.map(({ index }) => index).join();
    if (best.fatal.size === 0 || tried.has(key)) return lost;
    tried.add(key);
    const guarded = new Set(domains.all);
    for (const domain of lost) guarded.delete(domain);
    const [left = today.fatal] = clusterPlans(model, layout, domains, guarded).map(consider);
    return [...left].filter((domain) => today.fatal.has(domain));
  };
  // Search again without the domains that cannot be saved, so that no step is spent on them.
  giveUp(giveUp([]));
  giveUp([...today.fatal].filter(({ of }) => of === 'zone'));
  giveUp([...today.fatal].filter(({ of }) => of !== 'server'));
  for (const saved of [...best.fatal].slice(0, SEARCH_BUDGET / model.config.servers.length))
    giveUp([...best.fatal].filter((domain) => domain !== saved));
  giveUp([...best.fatal]);
  return best;
}

/**
 * Whether replica migration (S24) could interfere with these steps. A node that has heard of one move, but
 * not yet of the next, may see a master without replicas.
 */
const mayMigrate = ({ config }: Model, steps: readonly FixStep[]): boolean =>
  steps.some(({ type }) => type === 'replicate') &&
  config.servers.some((server) => directiveOf(server, config, 'cluster-allow-replica-migration') !== 'no');

const shortagesOf = (model: Model, layout: DeploymentLayout, domains: FailureDomains) =>
  (model.config.deployment === 'cluster' ? missingInCluster : missingOutsideCluster)(model, layout, domains);

const newServersFor = (model: Model, domains: FailureDomains): number =>
  countNewServers(shortagesOf(model, deploymentLayoutOf(model), domains));

function missingIn(model: Model, layout: DeploymentLayout, domains: FailureDomains): readonly FixShortage[] {
  const missing = shortagesOf(model, layout, domains);
  const lacksSentinels = missing.some(({ type }) => type === 'sentinel');
  const lacksServers = missing.some(({ type }) => type !== 'sentinel');
  const masterless = lacksServers ? model.masterless : [];
  const unattached = [false, true].flatMap((areDown): readonly FixShortage[] => {
    const some = masterless.filter((name) => model.dead.includes(name) === areDown);
    return some.length > 0 ? [{ type: 'masterless', names: some, areDown }] : [];
  });
  const names = [...unusableServersIn(layout)]
    .filter((name) => !masterless.includes(name))
    .filter((name) => (layout.voters.has(name) ? lacksSentinels : lacksServers));
  // While some sentinels do not vote, new ones would not vote either, for the same reason.
  const more = missing.filter(({ type }) => type !== 'sentinel' || model.abstaining.length === 0);
  return [...unattached, ...(names.length > 0 ? [{ type: 'repair', names } as const] : []), ...more];
}
