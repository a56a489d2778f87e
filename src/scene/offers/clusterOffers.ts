// Offers for the members of a cluster and their slots, by commands to nodes and by redis-cli --cluster. Pure.
import type { ServerView } from '../run';
import { hasSlots } from '../diagram/servers';
import {
  isMaster,
  isReached,
  isReplica,
  isStranger,
  isUp,
  offer,
  operate,
  placeOf,
  replicasOf,
  say,
  serverNamed,
} from './offer';
import type { Offer, OfferContext } from './offer';

const mastersOf = ({ servers }: OfferContext): readonly ServerView[] =>
  servers.filter((node) => isMaster(node) && hasSlots(node));

/**
 * The node to which redis-cli --cluster connects first. In the end it connects to all of them, and would wait for a frozen one.
 */
const entryFor = (context: OfferContext, but?: ServerView): ServerView | undefined =>
  context.servers.some(({ process }) => process === 'frozen')
    ? undefined
    : mastersOf(context).find((node) => node !== but && isReached(node, context));

/** Whether enough masters can vote. */
const hasMajority = (context: OfferContext): boolean => {
  const masters = mastersOf(context);
  return masters.filter((node) => isReached(node, context)).length > masters.length / 2;
};

/** A replica takes over with its master's help, without it (FORCE), or without any votes (TAKEOVER). */
function promotions(node: ServerView, context: OfferContext): readonly Offer[] {
  const master = serverNamed(context, node.master);
  const isHeard = master !== undefined && isReached(master, context) && !master.failed && node.linkUp;
  const who = { who: node };
  const forced = say(node, 'CLUSTER', 'FAILOVER', 'FORCE');
  const canWin = isReached(node, context) && hasMajority(context);
  return [
    ...(canWin ? [offer('promote', who, isHeard ? say(node, 'CLUSTER', 'FAILOVER') : forced)] : []),
    ...(canWin && isHeard ? [offer('promoteUnasked', { who: node, whom: master }, forced)] : []),
    offer('promoteUnvoted', who, say(node, 'CLUSTER', 'FAILOVER', 'TAKEOVER')),
  ];
}

function followings(node: ServerView, context: OfferContext): readonly Offer[] {
  return mastersOf(context)
    .filter((whom) => whom !== node && whom.name !== node.master && isReached(whom, context))
    .map((whom) => offer('follow', { who: node, whom }, say(node, 'CLUSTER', 'REPLICATE', whom.id)));
}

/** Two nodes that do not know each other: one of them is new, or was forgotten. */
function meetings(node: ServerView, { servers }: OfferContext): readonly Offer[] {
  return servers
    .filter((whom) => whom !== node && isUp(whom) && (whom.knows !== node.knows || isStranger(node)))
    .map((whom) => offer('meet', { who: node, whom }, say(node, 'CLUSTER', 'MEET', ...placeOf(whom))));
}

/** All nodes that know it are told to forget it, except its replicas. */
function forgetting(node: ServerView, context: OfferContext): readonly Offer[] {
  const others = context.servers.filter(
    (other) => other !== node && isUp(other) && !isStranger(other) && other.master !== node.name,
  );
  const isKnown = isUp(node) ? others.some(({ knows }) => knows >= node.knows) : node.state !== 'dead';
  if (!isKnown || others.length === 0) return [];
  return [offer('forget', { who: node }, ...others.map((other) => say(other, 'CLUSTER', 'FORGET', node.id)))];
}

function joinings(node: ServerView, context: OfferContext): readonly Offer[] {
  const entry = entryFor(context, node);
  if (!entry) return [];
  const heads = mastersOf(context).filter((whom) => isReached(whom, context));
  return [
    offer('join', { who: node }, operate('add-node', node.name, entry.name)),
    ...heads.map((whom) =>
      offer(
        'joinAsReplica',
        { who: node, whom },
        operate('add-node', node.name, whom.name, '--cluster-slave', '--cluster-master-id', whom.name),
      ),
    ),
  ];
}

/** A master with slots is removed in two steps: first its slots go to the others. */
function leaving(node: ServerView, context: OfferContext): readonly Offer[] {
  const entry = entryFor(context, node);
  if (!entry) return [];
  if (!hasSlots(node)) return [offer('remove', { who: node }, operate('del-node', entry.name, node.name))];
  return isHealthy(context)
    ? [offer('empty', { who: node }, operate('rebalance', entry.name, '--cluster-weight', `${node.name}=0`))]
    : [];
}

/** Its replicas, each with the gentlest way to promote it. */
const heirs = (node: ServerView, context: OfferContext): readonly Offer[] =>
  replicasOf(node, context)
    .filter(isUp)
    .flatMap((replica) => promotions(replica, context).slice(0, 1));

export function clusterRoles(node: ServerView, context: OfferContext): readonly Offer[] {
  if (!isUp(node))
    return hasSlots(node) ? heirs(node, context) : isStranger(node) ? [] : forgetting(node, context);
  if (isStranger(node)) return [...joinings(node, context), ...meetings(node, context)];
  const isFree = isReplica(node) || !hasSlots(node);
  return [
    ...(isReplica(node) ? promotions(node, context) : []),
    ...heirs(node, context),
    ...(isFree ? followings(node, context) : []),
    ...leaving(node, context),
    ...(isFree ? forgetting(node, context) : []),
    ...meetings(node, context),
  ];
}

const isReachable = (context: OfferContext): boolean =>
  mastersOf(context).every((node) => isReached(node, context));

/** Slots can move only while all masters run and all members know each other. */
function isHealthy(context: OfferContext): boolean {
  const running = context.servers.filter((node) => isUp(node) && !isStranger(node));
  return isReachable(context) && new Set(running.map(({ knows }) => knows)).size === 1;
}

const slotsOf = ({ slots }: ServerView): number =>
  slots.reduce((sum, [first, last]) => sum + last - first + 1, 0);
const tolerated = 0.02; // of a master's share: redis-cli does not move fewer

function isUneven(context: OfferContext): boolean {
  const masters = context.servers.filter((node) => isMaster(node) && isUp(node) && !isStranger(node));
  const share = 16_384 / masters.length;
  return masters.some((node) => Math.abs(slotsOf(node) - share) > share * tolerated);
}

/** Offers for the whole cluster. */
export function cluster(context: OfferContext): readonly Offer[] {
  const entry = entryFor(context);
  if (!entry) return [];
  const evened = operate('rebalance', entry.name, '--cluster-use-empty-masters');
  return [
    ...(isHealthy(context) && isUneven(context) ? [offer('rebalance', {}, evened)] : []),
    ...(isReachable(context) ? [offer('repair', {}, operate('fix', entry.name))] : []),
  ];
}
