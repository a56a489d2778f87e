// The offer "Make it the master" outside a cluster. A master that can be reached hands over, and any other is
// replaced. The other servers then follow. Pure.
// Boundary: clusterOffers.ts has the same offer in a cluster.
import { isUp } from '../../story/state/run.ts';
import type { SentinelView, ServerView } from '../../story/state/run.ts';
import {
  acceptsCommands,
  actingMaster,
  actionOfStep,
  canTalk,
  commandActionFor,
  createOffer,
  hostAndPortOf,
  isMaster,
  isReplica,
  serverNamed,
} from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import {
  downAfterStep,
  handoverStep,
  preferStep,
  preferSteps,
  priorityCommand,
  sentinelFailoverStep,
  sentinelHandoverSteps,
} from '../actions/switchSteps.ts';
import type { SwitchStep } from '../actions/switchSteps.ts';
import {
  areReplicasStale,
  canChangeRole,
  monitorCommands,
  replicaOfNoOne,
  sentinelMasterName,
} from './slotlessOffers.ts';

/**
 * The down-after-milliseconds while the sentinels learn the priorities, if the master cannot hand over. They
 * would otherwise choose a replica before they know. Ten times this is also how stale the chosen one may be (Q8).
 */
const HOLD_MS = 60_000;

const isReady = (node: ServerView, context: OfferContext): boolean =>
  canChangeRole(node, context) && !node.relations.locked;

const replicaOf = (master: ServerView): readonly string[] => ['REPLICAOF', ...hostAndPortOf(master)];

/** Whether the last writes of a dead master are still on their way to this replica. It would drop them if it left now. */
const awaitsLastWrites = (node: ServerView, context: OfferContext): boolean =>
  node.relations.awaitsWrites && serverNamed(context, node.master)?.process === 'dead';

/** Returns the servers that can reach the node and must be told to copy it. A spare server stays as it is. */
const followersOf = (node: ServerView, context: OfferContext): readonly ServerView[] =>
  context.servers.filter(
    (one) =>
      one !== node &&
      !one.spare &&
      one.master !== node.name &&
      !awaitsLastWrites(one, context) &&
      isReady(one, context) &&
      canTalk(one, node, context),
  );

/** Returns the commands that make the node a master at once, whatever it lacks, and attach the others to it. */
const takeOver = (node: ServerView, context: OfferContext) => [
  replicaOfNoOne(node),
  ...followersOf(node, context).map((one) => commandActionFor(one, ...replicaOf(node))),
];

function offerOfSteps(node: ServerView, steps: readonly SwitchStep[]): Offer {
  const offer = createOffer('promote', { who: node }, ...steps.map(actionOfStep));
  return steps.length > 1 ? { ...offer, steps } : offer;
}

/**
 * Whether the master can pause until the node has all its writes. That needs a link between them, which must
 * not overwrite the last copy of any write.
 */
function canHandOver(master: ServerView, node: ServerView, context: OfferContext): boolean {
  const { hasLastCopy, outlivedMaster, wrongPassword, refusedCopy } = node.relations;
  const losesCopy = hasLastCopy || (outlivedMaster && master.relations.lacksWritesOf.includes(node.name));
  return (
    isMaster(master) &&
    isReady(master, context) &&
    canTalk(node, master, context) &&
    !(losesCopy || wrongPassword || refusedCopy)
  );
}

/** FAILOVER TO takes only a replica that is connected to the master itself. */
const attachSteps = (node: ServerView, master: ServerView): readonly SwitchStep[] =>
  node.master === master.name && node.linkUp
    ? []
    : [{ type: 'attach', on: node.name, master: master.name, argv: replicaOf(master) }];

/** R21. Returns the host and port by which a master knows this replica. */
function announcedAddressOf(node: ServerView, { config }: OfferContext): readonly string[] {
  const [host, port] = hostAndPortOf(node);
  const parameters = config?.parameters;
  return [parameters?.['replica-announce-ip'] || host, parameters?.['replica-announce-port'] || port];
}

function promotionWithoutSentinels(node: ServerView, master: ServerView, context: OfferContext): Offer {
  if (!canHandOver(master, node, context))
    return createOffer('promote', { who: node }, ...takeOver(node, context));
  return offerOfSteps(node, [
    ...attachSteps(node, master),
    handoverStep(master.name, node.name, announcedAddressOf(node, context)),
    ...followersOf(node, context)
      .filter((one) => one !== master)
      .map(({ name: on }): SwitchStep => ({ type: 'follow', on, argv: replicaOf(node) })),
  ]);
}

/**
 * Q8. Promotes the node by hand, and points all sentinels at it. That is needed if the replicas lost their dead
 * master too long before the sentinels did. Dead sentinels are started first, or they would go on naming the old
 * master.
 */
function promotionOfStaleReplica(node: ServerView, context: OfferContext): readonly Offer[] {
  const { config, sentinels } = context;
  const dead = sentinels.filter(({ process }) => process === 'dead');
  const willHear = (each: SentinelView): boolean =>
    dead.includes(each)
      ? !context.isApart(each.name, node.name)
      : acceptsCommands(each) && canTalk(each, node, context);
  if (!config || node.relations.locked || 'requirepass' in config.parameters || !sentinels.every(willHear))
    return [];
  return [
    createOffer(
      'promote',
      { who: node },
      ...dead.map(({ name }) => ({ type: 'restart', id: name }) as const),
      ...takeOver(node, context),
      ...sentinels.flatMap((each) => monitorCommands(each, node, context)),
    ),
  ];
}

/** Finds a sentinel that can promote the node. There is none while the sentinels are about to choose by themselves. */
function findLeader(node: ServerView, master: ServerView, context: OfferContext): SentinelView | undefined {
  const running = context.sentinels.filter(isUp);
  if (running.some(({ failover }) => failover) && !master.sentinelOutlook?.obstacle) return undefined;
  return running.find(
    (one) =>
      one.follows === master.name &&
      one.knownReplicas > 0 &&
      !one.tilt &&
      acceptsCommands(one) &&
      canTalk(one, node, context) &&
      running.every(({ configEpoch }) => configEpoch <= one.configEpoch),
  );
}

/** Returns the steps that make the sentinel choose the node, and those that put the priorities back. */
function priorityStepsFor(node: ServerView, leader: SentinelView, context: OfferContext) {
  const ranked = ({ name, relations }: ServerView) => ({ name, priority: relations.priority });
  const rivals = context.servers.filter((one) => one !== node && isReplica(one) && acceptsCommands(one));
  const changes = preferSteps(ranked(node), rivals.map(ranked));
  // A sentinel that would not choose the only candidate needs the same time to hear of it.
  const isKnown = changes.length > 0 || leader.relations.wouldPromote === node.name;
  const prefer = isKnown ? changes : [preferStep(node.name, node.name, 1)];
  const restore = prefer.flatMap(({ on }) =>
    // A sentinel's orders save the changed priority in redis.conf (Q9).
    [priorityCommand(serverNamed(context, on)?.relations.priority ?? 0), ['CONFIG', 'REWRITE']].map(
      (argv): SwitchStep => ({ type: 'restore', on, argv }),
    ),
  );
  return { prefer, restore };
}

function promotionBySentinel(node: ServerView, master: ServerView, context: OfferContext): readonly Offer[] {
  const leader = findLeader(node, master, context);
  if (!leader || node.relations.locked) return [];
  const group = sentinelMasterName(context);
  const plan = { group, sentinel: leader.name, master: master.name, to: node.name };
  const { prefer, restore } = priorityStepsFor(node, leader, context);
  const usualMs = leader.relations.downAfterMs ?? HOLD_MS;
  if (canHandOver(master, node, context) && canTalk(leader, master, context)) {
    const handover = sentinelHandoverSteps({
      ...plan,
      address: announcedAddressOf(node, context),
      usualMs,
      leastMs: Math.min(...context.sentinels.map(({ relations }) => relations.downAfterMs ?? usualMs)),
      staysWritable: master.relations.isWritableAsReplica === true,
    });
    return [offerOfSteps(node, [...attachSteps(node, master), ...prefer, ...handover, ...restore])];
  }
  const hold = (ms: number, isRestore: boolean) =>
    prefer.length > 0 && usualMs < HOLD_MS ? [downAfterStep(group, ms, isRestore)] : [];
  const failover = sentinelFailoverStep(plan);
  return [
    offerOfSteps(node, [...hold(HOLD_MS, false), ...prefer, failover, ...hold(usualMs, true), ...restore]),
  ];
}

const canBePromoted = (node: ServerView, context: OfferContext): boolean =>
  isReplica(node) && canChangeRole(node, context) && !context.isSwitching;

/**
 * Offers the promotion where no sentinel can do it: there is none, or they already take the replica for the
 * master, or it is too stale for them.
 */
export function promotionByHandOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  const master = actingMaster(context);
  if (!master || !canBePromoted(node, context)) return [];
  if (context.deployment !== 'sentinel') return [promotionWithoutSentinels(node, master, context)];
  if (context.sentinels.every(({ follows, failover }) => follows === node.name && !failover))
    return [createOffer('promote', { who: node }, ...takeOver(node, context))];
  return node.master === master.name && areReplicasStale(context)
    ? promotionOfStaleReplica(node, context)
    : [];
}

/** Offers to make this replica the master, unless that cannot be done now. */
export function slotlessPromotionOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  const master = actingMaster(context);
  const byHand = promotionByHandOffers(node, context);
  if (byHand.length > 0 || !master || !canBePromoted(node, context) || areReplicasStale(context))
    return byHand;
  return promotionBySentinel(node, master, context);
}
