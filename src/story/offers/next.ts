// The page's next suggestions, as offers: what brings service back, then other repairs, then the steps of a server that comes
// or goes, then the kill of one more master.
// Boundary: pure. A world's guide only chooses among the offers that the state asks for.
import { isSentinelName } from '../../engine/names';
import { hasPool, isAllServed, isUp } from '../state/run';
import type { NodeView, ServerView } from '../state/run';
import { hasSlots } from '../state/servers';
import { isBystander } from './disputes';
import { deploymentOffers, growthIn, nextGrowth, scaleInOffers } from './growth';
import { guideOf, healsItself, isWatched } from '../state/guide';
import type { Suggestion } from '../state/guide';
import { remedies, growthOffers } from './loadOffers';
import { networkRepairs } from './networkRepairs';
import {
  actingMaster,
  isMaster,
  isReached,
  isReplica,
  obeys,
  replicasOf,
  serverNamed,
  usedFirst,
  offer as makeOffer,
} from './offer';
import type { Offer, OfferContext } from './offer';
import { lifeOffers, zoneOffers } from './offers';
import { allRepairs, curesIn, restartAllOffers, reviveOffers, staleImports } from './repairs';
import { precautions, urgentRescues } from './rescues';
import { isHarmless, isSafe } from './safety';
import { isScaling, isUndoing, nextSteps } from './scaling';
import { abortFailoverOffers, awaitsHeir } from './serverRepairs';
import { areReplicasStale, repointOffers } from './slotlessOffers';
import { spareOffers } from './spare';

const most = 2;
/** With a thousand nodes, only so many repairs are examined. */
const mostExamined = 16;

export const fits =
  ({ kind, who }: Suggestion) =>
  (offer: Suggestion): boolean =>
    offer.kind === kind && offer.who === who;

/** A replica can take over from it. */
const isReplaceable = (node: NodeView, context: OfferContext): boolean =>
  isMaster(node) &&
  hasSlots(node) &&
  isReached(node, context) &&
  replicasOf(node, context).some(
    (replica) => isReached(replica, context) && replica.linkUp && !replica.copyLoop,
  );

/** A second master, or a replica that is locked out, takes the writes or is about to lose some. It is no time for another fault. */
const isUnsettled = (node: ServerView): boolean =>
  isUp(node) &&
  (node.claims !== null ||
    node.relations.wrongPassword ||
    node.copyLoop?.cause === 'format' ||
    (isReplica(node) && (node.relations.hasLastCopy || node.isEndpoint === true)));

/** The guide's kill is its next step while it would hit a master, and nothing is broken that the guide does not expect. */
function guidedKill(
  [first, ...later]: readonly Suggestion[],
  broken: readonly Offer[],
  context: OfferContext,
): readonly Offer[] {
  const hit = context.nodes.filter(({ name, zone }) => name === first?.who || zone === first?.who);
  if (first?.kind !== 'kill' || !hit.some(hasSlots) || !broken.every((offer) => later.some(fits(offer))))
    return [];
  return [...hit.flatMap(lifeOffers), ...zoneOffers(context)].filter(fits(first));
}

/**
 * The sentinels sit out a failed attempt, and can be told not to: one more of them may only fail too, and prolong the wait.
 * Nor does it help if the replicas are too far behind for all of them.
 */
function withoutIdleSentinels(repairs: readonly Offer[], context: OfferContext): readonly Offer[] {
  const delay = actingMaster(context)?.sentinelOutlook?.delay;
  const sitsOut = delay?.why === 'retry' && delay.isLong && repairs.some(({ kind }) => kind === 'replace');
  if (!sitsOut && !areReplicasStale(context)) return repairs;
  const idle = context.sentinels.filter(({ process }) => sitsOut || process === 'dead').flatMap(reviveOffers);
  return repairs.filter((offer) => !idle.some(fits(offer)));
}

/** Clients wait to be told of a new master. A replica that returns without writes of its own neither serves them nor saves anything. */
function withoutIdleReplicas(repairs: readonly Offer[], { servers }: OfferContext): readonly Offer[] {
  if (!repairs.some(({ kind }) => kind === 'repoint')) return repairs;
  const idle = servers
    .filter(
      ({ process, relations }) =>
        process === 'dead' && relations.startsAsReplicaOf !== null && !relations.hasLastCopy,
    )
    .flatMap(reviveOffers);
  return repairs.filter((offer) => !idle.some(fits(offer)));
}

/** A master that returns during a failover moves its replicas past the heir. They need a full copy, which ends their own writes. */
function withoutEarlyHealing(repairs: readonly Offer[], context: OfferContext): readonly Offer[] {
  const step = actingMaster(context)?.sentinelOutlook?.step;
  const isFailingOver = step === 'election' || step === 'selection' || step === 'promotion';
  if (!isFailingOver || context.servers.every(({ unmeasured }) => unmeasured !== 'ownWrites')) return repairs;
  return repairs.filter(({ kind }) => kind !== 'heal' && kind !== 'healLink' && kind !== 'healAll');
}

/** A replaced master returns as a replica that has never synced with the dead master, so it cannot take over. */
function cannotReplaceDeadMaster(name: string, context: OfferContext): boolean {
  const node = serverNamed(context, name);
  if (context.deployment !== 'cluster' || !node?.relations.replaced || node.relations.hasLastCopy)
    return false;
  return context.servers.some((one) => hasSlots(one) && one.process === 'dead' && one !== node);
}

/** The offer only brings back a replica of a working master, and clients wait for something else. */
function isBesideOutage({ kind, who }: Offer, context: OfferContext): boolean {
  const { blockers, cuts } = context;
  if (blockers.length === 0 || blockers.some(({ cause }) => cause === 'noReplicas')) return false;
  if (isSentinelName(who) && !context.servers.some(isUp)) return true; // it would have nobody to promote
  if (kind === 'restart' && cannotReplaceDeadMaster(who, context)) return true;
  if (kind === 'restart' || kind === 'thaw') return isBystander(who, context);
  const isAside = (side: readonly string[]): boolean => side.every((name) => isBystander(name, context));
  return (
    (kind === 'healLink' || kind === 'healAll') && cuts.every(({ from, to }) => isAside(from) || isAside(to))
  );
}

/** The master's FAILOVER waits for its target. Only an abort or the target's return ends that. Null if there is no such wait. */
function handoverEnds(context: OfferContext): readonly Offer[] | null {
  const master = actingMaster(context);
  if (!master || !awaitsHeir(master) || !obeys(master) || context.deployment === 'sentinel') return null;
  const heir = serverNamed(context, master.master);
  if (!heir) return abortFailoverOffers(master, context);
  const healing = context.isApart(master.name, heir.name) ? networkRepairs(context) : [];
  const repair = [...reviveOffers(heir), ...healing].slice(0, 1);
  // After an abort, a target that has taken over would be a second master.
  return isUp(heir) && isMaster(heir)
    ? [...repair, ...repointOffers(heir)]
    : [...abortFailoverOffers(master, context), ...repair];
}

/** With a pool, a server that has found its place needs no further steps. */
const isSettled = ({ config, servers }: OfferContext): boolean =>
  hasPool(config) && servers.every((node) => hasSlots(node) || node.linkUp);

/** Remedies, if load or memory is all that keeps clients from their data. In a calm world with a pool, more traffic or data. */
function loadSteps(context: OfferContext, isScripted: boolean): readonly Offer[] {
  const { blockers, servers, config } = context;
  if (blockers.some(({ cause }) => cause !== 'overloaded' && cause !== 'outOfMemory')) return [];
  const isCalm = hasPool(config) && !isScripted && isAllServed(context);
  const isJoining =
    isScaling(context) ||
    servers.filter(isUp).some(({ spare, knows }) => spare || (knows === 1 && servers.length > 1));
  return [...remedies(context), ...(isCalm && !isJoining ? growthOffers(context) : [])];
}

/** While `make-cluster` is unfinished: what it waits for, or its continuation. */
function conversionSteps(context: OfferContext): readonly Offer[] | null {
  const step = growthIn(context)?.step;
  if (!step) return null;
  const away = context.nodes.filter(({ process }) => step !== 'stopping' || process === 'frozen');
  return firstFew([...away.flatMap(reviveOffers), ...networkRepairs(context), ...deploymentOffers(context)]);
}

/** Suggests how a healthy world grows: first the problem of its present deployment, then the remedy. */
function growSteps(context: OfferContext): readonly Offer[] {
  const master = actingMaster(context);
  const ofLoad = loadSteps(context, false);
  const remedy = nextGrowth(context);
  if (!master || context.blockers.length > 0 || isScaling(context)) return ofLoad;
  const kill = lifeOffers(master).filter(({ kind }) => kind === 'kill');
  if (remedies(context).length > 0)
    return firstFew([
      ...deploymentOffers(context).slice(-1),
      ...ofLoad.filter(({ kind }) => kind !== 'split'),
    ]);
  if (context.deployment === 'cluster')
    return [
      ...(isReplaceable(master, context) ? kill : []),
      ...ofLoad,
      ...scaleInOffers(context).slice(0, 1),
    ];
  if (remedy.length === 0) return [];
  const rate = Math.round(1_500_000 / master.commandTime); // half as many more as it can answer
  const rush =
    ofLoad.length > 0 ? [makeOffer('moreTraffic', { amount: rate }, { type: 'workload', rate })] : [];
  const problem = !master.growth?.hasHadFailure ? kill : context.deployment === 'sentinel' ? rush : [];
  return [...problem, ...remedy];
}

/** `isScripted`: the scenario has actions of its own ahead, which a fault would spoil. */
export function nextOffers(
  context: OfferContext,
  preset: string | null,
  isScripted = false,
): readonly Offer[] {
  if (isScripted && healsItself(preset)) return [];
  const guide = guideOf(preset);
  const steps = guide?.steps ?? [];
  const ends =
    conversionSteps(context) ??
    (guide?.awaitsReplicaMigration ? spareOffers(context, steps) : handoverEnds(context));
  if (ends) return ends;
  // Any other act would let the moment for the rescue pass.
  const urgent = urgentRescues(context);
  if (urgent.length > 0) return urgent;
  const guided = (offers: readonly Offer[]) => [
    ...steps.flatMap((step) => offers.filter(fits(step))),
    ...offers,
  ];
  const broken = guided(allRepairs(context));
  const ofLoad =
    broken.length > 0 ? [] : (guide?.suggestsGrowth ? growSteps : loadSteps)(context, isScripted);
  if (ofLoad.length > 0) return ofLoad;
  const isServed = isAllServed(context);
  const repairs = withoutIdleSentinels(
    isServed ? broken : withoutIdleReplicas([...guided(curesIn(context)), ...broken], context),
    context,
  ).slice(0, mostExamined);
  const isRisky = repairs.some((offer) => !isHarmless(offer, context));
  const saving = isRisky ? precautions(context) : [];
  const all = [...withoutEarlyHealing(repairs, context), ...saving];
  const relevant = all.filter((offer) => !isBesideOutage(offer, context));
  const helpful = relevant.filter((offer) => isHarmless(offer, context));
  const mayKill =
    !isScripted &&
    !isWatched(preset) &&
    !hasPool(context.config) &&
    isServed &&
    !isRisky &&
    !context.servers.some(isUnsettled) &&
    !isScaling(context);
  const victim = mayKill ? usedFirst(context).find((node) => isReplaceable(node, context)) : undefined;
  // A new member helps nothing while writes are at stake.
  const scaling =
    isServed && !isSettled(context) && repairs.every((offer) => isSafe(offer, context))
      ? nextSteps(context)
      : [];
  const onward = scaling.filter((offer) => !isUndoing(offer, context));
  const wanted = [
    ...restartAllOffers(context),
    ...(repairs.length === 0 && onward.length > 0 ? scaling : []),
    ...(mayKill ? guidedKill(steps, broken, context) : []),
    // No other repair ends this outage, however safe it is.
    ...(context.blockers.every(({ cause }) => cause === 'clusterDown') ? staleImports(context) : []),
    ...helpful.filter((offer) => isSafe(offer, context)),
    ...helpful,
    // Of the others, a rescue comes first. If no act keeps all writes, service still has to come back.
    ...saving,
    // The old master's return would replace the replicas' data with what its disk has.
    ...all.filter(({ kind }) => kind === 'rewatch'),
    ...relevant,
    ...all,
    ...onward,
    ...(victim ? lifeOffers(victim).filter(({ kind }) => kind === 'kill') : []),
    ...scaling,
  ];
  return firstFew(wanted);
}

function firstFew(wanted: readonly Offer[]): readonly Offer[] {
  const chosen: Offer[] = [];
  // A second replica to promote, or the same link from its other end, is no other suggestion.
  const isLike = (a: Offer, b: Offer): boolean =>
    a.kind === b.kind && (a.who === b.who || a.kind !== 'restart');
  for (const offer of wanted)
    if (chosen.length < most && !chosen.some((other) => isLike(other, offer))) chosen.push(offer);
  return chosen;
}
