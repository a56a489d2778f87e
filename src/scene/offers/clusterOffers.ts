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
import type { Offer, World } from './offer';

const mastersOf = ({ servers }: World): readonly ServerView[] =>
  servers.filter((node) => isMaster(node) && hasSlots(node));

/**
 * The node to which redis-cli --cluster connects first. In the end it connects to all of them, and would wait for a frozen one.
 */
const entryFor = (world: World, but?: ServerView): ServerView | undefined =>
  world.servers.some(({ process }) => process === 'frozen')
    ? undefined
    : mastersOf(world).find((node) => node !== but && isReached(node, world));

/** Whether enough masters can vote. */
const hasMajority = (world: World): boolean => {
  const masters = mastersOf(world);
  return masters.filter((node) => isReached(node, world)).length > masters.length / 2;
};

/** A replica takes over with its master's help, without it (FORCE), or without any votes (TAKEOVER). */
function promotions(node: ServerView, world: World): readonly Offer[] {
  const master = serverNamed(world, node.master);
  const isHeard = master !== undefined && isReached(master, world) && !master.failed && node.linkUp;
  const who = { who: node };
  const forced = say(node, 'CLUSTER', 'FAILOVER', 'FORCE');
  const canWin = isReached(node, world) && hasMajority(world);
  return [
    ...(canWin ? [offer('promote', who, isHeard ? say(node, 'CLUSTER', 'FAILOVER') : forced)] : []),
    ...(canWin && isHeard ? [offer('promoteUnasked', { who: node, whom: master }, forced)] : []),
    offer('promoteUnvoted', who, say(node, 'CLUSTER', 'FAILOVER', 'TAKEOVER')),
  ];
}

function followings(node: ServerView, world: World): readonly Offer[] {
  return mastersOf(world)
    .filter((whom) => whom !== node && whom.name !== node.master && isReached(whom, world))
    .map((whom) => offer('follow', { who: node, whom }, say(node, 'CLUSTER', 'REPLICATE', whom.id)));
}

/** Two nodes that do not know each other: one of them is new, or was forgotten. */
function meetings(node: ServerView, { servers }: World): readonly Offer[] {
  return servers
    .filter((whom) => whom !== node && isUp(whom) && (whom.knows !== node.knows || isStranger(node)))
    .map((whom) => offer('meet', { who: node, whom }, say(node, 'CLUSTER', 'MEET', ...placeOf(whom))));
}

/** All nodes that know it are told to forget it, except its replicas. */
function forgetting(node: ServerView, world: World): readonly Offer[] {
  const others = world.servers.filter(
    (other) => other !== node && isUp(other) && !isStranger(other) && other.master !== node.name,
  );
  const isKnown = isUp(node) ? others.some(({ knows }) => knows >= node.knows) : node.state !== 'dead';
  if (!isKnown || others.length === 0) return [];
  return [offer('forget', { who: node }, ...others.map((other) => say(other, 'CLUSTER', 'FORGET', node.id)))];
}

function joinings(node: ServerView, world: World): readonly Offer[] {
  const entry = entryFor(world, node);
  if (!entry) return [];
  const heads = mastersOf(world).filter((whom) => isReached(whom, world));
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
function leaving(node: ServerView, world: World): readonly Offer[] {
  const entry = entryFor(world, node);
  if (!entry) return [];
  if (!hasSlots(node)) return [offer('remove', { who: node }, operate('del-node', entry.name, node.name))];
  return isSound(world)
    ? [offer('empty', { who: node }, operate('rebalance', entry.name, '--cluster-weight', `${node.name}=0`))]
    : [];
}

/** Its replicas, each with the gentlest way to promote it. */
const heirs = (node: ServerView, world: World): readonly Offer[] =>
  replicasOf(node, world)
    .filter(isUp)
    .flatMap((replica) => promotions(replica, world).slice(0, 1));

export function clusterRoles(node: ServerView, world: World): readonly Offer[] {
  if (!isUp(node))
    return hasSlots(node) ? heirs(node, world) : isStranger(node) ? [] : forgetting(node, world);
  if (isStranger(node)) return [...joinings(node, world), ...meetings(node, world)];
  const isFree = isReplica(node) || !hasSlots(node);
  return [
    ...(isReplica(node) ? promotions(node, world) : []),
    ...heirs(node, world),
    ...(isFree ? followings(node, world) : []),
    ...leaving(node, world),
    ...(isFree ? forgetting(node, world) : []),
    ...meetings(node, world),
  ];
}

const isReachable = (world: World): boolean => mastersOf(world).every((node) => isReached(node, world));

/** Slots can move only while all masters run and all members know each other. */
function isSound(world: World): boolean {
  const running = world.servers.filter((node) => isUp(node) && !isStranger(node));
  return isReachable(world) && new Set(running.map(({ knows }) => knows)).size === 1;
}

const slotsOf = ({ slots }: ServerView): number =>
  slots.reduce((sum, [first, last]) => sum + last - first + 1, 0);
const tolerated = 0.02; // of a master's share: redis-cli does not move fewer

function isUneven(world: World): boolean {
  const masters = world.servers.filter((node) => isMaster(node) && isUp(node) && !isStranger(node));
  const share = 16_384 / masters.length;
  return masters.some((node) => Math.abs(slotsOf(node) - share) > share * tolerated);
}

/** Offers for the whole cluster. */
export function cluster(world: World): readonly Offer[] {
  const entry = entryFor(world);
  if (!entry) return [];
  const evened = operate('rebalance', entry.name, '--cluster-use-empty-masters');
  return [
    ...(isSound(world) && isUneven(world) ? [offer('rebalance', {}, evened)] : []),
    ...(isReachable(world) ? [offer('repair', {}, operate('fix', entry.name))] : []),
  ];
}
