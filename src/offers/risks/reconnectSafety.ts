// Decides whether restarting, thawing or reconnecting processes keeps all acknowledged writes. Pure.
// Boundary: safety.ts says which kinds of offer need this check.
import { groupBy } from '../../runs/lists.ts';
import { hasSlots } from '../../story/state/servers.ts';
import { isUp } from '../../story/state/run.ts';
import type { ServerView } from '../../story/state/run.ts';
import {
  possibleOverwritesIn,
  hasAutomaticFailover,
  areWritesOnMaster,
  keepsAllWrites,
  serversInShardOf,
} from './overwrites.ts';
import {
  createDisputeTest,
  isHinderedByCut,
  isReplacedMasterNamed,
  isCutOnlyFromReplicas,
  sharesSlots,
} from './disputes.ts';
import {
  actingMaster,
  isMaster,
  isUpAndReachable,
  isReplica,
  lacksWritesOf,
  replicasOf,
  serverNamed,
} from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { exposesReplacedMaster } from './programs.ts';
import { offerEffectsOf } from './effects.ts';
import type { OfferEffects } from './effects.ts';

/**
 * Whether this dead master, if restarted now, would be back before the sentinels retry its failover. That
 * holds if all sentinels are waiting after a failed attempt, and would hear from the master long before the
 * next attempt.
 */
function returnsBeforeRetry(node: ServerView, { sentinels, cuts }: OfferContext): boolean {
  const delay = node.sentinelOutlook?.delay;
  return (
    node.process === 'dead' &&
    node.relations.startsAsReplicaOf === null &&
    node.forecast?.outcome === 'takeover' &&
    delay?.why === 'retry' &&
    delay.isLong &&
    cuts.length === 0 &&
    sentinels.every(isUp)
  );
}

/**
 * Whether clients may write to this master although the writes will be discarded. That happens if sentinels
 * are in the middle of a failover, or if the master was replaced while frozen and still has the clients'
 * connections.
 */
function mayTakeDoomedWrites(node: ServerView, context: OfferContext): boolean {
  if (!isMaster(node) || !hasAutomaticFailover(context)) return false;
  // A frozen master also has no slots if no running node knows it.
  const isReplaced =
    (!hasSlots(node) || node.claims !== null) &&
    (context.deployment !== 'cluster' || sharesSlots(node, context));
  if (node.process === 'frozen' && isReplaced) return true;
  if (context.deployment !== 'sentinel') return false;
  if (!hasSlots(node) && node.relations.isRemembered) return true;
  const obstacle = actingMaster(context)?.sentinelOutlook?.obstacle;
  // A master that answers again tells the sentinels of its replicas.
  const mayGoOn = obstacle?.type === 'noReplica' && obstacle.why === 'unknown';
  return (
    (obstacle === null && !returnsBeforeRetry(node, context)) ||
    context.sentinels.some(
      (each) => isUp(each) && each.failover && (mayGoOn || each.failover.state !== 'wait_start'),
    )
  );
}

/**
 * Whether the offer may let the sentinels that suspect the master reach a quorum before they hear from the
 * master again. They would then replace the master while it takes writes.
 */
function mayReachQuorum({ runs }: OfferEffects, context: OfferContext): boolean {
  const master = actingMaster(context);
  if (!master || !runs(master) || !isMaster(master)) return false;
  // The last report of a sentinel counts for some seconds after it has stopped.
  const suspecting = context.sentinels.filter(
    ({ name }) => master.suspectedBy.includes(name) || context.isApart(name, master.name),
  );
  return (
    suspecting.some((one) => runs(one) && suspecting.length >= one.quorum) &&
    replicasOf(master, context).some(runs)
  );
}

/**
 * Whether the node would come back as a cluster master while the node that replaced it stays down. There may
 * then be no node to tell the old master that it was replaced.
 */
const returnsWithoutSuccessor = (node: ServerView, { runs }: OfferEffects, context: OfferContext): boolean =>
  context.deployment === 'cluster' &&
  isMaster(node) &&
  (hasSlots(node) || !context.servers.some((one) => isUp(one) && hasSlots(one))) &&
  serversInShardOf(node, context).some(
    (one) => isMaster(one) && !runs(one) && one.configEpoch > node.configEpoch,
  );

/**
 * Whether the node is a dead cluster master, marked as failed, that has an empty or stale replica. After a
 * restart, the first resync would let that replica stand for election while the master takes writes.
 */
const enablesStaleCandidate = (node: ServerView, context: OfferContext): boolean =>
  context.deployment === 'cluster' &&
  hasSlots(node) &&
  node.failed &&
  node.process === 'dead' &&
  replicasOf(node, context).some(
    (one) =>
      isUp(one) && (one.relations.standsOnceCopied || (one.keys === 0 && !one.relations.outlivedMaster)),
  );

/**
 * Whether the node would come back as a master that lacks writes, while an old master, which the sentinels
 * have replaced, still runs. Only one of the two can stay master. The writes may be on the old master or on
 * its replicas.
 */
const rivalsReplacedMaster = (node: ServerView, { deployment, servers }: OfferContext): boolean =>
  deployment === 'sentinel' &&
  isMaster(node) &&
  node.relations.startsAsReplicaOf === null &&
  !node.relations.replaced &&
  !node.spare &&
  node.relations.lacksWritesOf.length > 0 &&
  servers.some((one) => isUp(one) && isMaster(one) && one.relations.replaced);

/**
 * Whether the sentinels are about to change roles, because one of them takes a replica for the master, or
 * because the master lacks writes that a second master has.
 */
function areSentinelsMisdirected(context: OfferContext): boolean {
  const master = actingMaster(context);
  if (context.deployment !== 'sentinel' || !master || !isUp(master) || !isMaster(master)) return false;
  return (
    context.sentinels.some((one) => isUp(one) && serverNamed(context, one.follows)?.role === 'replica') ||
    context.servers.some(
      (one) => isUpAndReachable(one, context) && isMaster(one) && !one.spare && lacksWritesOf(master, one),
    )
  );
}

/**
 * Whether the replica has the last copy of some writes, and will copy any server that it finds at its lost
 * master's address.
 */
const isLastOrphan = ({ relations }: ServerView): boolean =>
  relations.orphanedSlots.length > 0 && relations.hasLastCopy;

/**
 * Whether the offer may set off the failover of a master that still takes writes, by bringing back a voter, a
 * link or a replica. The shard `butShard` is ignored.
 */
export function mayReplaceRunningMaster(
  effects: OfferEffects,
  context: OfferContext,
  butShard?: number,
): boolean {
  const { touches, wakes, runs, joins } = effects;
  if (!hasAutomaticFailover(context)) return false;
  const touched = context.nodes.filter(touches);
  const isDisputed = createDisputeTest(wakes, context);
  const mayStand = groupBy(context.servers.filter(runs), ({ master }) => master);
  return context.servers.some((master) => {
    if (!hasSlots(master) || !runs(master) || master.shard === butShard) return false;
    // A master gives no vote to its own replicas.
    const isHelped = touched.some((one) => one !== master);
    const candidates = (mayStand.get(master.name) ?? []).filter(
      (one) => touches(one) || (joins(one) && (isHelped || (touches(master) && !wakes(master)))),
    );
    return (
      candidates.length > 0 &&
      (candidates.some(({ relations }) => relations.manualFailover) || isDisputed(master))
    );
  });
}

/**
 * Whether clients would use this master again, while nothing would bring it the writes that other servers
 * have.
 */
const isStaleEndpoint = (node: ServerView, context: OfferContext): boolean =>
  !hasAutomaticFailover(context) &&
  node.isEndpoint === true &&
  isMaster(node) &&
  node.relations.lacksWritesOf.length > 0;

/**
 * Whether restarting or reconnecting the offer's nodes keeps all writes. Other shards count, too: a sentinel,
 * or a master that votes, can set off a failover in any shard that waits for one.
 */
export function isSafeToReconnect(offer: Offer, context: OfferContext): boolean {
  if (exposesReplacedMaster(offer, context)) return false;
  const effects = offerEffectsOf(offer, context);
  if (context.servers.some((node) => effects.touches(node) && mayTakeDoomedWrites(node, context)))
    return false;
  if (context.sentinels.some(effects.touches) && mayReachQuorum(effects, context)) return false;
  if (mayReplaceRunningMaster(effects, context) || isReplacedMasterNamed(effects, context)) return false;
  if (context.servers.some((node) => effects.touches(node) && isStaleEndpoint(node, context))) return false;
  const woken = context.servers.filter(effects.wakes);
  if (woken.some((node) => node.relations.roleChangeWaits || returnsWithoutSuccessor(node, effects, context)))
    return false;
  if (woken.some((node) => enablesStaleCandidate(node, context) || areSentinelsMisdirected(context)))
    return false;
  if (woken.some((node) => rivalsReplacedMaster(node, context))) return false;
  // The server's writes are counted with the file that is still being written.
  if (woken.some((node) => node.relations.childStillSaves && !areWritesOnMaster(node, context))) return false;
  // A sentinel that returns sends clients to the running master, although another server has more.
  const master = context.sentinels.some(effects.wakes) ? actingMaster(context) : undefined;
  if (master && isUp(master) && master.relations.lacksWritesOf.length > 0) return false;
  const mayVote = context.nodes.some(
    (node) => effects.touches(node) && (node.role === 'sentinel' || hasSlots(node)),
  );
  const isWaking = hasAutomaticFailover(context) && context.nodes.some(effects.wakes);
  // A master that stays behind a cut may be replaced while it takes writes, once there is a replica or a vote for that.
  const isExposed = (node: ServerView): boolean =>
    isWaking &&
    hasSlots(node) &&
    effects.runs(node) &&
    isHinderedByCut(node, context) &&
    !isCutOnlyFromReplicas(node, context);
  const isConcerned = (node: ServerView): boolean =>
    effects.touches(node) ||
    (mayVote && hasSlots(node) && (!isUp(node) || node.failed || isReplica(node) || isExposed(node)));
  const isUnforeseeable = (node: ServerView): boolean =>
    isExposed(node) ||
    (effects.runs(node) && node.relations.manualFailover) ||
    (isLastOrphan(node) && (!isWaking || effects.wakes(node)));
  const shards = groupBy(context.servers, ({ shard }) => shard);
  return [...shards.values()].every(
    (shard) =>
      !shard.some(isConcerned) ||
      (!shard.some(isUnforeseeable) && possibleOverwritesIn(shard, effects, context).every(keepsAllWrites)),
  );
}
