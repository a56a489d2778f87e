// Lists all actions that make sense now. A node's menu, the tools and the prompts all choose from this list.
// Pure.
// Boundary: it uses only what the page knows of the nodes. i18n/offers.ts has the words.
import { isUp } from '../state/run';
import type { NodeView, ServerView } from '../state/run';
import { isServer } from '../state/servers';
import { cluster, clusterRoles } from './clusterOffers';
import { offerKinds, rankOf } from './kinds';
import { slotlessRoles, sentinelRoles } from './slotlessOffers';
import { hasMaster, isReplica, micros, offer } from './offer';
import type { Offer, OfferContext } from './offer';
import { cutOffOffers, healOffers, restoreLinkOffers } from './networkOffers';
import {
  abortFailoverOffers,
  masterauthOffers,
  moveBackOffers,
  unlockOffers,
  unpauseOffers,
  upgradeOffers,
} from './serverRepairs';
import { scalingOffers, stepsOf } from './scaling';
import { promiseOffers } from './promiseOffers';
import { versionOffers } from './versionOffers';

/**
 * Returns the sort key for a node's offers. For a replica whose master is gone, the offers that deal with
 * that come first.
 */
function rankIn(context: OfferContext, node: NodeView): (offer: Offer) => number {
  const hasLostMaster = isUp(node) && isReplica(node) && !hasMaster(node, context);
  return ({ kind }) =>
    hasLostMaster && (kind === 'promote' || (kind === 'follow' && context.deployment !== 'cluster'))
      ? -1
      : rankOf(kind);
}

/** Returns the offers to stop, freeze, thaw or restart a process. They do not depend on any other node. */
export function lifeOffers(node: NodeView): readonly Offer[] {
  const { name: id, process } = node;
  const who = { who: node };
  const version = node.relations.neededVersion;
  if (process === 'dead')
    return [
      version === null
        ? offer('restart', who, { type: 'restart', id })
        : { ...offer('restart', who, { type: 'restart', id, version }), version },
      ...(isServer(node) ? [offer('restartEmpty', who, { type: 'restart', id, disk: false })] : []),
    ];
  return [
    process === 'frozen'
      ? offer('thaw', who, { type: 'thaw', id })
      : offer('freeze', who, { type: 'freeze', id }),
    offer('kill', who, { type: 'kill', id }),
    offer('unplug', who, { type: 'unplug', id }),
  ];
}

const speeds = [10_000, 1000, 100, 10, 1]; // µs for each command
const stalls = [1_000_000, 10_000_000]; // µs

function machineOffers(node: ServerView): readonly Offer[] {
  const { name: id, commandTime, process } = node;
  if (process === 'dead') return [];
  return [
    ...speeds
      .filter((amount) => amount !== commandTime)
      .map((amount) =>
        offer('processor', { who: node, amount }, { type: 'cpu', id, commandTime: micros(amount) }),
      ),
    ...stalls.map((amount) =>
      offer('stallDisk', { who: node, amount }, { type: 'disk', id, stall: micros(amount) }),
    ),
  ];
}

const serverOffers = (server: ServerView, context: OfferContext): readonly Offer[] => [
  ...(context.deployment === 'cluster' ? clusterRoles : slotlessRoles)(server, context),
  ...scalingOffers(server, context),
  ...unpauseOffers(server, context),
  ...abortFailoverOffers(server, context),
  ...unlockOffers(server, context),
  ...masterauthOffers(server),
  ...upgradeOffers(server),
  ...promiseOffers(server, context),
  ...machineOffers(server),
];

/** Returns all offers for one node, the most important first. */
export function offersFor(node: NodeView, context: OfferContext): readonly Offer[] {
  const rank = rankIn(context, node);
  return [
    ...lifeOffers(node),
    ...versionOffers(node, context),
    ...[healOffers, cutOffOffers, restoreLinkOffers, moveBackOffers].flatMap((offers) =>
      offers(node, context),
    ),
    ...(isServer(node) ? serverOffers(node, context) : sentinelRoles(node, context)),
  ].toSorted((a, b) => rank(a) - rank(b));
}

/**
 * Returns up to `count` offers for a node's menu, one of each kind: repairs, its steps into or out of the
 * deployment, then the other common ones.
 */
export function mostWanted(node: NodeView, context: OfferContext, count: number): readonly Offer[] {
  const isRepair = ({ kind }: Offer): boolean => offerKinds[kind].wanted === 'first';
  const common = offersFor(node, context).filter(
    (one) => isRepair(one) || offerKinds[one.kind].wanted === 'often',
  );
  const steps = isServer(node) && context.blockers.length === 0 ? stepsOf(node, context) : [];
  const all = steps.length > 0 ? [...common.filter(isRepair), ...steps, ...common] : common;
  return all.filter(({ kind }, at) => all.findIndex((other) => other.kind === kind) === at).slice(0, count);
}

/** Returns the offers that concern the whole world rather than one node. */
export function offersForAll(context: OfferContext): readonly Offer[] {
  return [
    ...(context.cuts.length > 0 ? [offer('healAll', {}, { type: 'heal' })] : []),
    ...zoneOffers(context),
    offer('add', {}, { type: 'add' }),
    ...(context.deployment === 'cluster' ? cluster(context) : []),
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
        ? [offer('restart', who, { type: 'restart', id: zone })]
        : []),
      ...(members.some(({ process }) => process !== 'dead')
        ? [offer('kill', who, { type: 'kill', id: zone })]
        : []),
      ...(others.length === 0
        ? []
        : [
            isCutOff
              ? offer('heal', who, { type: 'heal', from: [zone], to: ['*'] })
              : offer('cutOff', who, { type: 'cut', from: [zone], to: ['*'], oneWay: false }),
          ]),
    ];
  });
}
