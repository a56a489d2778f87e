// Ranks the offers that make sense now: first what restores service, then other repairs, then the steps of a server that
// joins or leaves, then the kill of another master. Pure.
// Boundary: a scenario's guide only chooses among the offers that the state calls for. nextActions.ts decides where they show.
import { isSentinelName, WORKLOAD } from '../../engine/names.ts';
import { hasConnectionPool, isAllServed, isUp } from '../../story/state/run.ts';
import type { NodeView, ServerView } from '../../story/state/run.ts';
import { hasSlots } from '../../story/state/servers.ts';
import { isBystander } from '../risks/disputes.ts';
import { followMasterOffers, lessTrafficOffers } from '../available/applicationOffers.ts';
import { deploymentOffers, growthStateOf, nextGrowthOffers, scaleInOffers } from '../available/growth.ts';
import { guideOf, healsItself, isWatched } from '../../story/state/guide.ts';
import type { Suggestion } from '../../story/state/guide.ts';
import { loadRemedyOffers, moreLoadOffers } from '../available/loadOffers.ts';
import { networkRepairOffers } from '../available/networkRepairs.ts';
import {
  actingMaster,
  isMaster,
  isUpAndReachable,
  isReplica,
  acceptsCommands,
  replicasOf,
  serverNamed,
  serversWithKeysFirst,
  createOffer as makeOffer,
  repointsSentinels,
} from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { lifecycleOffers, zoneOffers } from '../available/offers.ts';
import {
  allRepairOffers,
  outageRepairOffers,
  restartAllOffers,
  reviveOffers,
  staleImportOffers,
} from '../available/repairs.ts';
import { precautionOffers, urgentRescueOffers } from '../available/rescues.ts';
import { isOfferItselfSafe, isOfferSafe } from '../warnings/safety.ts';
import { isScaling, removesSettledServer, nextScalingSteps } from '../available/scaling.ts';
import { preemptsFailover } from '../available/sentinelRepairs.ts';
import { abortFailoverOffers, awaitsFailoverTarget } from '../available/serverRepairs.ts';
import { areReplicasStale, repointOffers } from '../available/slotlessOffers.ts';
import { spareOffers } from './spare.ts';

const MAX_SUGGESTIONS = 2;
/**
 * The most repair offers that are checked for safety and ranked. A thousand nodes may need far more repairs.
 */
const MAX_EXAMINED_REPAIRS = 16;

/** Returns a test for offers that have the same kind and target as this step. */
export const matchesStep =
  ({ kind, who }: Suggestion) =>
  (offer: Suggestion): boolean =>
    offer.kind === kind && offer.who === who;

/** Puts the offers that match the guide's steps in front. They occur twice until `topDistinct` drops the repeats. */
const guideStepsFirst = (steps: readonly Suggestion[], offers: readonly Offer[]): readonly Offer[] => [
  ...steps.flatMap((step) => offers.filter(matchesStep(step))),
  ...offers,
];

/** Whether this node is a working master with a replica that can take over. */
const isReplaceable = (node: NodeView, context: OfferContext): boolean =>
  isMaster(node) &&
  hasSlots(node) &&
  isUpAndReachable(node, context) &&
  replicasOf(node, context).some(
    (replica) => isUpAndReachable(replica, context) && replica.linkUp && !replica.copyLoop,
  );

/**
 * Whether this server puts writes at risk, so that no further fault should be suggested. That holds for a
 * second master, a replica that cannot sync with its master, and a replica that takes writes or has the last
 * copy of some.
 */
const isUnsettled = (node: ServerView): boolean =>
  isUp(node) &&
  (node.claims !== null ||
    node.relations.wrongPassword ||
    node.copyLoop?.cause === 'format' ||
    (isReplica(node) && (node.relations.hasLastCopy || node.isEndpoint === true)));

/**
 * Returns the offer for the guide's first step, if that step kills a master and every offer in `openRepairs`
 * is a later step of the guide. Otherwise the list is empty.
 */
function guidedKill(
  [first, ...later]: readonly Suggestion[],
  openRepairs: readonly Offer[],
  context: OfferContext,
): readonly Offer[] {
  const targets = context.nodes.filter(({ name, zone }) => name === first?.who || zone === first?.who);
  if (
    first?.kind !== 'kill' ||
    !targets.some(hasSlots) ||
    !openRepairs.every((offer) => later.some(matchesStep(offer)))
  )
    return [];
  return [...targets.flatMap(lifecycleOffers), ...zoneOffers(context)].filter(matchesStep(first));
}

/**
 * Returns the kill that follows in a guide once a master's replies are lost, and the offer to heal that cut
 * instead. Returns null at any other time.
 */
function killAfterLostReplies(steps: readonly Suggestion[], context: OfferContext): readonly Offer[] | null {
  const [first, next] = steps;
  const master = first?.kind === 'loseReplies' ? serverNamed(context, first.who) : undefined;
  if (!master || !next || !hasSlots(master) || !context.isApart(master.name, WORKLOAD)) return null;
  const kill = lifecycleOffers(master).filter(matchesStep(next));
  return kill.length > 0 ? [...kill, ...networkRepairOffers(context)] : null;
}

/**
 * Returns a guide's restart of the old master, which does not help a client with a fixed address, and then the
 * offer that does. Returns null at any other time.
 */
function restartBeforeFollowing(
  steps: readonly Suggestion[],
  context: OfferContext,
): readonly Offer[] | null {
  const follow = steps.some(({ kind }) => kind === 'followMaster') ? followMasterOffers(context) : [];
  if (follow.length === 0) return null;
  const restarts = context.servers.flatMap(reviveOffers).filter((offer) => steps.some(matchesStep(offer)));
  return [...restarts, ...follow];
}

/**
 * Returns `repairs` without the offers to restart or thaw a sentinel, where that would not help. If the
 * sentinels wait to retry a failover that can be forced, another sentinel may only fail too and prolong the
 * wait. If all replicas are too stale, no sentinel can promote one.
 */
function withoutIdleSentinels(repairs: readonly Offer[], context: OfferContext): readonly Offer[] {
  const delay = actingMaster(context)?.sentinelOutlook?.delay;
  const waitsForRetry =
    delay?.why === 'retry' && delay.isLong && repairs.some(({ kind }) => kind === 'replace');
  if (!waitsForRetry && !areReplicasStale(context)) return repairs;
  const idle = context.sentinels
    .filter(({ process }) => waitsForRetry || process === 'dead')
    .flatMap(reviveOffers);
  return repairs.filter((offer) => !idle.some(matchesStep(offer)));
}

/**
 * Returns `repairs` without the offers to restart a replica, if one of the repairs points the clients at a
 * new master. The offer stays for a replica that has the last copy of some writes.
 */
function withoutIdleReplicas(repairs: readonly Offer[], { servers }: OfferContext): readonly Offer[] {
  if (!repairs.some(({ kind }) => kind === 'repoint')) return repairs;
  const idle = servers
    .filter(
      ({ process, relations }) =>
        process === 'dead' && relations.startsAsReplicaOf !== null && !relations.hasLastCopy,
    )
    .flatMap(reviveOffers);
  return repairs.filter((offer) => !idle.some(matchesStep(offer)));
}

/**
 * Returns `repairs` without the offers to heal cuts, while sentinels are failing over and a replica has
 * accepted writes directly from clients. Once reconnected, the old master would bring its replicas to a
 * higher offset than the promoted replica has. They would then need a full resync, which discards the writes
 * that they accepted directly.
 */
function withoutEarlyHealing(repairs: readonly Offer[], context: OfferContext): readonly Offer[] {
  const step = actingMaster(context)?.sentinelOutlook?.step;
  const isFailingOver = step === 'election' || step === 'selection' || step === 'promotion';
  if (!isFailingOver || context.servers.every(({ unmeasured }) => unmeasured !== 'ownWrites')) return repairs;
  return repairs.filter(({ kind }) => kind !== 'heal' && kind !== 'healLink' && kind !== 'healAll');
}

/**
 * Whether the named node is a replaced cluster master that would restart as the replica of a dead master. It
 * has never synced with the dead master, so it could not take over.
 */
function cannotReplaceDeadMaster(name: string, context: OfferContext): boolean {
  const node = serverNamed(context, name);
  if (context.deployment !== 'cluster' || !node?.relations.replaced || node.relations.hasLastCopy)
    return false;
  return context.servers.some((one) => hasSlots(one) && one.process === 'dead' && one !== node);
}

/** Whether the offer does nothing for the present outage, such as the restart of a replica whose master works. */
function isUnrelatedToOutage({ kind, who }: Offer, context: OfferContext): boolean {
  const { blockers, cuts } = context;
  if (blockers.length === 0 || blockers.some(({ cause }) => cause === 'noReplicas')) return false;
  if (isSentinelName(who) && !context.servers.some(isUp)) return true; // it would have no server to promote
  if (kind === 'restart' && cannotReplaceDeadMaster(who, context)) return true;
  if (kind === 'restart' || kind === 'thaw') return isBystander(who, context);
  const hasOnlyBystanders = (side: readonly string[]): boolean =>
    side.every((name) => isBystander(name, context));
  return (
    (kind === 'healLink' || kind === 'healAll') &&
    cuts.every(({ from, to }) => hasOnlyBystanders(from) || hasOnlyBystanders(to))
  );
}

/**
 * Returns the offers that end a FAILOVER which waits for its target replica: abort it, or bring the target
 * back. Returns null if no FAILOVER is waiting.
 */
function stuckFailoverOffers(context: OfferContext): readonly Offer[] | null {
  const master = actingMaster(context);
  if (
    !master ||
    !awaitsFailoverTarget(master) ||
    !acceptsCommands(master) ||
    context.deployment === 'sentinel'
  )
    return null;
  const target = serverNamed(context, master.master);
  if (!target) return abortFailoverOffers(master, context);
  const healing = context.isApart(master.name, target.name) ? networkRepairOffers(context) : [];
  const repair = [...reviveOffers(target), ...healing].slice(0, 1);
  // After an abort, a target that has taken over would be a second master.
  return isUp(target) && isMaster(target)
    ? [...repair, ...repointOffers(target)]
    : [...abortFailoverOffers(master, context), ...repair];
}

/**
 * Whether the workload has a connection pool, as in the scenarios about load, and every server has slots or a
 * link to its master. No scaling steps are suggested then.
 */
const isLoadWorldComplete = ({ config, servers }: OfferContext): boolean =>
  hasConnectionPool(config) && servers.every((node) => hasSlots(node) || node.linkUp);

/**
 * Returns the remedies for overload or full memory, or none if requests fail for another cause. In a healthy
 * world with a connection pool, it suggests more traffic or data.
 */
function loadSuggestions(context: OfferContext, isScriptAhead: boolean): readonly Offer[] {
  const { blockers, servers, config } = context;
  if (blockers.some(({ cause }) => cause !== 'overloaded' && cause !== 'outOfMemory')) return [];
  const isCalm = hasConnectionPool(config) && !isScriptAhead && isAllServed(context);
  const isJoining =
    isScaling(context) ||
    servers.filter(isUp).some(({ spare, knows }) => spare || (knows === 1 && servers.length > 1));
  // Giving keys away cannot help a server that would be full without any.
  const mayHelp = ({ kind, who }: Offer): boolean =>
    kind !== 'scaleOut' || !servers.some(({ name, isFullWhenEmpty }) => name === who && isFullWhenEmpty);
  return [
    ...loadRemedyOffers(context).filter(mayHelp),
    ...(isCalm && !isJoining ? moreLoadOffers(context) : []),
  ];
}

/**
 * Returns the repairs that an unfinished `make-cluster` waits for, then the offer to continue it. Returns
 * null if no `make-cluster` is unfinished.
 */
function makeClusterSuggestions(context: OfferContext): readonly Offer[] | null {
  const step = growthStateOf(context)?.step;
  if (!step) return null;
  const absent = context.nodes.filter(({ process }) => step !== 'stopping' || process === 'frozen');
  return topDistinct([
    ...absent.flatMap(reviveOffers),
    ...networkRepairOffers(context),
    ...deploymentOffers(context),
  ]);
}

/**
 * Returns the suggestions of a scenario in which one server grows into a cluster: first a kill or an overload
 * that shows the limit of the present deployment, then the step to the next one.
 */
function growthSuggestions(context: OfferContext): readonly Offer[] {
  const master = actingMaster(context);
  const loadOffers = loadSuggestions(context, false);
  const remedy = nextGrowthOffers(context);
  if (!master || context.blockers.length > 0 || isScaling(context)) return loadOffers;
  const kill = lifecycleOffers(master).filter(({ kind }) => kind === 'kill');
  if (loadRemedyOffers(context).length > 0)
    return topDistinct([
      ...deploymentOffers(context).slice(-1),
      ...loadOffers.filter(({ kind }) => kind !== 'split'),
    ]);
  if (context.deployment === 'cluster')
    return [
      ...(isReplaceable(master, context) ? kill : []),
      ...loadOffers,
      ...scaleInOffers(context).slice(0, 1),
    ];
  if (remedy.length === 0) return [];
  const rate = Math.round(1_500_000 / master.commandTime); // 150 % of what the master can answer
  const overload =
    loadOffers.length > 0 ? [makeOffer('moreTraffic', { amount: rate }, { type: 'workload', rate })] : [];
  const problem = !master.growth?.hasHadFailure ? kill : context.deployment === 'sentinel' ? overload : [];
  return [...problem, ...remedy];
}

/**
 * Returns the offers to suggest now, best first. `preset` is the name of the run's scenario.
 * With `isScriptAhead`, the scenario still has actions of its own to come, so no fault is suggested.
 */
export function rankOffers(
  context: OfferContext,
  preset: string | null,
  isScriptAhead = false,
): readonly Offer[] {
  if (isScriptAhead && healsItself(preset)) return [];
  const guide = guideOf(preset);
  const steps = guide?.steps ?? [];
  const exclusive =
    makeClusterSuggestions(context) ??
    killAfterLostReplies(steps, context) ??
    restartBeforeFollowing(steps, context) ??
    (guide?.awaitsReplicaMigration ? spareOffers(context, steps) : stuckFailoverOffers(context));
  if (exclusive) return exclusive;
  // After any other action, it would be too late for the rescue.
  const urgent = urgentRescueOffers(context);
  if (urgent.length > 0) return urgent;
  const openRepairs = guideStepsFirst(steps, allRepairOffers(context));
  const lessTraffic = isAllServed(context) ? lessTrafficOffers(context) : [];
  if (lessTraffic.length > 0)
    return topDistinct([...lessTraffic, ...rankRepairsAndChanges(context, openRepairs, steps, false)]);
  const loadOffers =
    openRepairs.length > 0
      ? []
      : (guide?.suggestsGrowth ? growthSuggestions : loadSuggestions)(context, isScriptAhead);
  if (loadOffers.length > 0) return loadOffers;
  const allowsFault = !isScriptAhead && !isWatched(preset) && !hasConnectionPool(context.config);
  return rankRepairsAndChanges(context, openRepairs, steps, allowsFault);
}

/**
 * Returns the best offers: repairs, the safest first, then the steps that add or remove a server and, with
 * `allowsFault`, the kill of a master.
 */
function rankRepairsAndChanges(
  context: OfferContext,
  openRepairs: readonly Offer[],
  steps: readonly Suggestion[],
  allowsFault: boolean,
): readonly Offer[] {
  const isServed = isAllServed(context);
  const repairs = withoutIdleSentinels(
    isServed
      ? openRepairs
      : withoutIdleReplicas(
          [...guideStepsFirst(steps, outageRepairOffers(context)), ...openRepairs],
          context,
        ),
    context,
  ).slice(0, MAX_EXAMINED_REPAIRS);
  const isRisky = repairs.some((offer) => !isOfferItselfSafe(offer, context));
  const safeguards = isRisky ? precautionOffers(context) : [];
  const candidates = [...withoutEarlyHealing(repairs, context), ...safeguards].filter(
    (offer) => !preemptsFailover(offer, context),
  );
  const relevant = candidates.filter((offer) => !isUnrelatedToOutage(offer, context));
  const harmless = relevant.filter((offer) => isOfferItselfSafe(offer, context));
  const mayKill =
    allowsFault && isServed && !isRisky && !context.servers.some(isUnsettled) && !isScaling(context);
  const victim = mayKill
    ? serversWithKeysFirst(context).find((node) => isReplaceable(node, context))
    : undefined;
  // A new member helps nothing while writes are at stake.
  const scaling =
    isServed && !isLoadWorldComplete(context) && repairs.every((offer) => isOfferSafe(offer, context))
      ? nextScalingSteps(context)
      : [];
  const forwardScaling = scaling.filter((offer) => !removesSettledServer(offer, context));
  const ranked = [
    ...restartAllOffers(context),
    ...(repairs.length === 0 && forwardScaling.length > 0 ? scaling : []),
    ...(mayKill ? guidedKill(steps, openRepairs, context) : []),
    // No other repair ends this outage, however safe it is.
    ...(context.blockers.every(({ cause }) => cause === 'clusterDown') ? staleImportOffers(context) : []),
    ...harmless.filter((offer) => isOfferSafe(offer, context)),
    ...harmless,
    // Every other repair may lose writes, so a precaution comes first. Service must return even if none helps.
    ...safeguards,
    // The old master's return would replace the replicas' data with what its disk has.
    ...candidates.filter((offer) => offer.kind === 'promote' && repointsSentinels(offer)),
    ...relevant,
    ...candidates,
    ...forwardScaling,
    ...(victim ? lifecycleOffers(victim).filter(({ kind }) => kind === 'kill') : []),
    ...scaling,
  ];
  return topDistinct(ranked);
}

/** Returns the first `MAX_SUGGESTIONS` offers that differ from each other. */
function topDistinct(ranked: readonly Offer[]): readonly Offer[] {
  const chosen: Offer[] = [];
  // A second replica to promote, or the same link from its other end, counts as the same suggestion.
  const isDuplicate = (a: Offer, b: Offer): boolean =>
    a.kind === b.kind && (a.who === b.who || a.kind !== 'restart');
  for (const offer of ranked)
    if (chosen.length < MAX_SUGGESTIONS && !chosen.some((other) => isDuplicate(other, offer)))
      chosen.push(offer);
  return chosen;
}
