// The offers that change the master outside a cluster, by commands to the servers or to a sentinel. Pure.
import { isUp } from '../../story/state/run.ts';
import type { SentinelView, ServerView } from '../../story/state/run.ts';
import {
  actingMaster,
  canTalk,
  isMaster,
  isReplica,
  acceptsCommands,
  createOffer,
  hostAndPortOf,
  replicasOf,
  commandActionFor,
  serverNamed,
} from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';

export const DEFAULT_REPLICA_PRIORITY = '100'; // Redis's default of replica-priority
/** Returns the name under which the sentinels watch the master. */
export const sentinelMasterName = ({ config }: OfferContext): string => config?.masterName ?? 'mymaster';

/**
 * Whether the node's role can be changed now. Redis refuses REPLICAOF during a FAILOVER, and a sentinel that
 * leads a failover sends its own commands.
 */
export const canChangeRole = (node: ServerView, { sentinels }: OfferContext): boolean =>
  acceptsCommands(node) &&
  !node.relations.handsOver &&
  !sentinels.some((each) => isUp(each) && each.failover && each.failover.state !== 'wait_start');

/**
 * Returns the names of the node and of all its direct and indirect replicas. The node must not replicate any
 * of them, or replication would form a cycle.
 */
function replicationSubtree(
  node: ServerView,
  context: OfferContext,
  seen: ReadonlySet<string> = new Set(),
): ReadonlySet<string> {
  if (seen.has(node.name)) return seen;
  return replicasOf(node, context).reduce<ReadonlySet<string>>(
    (all, replica) => new Set([...all, ...replicationSubtree(replica, context, all)]),
    new Set([...seen, node.name]),
  );
}

export const replicaOfNoOne = (node: ServerView) => commandActionFor(node, 'REPLICAOF', 'NO', 'ONE');

/** Offers REPLICAOF NO ONE for a replica, if its role can be changed now. */
export const detachOffers = (node: ServerView, context: OfferContext): readonly Offer[] =>
  isReplica(node) && node.master !== null && canChangeRole(node, context)
    ? [createOffer('detach', { who: node, whom: node.master }, replicaOfNoOne(node))]
    : [];

/** Offers SENTINEL FAILOVER on this sentinel. One is enough, since a manual failover needs no agreement. */
export function sentinelFailoverOffers(sentinel: SentinelView, context: OfferContext): readonly Offer[] {
  const master = serverNamed(context, sentinel.follows);
  const candidate = serverNamed(context, sentinel.relations.wouldPromote);
  // A leader that waits for a dead replica gives way to a newer failover.
  const isBusy = ({ failover }: SentinelView): boolean =>
    failover !== null && serverNamed(context, failover.promoted)?.process !== 'dead';
  const isFree =
    acceptsCommands(sentinel) &&
    !sentinel.tilt &&
    !sentinel.failover &&
    context.sentinels.every(
      (each) => !isUp(each) || (!isBusy(each) && each.configEpoch <= sentinel.configEpoch),
    );
  if (
    !master ||
    !candidate ||
    !isFree ||
    candidate.master !== master.name ||
    (isUp(master) && !master.cutOff && !candidate.linkUp)
  )
    return [];
  // Which replica it chooses can change until the command arrives.
  const candidates = context.servers.filter(
    (node) =>
      node !== master &&
      !node.spare &&
      !sentinel.verdicts.some(({ about }) => about === node.name) &&
      node.process !== 'dead',
  );
  const isReady = (node: ServerView): boolean =>
    canTalk(sentinel, node, context) && node.condition !== 'paused' && !node.relations.locked;
  return [candidate, ...candidates].every(isReady)
    ? [
        createOffer(
          'replace',
          { who: master },
          commandActionFor(sentinel, 'SENTINEL', 'FAILOVER', sentinelMasterName(context)),
        ),
      ]
    : [];
}

/** Offers to restore the default priority of a replica whose priority is 0, which sentinels never choose. */
export const priorityOffers = (node: ServerView, { deployment }: OfferContext): readonly Offer[] =>
  deployment === 'sentinel' && isReplica(node) && node.relations.priority === 0 && acceptsCommands(node)
    ? [
        createOffer(
          'priority',
          { who: node },
          commandActionFor(node, 'CONFIG', 'SET', 'replica-priority', DEFAULT_REPLICA_PRIORITY),
        ),
      ]
    : [];

/** Returns the commands that make a sentinel forget its master and watch this one. */
export function monitorCommands(sentinel: SentinelView, master: ServerView, context: OfferContext) {
  const { config } = context;
  if (!config) return [];
  const group = sentinelMasterName(context);
  const timeouts = (['down-after-milliseconds', 'failover-timeout'] as const).flatMap((name) => [
    name,
    `${config[name]}`,
  ]);
  return [
    // A dead sentinel will read its old master from its file.
    ...(sentinel.follows === null && isUp(sentinel)
      ? []
      : [commandActionFor(sentinel, 'SENTINEL', 'REMOVE', group)]),
    commandActionFor(sentinel, 'SENTINEL', 'MONITOR', group, ...hostAndPortOf(master), `${config.quorum}`),
    commandActionFor(sentinel, 'SENTINEL', 'SET', group, ...timeouts),
  ];
}

/** Offers SENTINEL MONITOR for a sentinel that watches nothing, or watches an address without a server. */
export function monitorOffers(sentinel: SentinelView, context: OfferContext): readonly Offer[] {
  const whom = actingMaster(context);
  if (
    !context.config ||
    !whom ||
    !isUp(whom) ||
    !acceptsCommands(sentinel) ||
    serverNamed(context, sentinel.follows)
  )
    return [];
  return [createOffer('monitor', { who: sentinel, whom }, ...monitorCommands(sentinel, whom, context))];
}

/**
 * Q8. Whether the replicas of the dead master are so stale that no sentinel will choose one, however many
 * sentinels come back.
 */
export function areReplicasStale(context: OfferContext): boolean {
  const master = actingMaster(context);
  const obstacle = master?.process === 'dead' ? master.sentinelOutlook?.obstacle : null;
  if (obstacle?.type === 'tooFew') return obstacle.isTooLate === true;
  return obstacle?.type === 'noReplica' && obstacle.why === 'stale';
}

/** Returns the offers that make a sentinel force a failover, or watch a master again. */
export const sentinelRoleOffers = (sentinel: SentinelView, context: OfferContext): readonly Offer[] => [
  ...sentinelFailoverOffers(sentinel, context),
  ...monitorOffers(sentinel, context),
];

/** Offers to point the clients at this master. Without sentinels, only the user can do that. */
export const repointOffers = (node: ServerView): readonly Offer[] =>
  isUp(node) && isMaster(node) && node.isEndpoint === false
    ? [createOffer('repoint', { who: node }, { type: 'repoint', id: node.name })]
    : [];

/** Offers REPLICAOF for each running server that this one could follow without forming a cycle. */
export function followOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  if (!canChangeRole(node, context)) return [];
  const subtree = replicationSubtree(node, context);
  return context.servers
    .filter((other) => isUp(other) && !subtree.has(other.name) && other.name !== node.master)
    .toSorted((a, b) => b.slots.length - a.slots.length)
    .map((whom) =>
      createOffer('follow', { who: node, whom }, commandActionFor(node, 'REPLICAOF', ...hostAndPortOf(whom))),
    );
}
