// Decides whether an offer is known to keep all acknowledged writes and initial keys. offerText.ts warns of
// one that is not. Pure.
// The rule: each server whose data may prevail after the offer has all writes of each server that would give
// way to it.
// Boundary: engine/survey/replication/holdings.ts says where the writes are.
import type { OfferKind } from '../../i18n/texts/stage/offers.ts';
import { hasSlots } from '../../story/state/servers.ts';
import { isUp } from '../../story/state/run.ts';
import type { ServerView } from '../../story/state/run.ts';
import { isOutsideCluster } from '../available/clusterRepairs.ts';
import {
  hasAutomaticFailover,
  areWritesOnMaster,
  keepsAllWrites,
  serversInShardOf,
} from '../risks/overwrites.ts';
import { isBystander, isHinderedByCut } from '../risks/disputes.ts';
import { offerKinds } from '../actions/kinds.ts';
import {
  actingMaster,
  isMaster,
  isUpAndReachable,
  isReplica,
  lacksWritesOf,
  replicasOf,
  repointsSentinels,
  sends,
  serverNamed,
  findWrittenReplica,
} from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { offerEffectsOf } from '../risks/effects.ts';
import { leavesWorldStable } from '../risks/stability.ts';
import { staysReadable } from '../available/versionOffers.ts';
import { isSafeToReconnect, mayReplaceRunningMaster } from '../risks/reconnectSafety.ts';

type SafetyCheck = (offer: Offer, context: OfferContext) => boolean;

const checkForServer =
  (check: (node: ServerView, context: OfferContext, offer: Offer) => boolean): SafetyCheck =>
  (offer, context) => {
    const node = serverNamed(context, offer.who);
    return node ? check(node, context, offer) : isSafeToReconnect(offer, context);
  };

/** Whether a replica can leave its master without dropping writes that are still on their way from there. */
const canLeaveMasterSafely = ({ relations }: ServerView): boolean => !relations.awaitsWrites;

const hasAllWrites = (node: ServerView, context: OfferContext): boolean =>
  canLeaveMasterSafely(node) &&
  !node.relations.refusedCopy &&
  !node.relations.isBeingOverwritten &&
  keepsAllWrites({ winners: [node], losers: serversInShardOf(node, context) });

/** Whether the offer is a graceful failover, in which the master waits until its replica has everything. */
const isHandover = (offer: Offer): boolean => sends(offer, /^FAILOVER TO|^CLUSTER FAILOVER$/);

/**
 * Whether promoting this cluster replica may leave two masters that take writes: another replica may be
 * elected too, or the old master may not hear of it.
 */
const hasRival = (node: ServerView, context: OfferContext): boolean =>
  context.deployment === 'cluster' &&
  serversInShardOf(node, context).some(
    (one) =>
      one !== node &&
      isUp(one) &&
      (one.election !== null ||
        isHinderedByCut(node, context) ||
        (isReplica(one) && isHinderedByCut(one, context))),
  );

/**
 * Whether promoting this node may get a stale replica of another shard elected. Once promoted, the node can
 * cast the vote that its own master could not.
 */
function electsStaleReplica(node: ServerView, context: OfferContext): boolean {
  const isSuspectedOrAway = (one: ServerView): boolean =>
    !isUpAndReachable(one, context) ||
    (one.state === 'suspected'
      ? !one.suspectedBy.every((name) => isBystander(name, context))
      : one.state !== 'up');
  const master = serverNamed(context, node.master);
  if (context.deployment !== 'cluster' || (master && !isSuspectedOrAway(master))) return false;
  return context.servers
    .filter((owner) => owner.shard !== node.shard && hasSlots(owner) && isSuspectedOrAway(owner))
    .some((owner) => replicasOf(owner, context).some((heir) => isUp(heir) && !hasAllWrites(heir, context)));
}

/**
 * Whether the offer promotes this node while the master that the sentinels watch still runs. Sentinels keep
 * only one master.
 */
const isSecondMaster = (node: ServerView, offer: Offer, context: OfferContext): boolean =>
  context.deployment === 'sentinel' &&
  offer.kind === 'promote' &&
  !isHandover(offer) &&
  context.servers.some((one) => one !== node && isUp(one) && isMaster(one) && hasSlots(one));

/** Returns the master that would hand over to this replica. Outside a cluster, other replicas may lie between. */
const masterAbove = (node: ServerView, context: OfferContext): ServerView | undefined =>
  context.deployment === 'cluster' ? serverNamed(context, node.master) : actingMaster(context);

const isSafeToPromote = checkForServer(
  (node, context, offer) =>
    !repointsSentinels(offer) &&
    !hasRival(node, context) &&
    !isSecondMaster(node, offer, context) &&
    !electsStaleReplica(node, context) &&
    !mayReplaceRunningMaster(offerEffectsOf(offer, context), context, node.shard) &&
    hasAllWrites((isHandover(offer) && masterAbove(node, context)) || node, context),
);

/**
 * Whether it is safe to let a server take writes again. A master qualifies only if it is not about to be
 * replaced, and has all writes of its shard.
 */
const isSafeToAllowWrites = checkForServer(
  (node, context, offer) =>
    (isReplica(node) ||
      (hasSlots(node) && !node.failed && isUpAndReachable(node, context) && hasAllWrites(node, context))) &&
    isSafeToReconnect(offer, context),
);

/** Whether it is safe to drop a server's memory: its AOF or a master must have the same writes. */
const isSafeToReboot = checkForServer(
  (node, context, offer) =>
    (node.prospects?.keeps?.startsWith('aof') === true ||
      serversInShardOf(node, context).some(
        (one) => one !== node && hasSlots(one) && !lacksWritesOf(one, node),
      )) &&
    isSafeToReconnect(offer, context),
);

/**
 * Whether clients write to a master that lacks this node's writes, so that the data of only one of the two
 * can be kept. The node's own master does not count if it has restarted.
 */
const rivalsEndpoint = (node: ServerView, { servers }: OfferContext): boolean =>
  servers.some(
    (one) =>
      one.isEndpoint &&
      isUp(one) &&
      isMaster(one) &&
      !(one.name === node.master && node.relations.outlivedMaster) &&
      lacksWritesOf(one, node),
  );

/** Whether the deployment can do without the node's data. */
const isDataDispensable = checkForServer((node) => !node.relations.hasLastCopy);

/**
 * Whether the offer is a MEET with an empty server outside the cluster. Any other MEET links members, and may
 * bring a vote or news of a failover.
 */
const addsEmptyServer: SafetyCheck = ({ kind, who, whom }, { servers }) =>
  kind === 'meet' &&
  servers.some(
    (node) => [who, whom].includes(node.name) && isOutsideCluster(node) && !node.relations.stillListed,
  );

/**
 * Whether `--cluster fix` would keep all keys. The tool may delete keys in a slot that is being migrated, and
 * does not look for keys on replicas.
 */
const fixKeepsKeys: SafetyCheck = (_, { servers }) =>
  !servers.some(({ relations }) => relations.mayLoseKeysToFix || relations.hasLeftKeys);

/** Whether all writes succeed, nothing is cut, and no sentinel is about to choose a replica. */
const isUndisturbed = ({ blockers, cuts, sentinels }: OfferContext): boolean =>
  blockers.length + cuts.length === 0 && sentinels.every(({ failover }) => failover === null);

const alwaysSafe: SafetyCheck = () => true;
const alwaysSafeKinds = (...kinds: readonly OfferKind[]) =>
  Object.fromEntries(kinds.map((kind) => [kind, alwaysSafe]));

/** The safety check for each kind of offer. A kind that is not listed is never known to be safe. */
const SAFETY_CHECKS: Readonly<Partial<Record<OfferKind, SafetyCheck>>> = {
  kill: alwaysSafe,
  detach: checkForServer((node, context) => canLeaveMasterSafely(node) && !rivalsEndpoint(node, context)),
  repair: fixKeepsKeys,
  finishMove: checkForServer(({ relations }) => relations.stranded?.hasTwins !== true),
  meet: (offer, context) => addsEmptyServer(offer, context) || isSafeToReconnect(offer, context),
  // `addReplica` only starts an empty server.
  ...alwaysSafeKinds('add', 'addReplica', 'wait', 'keepAof', 'snapshot', 'newClient'),
  ...alwaysSafeKinds('readReplicas', 'split', 'moreTraffic', 'moreData', 'hotKey', 'readFrom', 'valueSize'),
  ...alwaysSafeKinds('job', 'lessTraffic', 'followMaster'),
  // These are offered only in a healthy cluster. A new member is empty, and slots move with their keys.
  ...alwaysSafeKinds('join', 'joinAsReplica', 'fill', 'empty', 'rebalance', 'scaleOut'),
  ...alwaysSafeKinds('moveSlots', 'newReplica', 'newMaster', 'newSentinels', 'scaleIn'),
  makeCluster: ({ amount }, { servers }) => amount === 0 || servers.every((one) => !one.movesSlotsTo),
  faster: checkForServer(
    (node) => isReplica(node) || (hasSlots(node) && !node.failed && node.claims === null),
  ),
  larger: isSafeToAllowWrites,
  remove: isDataDispensable,
  forget: isDataDispensable,
  shutDown: isDataDispensable,
  resetSentinel: alwaysSafe, // offered only while all sentinels reach the master
  restartEmpty: checkForServer(
    (node, context, offer) =>
      areWritesOnMaster(node, context) &&
      !node.isEndpoint &&
      replicasOf(node, context).every((one) => areWritesOnMaster(one, context)) &&
      isSafeToReconnect({ ...offer, kind: 'restart' }, context),
  ),
  restart: isSafeToReconnect,
  restartAs: (offer, context) =>
    staysReadable(offer, context) && isSafeToReconnect({ ...offer, kind: 'restart', whom: '' }, context),
  // A master may come back with less than it had, and its replicas would copy that.
  changeVersion: checkForServer(
    (node, context, offer) =>
      isReplica(node) &&
      node.linkUp &&
      isUndisturbed(context) &&
      areWritesOnMaster(node, context) &&
      staysReadable(offer, context),
  ),
  thaw: isSafeToReconnect,
  heal: isSafeToReconnect,
  healAll: isSafeToReconnect,
  healLink: isSafeToReconnect,
  restoreLink: isSafeToReconnect,
  masterauth: isSafeToReconnect,
  meetAll: isSafeToReconnect,
  // The sentinel sends clients to that server, so no other may have more.
  monitor: (offer, context) =>
    !serverNamed(context, offer.whom)?.relations.lacksWritesOf.length && isSafeToReconnect(offer, context),
  promote: isSafeToPromote,
  promoteUnasked: isSafeToPromote,
  promoteUnvoted: isSafeToPromote,
  repoint: (offer, context) => !findWrittenReplica(context) && isSafeToPromote(offer, context),
  priority: isSafeToPromote,
  guard: isSafeToAllowWrites,
  memory: isSafeToAllowWrites,
  unpause: isSafeToAllowWrites,
  abortFailover: checkForServer(
    (node, context) =>
      hasAllWrites(node, context) &&
      !serversInShardOf(node, context).some((one) => isUp(one) && isMaster(one)),
  ),
  unlock: isSafeToAllowWrites,
  processor: isSafeToAllowWrites,
  reboot: isSafeToReboot,
  // R29. Its memory is empty, and the new version loads the copy that it could not read.
  upgrade: checkForServer((node, context, offer) =>
    (node.relations.refusedCopy && node.keys === 0 ? isSafeToReconnect : isSafeToReboot)(offer, context),
  ),
  follow: checkForServer((node, context, { whom }) => {
    const master = serverNamed(context, whom);
    if (!master) return false;
    if (isReplica(node) && node.linkUp && areWritesOnMaster(node, context)) return true;
    if (context.deployment === 'cluster' && isReplica(node) && node.shard !== master.shard) return false;
    return canLeaveMasterSafely(node) && keepsAllWrites({ winners: [master], losers: [node] });
  }),
  replace: checkForServer((node, context) =>
    context.sentinels.every(({ relations }) =>
      hasAllWrites(serverNamed(context, relations.wouldPromote) ?? node, context),
    ),
  ),
  // The slots come without their keys.
  assign: checkForServer((node, { servers }) =>
    servers.every((one) => one === node || isReplica(one) || (isUp(one) && one.keys === 0)),
  ),
};

/**
 * Whether the offer's own actions are known to keep all acknowledged writes. A remaining fault, such as a
 * cut, may still set off a failover, which `isOfferSafe` also rules out.
 */
export const isOfferItselfSafe = (offer: Offer, context: OfferContext): boolean =>
  SAFETY_CHECKS[offer.kind]?.(offer, context) ?? false;

/**
 * Whether the offer is known to keep all acknowledged writes, and leaves no fault that could set off a
 * failover.
 */
export const isOfferSafe = (offer: Offer, context: OfferContext): boolean =>
  isOfferItselfSafe(offer, context) &&
  (offerKinds[offer.kind].isInert ||
    addsEmptyServer(offer, context) ||
    !hasAutomaticFailover(context) ||
    leavesWorldStable(offer, context));

/**
 * Whether the offer restarts or reconnects a server of a shard in which the forecast can promise neither the
 * outcome nor the writes. That only adds a warning: as a reason to rank it lower, it would put worse repairs first.
 */
export function meetsUnsureFailover(offer: Offer, context: OfferContext): boolean {
  const restarts = offer.kind === 'restartAs' || offer.kind === 'restartEmpty';
  if (!restarts && SAFETY_CHECKS[offer.kind] !== isSafeToReconnect) return false;
  const { touches } = offerEffectsOf(offer, context);
  return context.servers.some(
    (node) =>
      node.forecast?.outcome === 'unsure' &&
      !node.forecast.keepsWrites &&
      serversInShardOf(node, context).some(touches),
  );
}
