// Lists all actions that make sense now. A node's menu, the tools and the prompts all choose from this list.
// Pure.
// Boundary: it uses only what the page knows of the nodes. i18n/texts/stage/offers.ts has the words.
import { isUp } from '../../story/state/run.ts';
import type { NodeView, ServerView } from '../../story/state/run.ts';
import { isServer } from '../../story/state/servers.ts';
import { loseRepliesOffers } from './applicationOffers.ts';
import { wholeClusterOffers, clusterRoleOffers } from './clusterOffers.ts';
import { offerKinds, offerRankOf } from '../actions/kinds.ts';
import { promotionByHandOffers, slotlessPromotionOffers } from './promotion.ts';
import {
  detachOffers,
  followOffers,
  priorityOffers,
  repointOffers,
  sentinelFailoverOffers,
  sentinelRoleOffers,
} from './slotlessOffers.ts';
import {
  actingMaster,
  hasRunningMaster,
  isUpAndReachable,
  hasReachableMaster,
  isReplica,
  micros,
  createOffer,
  replicasOf,
} from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { cutOffOffers, healOffers, restoreLinkOffers } from './networkOffers.ts';
import {
  abortFailoverOffers,
  masterauthOffers,
  moveBackOffers,
  unlockOffers,
  unpauseOffers,
  upgradeOffers,
} from './serverRepairs.ts';
import { scalingOffers, scalingStepsOf } from './scaling.ts';
import { waitOffers } from './durabilityOffers.ts';
import { versionOffers } from './versionOffers.ts';

/**
 * Returns a function that gives the sort key of each of a node's offers. For a replica whose master is gone,
 * the offers to promote it or, outside a cluster, to give it another master come first. If there is a new master
 * already, following it is the first of the two.
 */
function offerSortKey(context: OfferContext, node: NodeView): (offer: Offer) => number {
  const hasLostMaster = isUp(node) && isReplica(node) && !hasReachableMaster(node, context);
  const master = context.deployment === 'cluster' ? undefined : actingMaster(context);
  const first = master && master !== node && isUpAndReachable(master, context) ? 'follow' : 'promote';
  return ({ kind }) =>
    hasLostMaster && (kind === 'promote' || (kind === 'follow' && context.deployment !== 'cluster'))
      ? -1 - Number(kind === first)
      : offerRankOf(kind);
}

/** Returns the offers to stop, freeze, thaw or restart a process. They do not depend on any other node. */
export function lifecycleOffers(node: NodeView): readonly Offer[] {
  const { name: id, process } = node;
  const who = { who: node };
  const version = node.relations.neededVersion;
  if (process === 'dead')
    return [
      version === null
        ? createOffer('restart', who, { type: 'restart', id })
        : { ...createOffer('restart', who, { type: 'restart', id, version }), version },
      ...(isServer(node) ? [createOffer('restartEmpty', who, { type: 'restart', id, disk: false })] : []),
    ];
  return [
    process === 'frozen'
      ? createOffer('thaw', who, { type: 'thaw', id })
      : createOffer('freeze', who, { type: 'freeze', id }),
    createOffer('kill', who, { type: 'kill', id }),
    createOffer('unplug', who, { type: 'unplug', id }),
  ];
}

export const DISK_STALLS_US = [1_000_000, 10_000_000];

const diskStallOffers = ({ name: id, process }: ServerView): readonly Offer[] =>
  (process === 'dead' ? [] : DISK_STALLS_US).map((amount) =>
    createOffer('stallDisk', { who: id, amount }, { type: 'disk', id, stall: micros(amount) }),
  );

/** Returns the offers that change one server's role outside a cluster. */
function slotlessRoleOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  const promoted = isReplica(node)
    ? slotlessPromotionOffers(node, context)
    : replicasOf(node, context).flatMap((each) => promotionByHandOffers(each, context));
  const isSameAsPromotion = ({ actions }: Offer): boolean =>
    !hasRunningMaster(context) && JSON.stringify(actions) === JSON.stringify(promoted[0]?.actions);
  const watchers = context.sentinels.filter(({ follows }) => follows === node.name);
  return [
    ...promoted,
    ...detachOffers(node, context).filter((offer) => !isSameAsPromotion(offer)),
    ...repointOffers(node),
    ...priorityOffers(node, context),
    ...watchers.flatMap((sentinel) => sentinelFailoverOffers(sentinel, context)).slice(0, 1),
    ...followOffers(node, context),
  ];
}

const serverOffers = (server: ServerView, context: OfferContext): readonly Offer[] => [
  ...(context.deployment === 'cluster' ? clusterRoleOffers : slotlessRoleOffers)(server, context),
  ...scalingOffers(server, context),
  ...unpauseOffers(server, context),
  ...abortFailoverOffers(server, context),
  ...unlockOffers(server, context),
  ...masterauthOffers(server),
  ...upgradeOffers(server),
  ...waitOffers(server, context),
  ...diskStallOffers(server),
  ...loseRepliesOffers(server, context),
];

/** Returns all offers for one node, the most important first. */
export function offersForNode(node: NodeView, context: OfferContext): readonly Offer[] {
  const rank = offerSortKey(context, node);
  return [
    ...lifecycleOffers(node),
    ...versionOffers(node, context),
    ...[healOffers, cutOffOffers, restoreLinkOffers, moveBackOffers].flatMap((offers) =>
      offers(node, context),
    ),
    ...(isServer(node) ? serverOffers(node, context) : sentinelRoleOffers(node, context)),
  ].toSorted((a, b) => rank(a) - rank(b));
}

/**
 * Returns up to `count` offers that follow the faults in a node's menu, one of each kind: repairs, its steps
 * into or out of the deployment, then the other common ones.
 */
export function topOffersForNode(node: NodeView, context: OfferContext, count: number): readonly Offer[] {
  const isRepair = ({ kind }: Offer): boolean => offerKinds[kind].wanted === 'first';
  const common = offersForNode(node, context)
    .filter((one) => isRepair(one) || offerKinds[one.kind].wanted === 'often')
    .filter(({ kind }) => kind !== 'follow' || !hasReachableMaster(node, context));
  const steps = isServer(node) && context.blockers.length === 0 ? scalingStepsOf(node, context) : [];
  const all = steps.length > 0 ? [...common.filter(isRepair), ...steps, ...common] : common;
  return all.filter(({ kind }, at) => all.findIndex((other) => other.kind === kind) === at).slice(0, count);
}

/** Returns the offers that concern the whole world rather than one node. */
export function offersForWorld(context: OfferContext): readonly Offer[] {
  return [
    ...(context.cuts.length > 0 ? [createOffer('healAll', {}, { type: 'heal' })] : []),
    ...zoneOffers(context),
    createOffer('add', {}, { type: 'add' }),
    ...(context.deployment === 'cluster' ? wholeClusterOffers(context) : []),
  ];
}

/** Returns the offers to restart, kill, cut off or heal each zone, where that would change something. */
export function zoneOffers({ nodes, isApart }: OfferContext): readonly Offer[] {
  const zones = [...new Set(nodes.flatMap(({ zone }) => zone ?? []))].sort();
  return zones.flatMap((zone) => {
    const members = nodes.filter((node) => node.zone === zone);
    const who = { who: zone };
    const others = nodes.filter((node) => node.zone !== zone);
    const isCutOff = members.every((member) => others.every((other) => isApart(member.name, other.name)));
    return [
      ...(members.some(({ process }) => process === 'dead')
        ? [createOffer('restart', who, { type: 'restart', id: zone })]
        : []),
      ...(members.some(({ process }) => process !== 'dead')
        ? [createOffer('kill', who, { type: 'kill', id: zone })]
        : []),
      ...(others.length === 0
        ? []
        : [
            isCutOff
              ? createOffer('heal', who, { type: 'heal', from: [zone], to: ['*'] })
              : createOffer('cutOff', who, { type: 'cut', from: [zone], to: ['*'], oneWay: false }),
          ]),
    ];
  });
}
