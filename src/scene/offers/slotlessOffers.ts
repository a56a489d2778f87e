// Offers to change the master in a world without slots: by commands to the servers, or to a sentinel. Pure.
import type { SentinelView, ServerView } from '../run';
import { isMaster, isReached, isReplica, isUp, offer, placeOf, replicasOf, say, serverNamed } from './offer';
import type { Offer, World } from './offer';

const mayTake = '5000'; // ms until FAILOVER gives up

/** The old master becomes a replica of the new one, and no write is lost. */
function handedOver(to: ServerView, from: ServerView, { announced }: World): Offer {
  const [host, port] = placeOf(to);
  const known = [announced.ip || host, announced.port || port];
  return offer('promote', { who: to }, say(from, 'FAILOVER', 'TO', ...known, 'TIMEOUT', mayTake));
}

/** The node and all replicas behind it. It must not follow one of them, or they would copy each other in a circle. */
function behind(node: ServerView, world: World, seen: ReadonlySet<string> = new Set()): ReadonlySet<string> {
  if (seen.has(node.name)) return seen;
  return replicasOf(node, world).reduce<ReadonlySet<string>>(
    (all, replica) => new Set([...all, ...behind(replica, world, all)]),
    new Set([...seen, node.name]),
  );
}

function ofReplica(node: ServerView, world: World): readonly Offer[] {
  const master = serverNamed(world, node.master);
  const free = say(node, 'REPLICAOF', 'NO', 'ONE');
  if (!world.servers.some((other) => isMaster(other) && isReached(other, world)))
    return [offer('promote', { who: node }, free)];
  return [
    ...(master && isMaster(master) && isReached(master, world) && node.linkUp
      ? [handedOver(node, master, world)]
      : []),
    offer('detach', { who: node, whom: node.master }, free),
  ];
}

/** One sentinel is enough: a failover that a person orders needs no agreement. */
function replaced(
  master: ServerView | undefined,
  teller: SentinelView | undefined,
  world: World,
): readonly Offer[] {
  if (!master || !teller || !replicasOf(master, world).some((replica) => isReached(replica, world)))
    return [];
  return [offer('replace', { who: master }, say(teller, 'SENTINEL', 'FAILOVER', 'mymaster'))];
}

export const sentinelRoles = (sentinel: SentinelView, world: World): readonly Offer[] =>
  isUp(sentinel) ? replaced(serverNamed(world, sentinel.follows), sentinel, world) : [];

export function slotlessRoles(node: ServerView, world: World): readonly Offer[] {
  if (!isUp(node))
    return replicasOf(node, world)
      .filter(isUp)
      .flatMap((copy) => ofReplica(copy, world))
      .filter(({ kind }) => kind === 'promote');
  const own = behind(node, world);
  const heads = world.servers.filter(
    (other) => isUp(other) && !own.has(other.name) && other.name !== node.master,
  );
  const copies = replicasOf(node, world).filter((copy) => isReached(copy, world) && copy.linkUp);
  const teller = world.nodes.find(
    (each): each is SentinelView =>
      each.role === 'sentinel' && each.follows === node.name && isReached(each, world),
  );
  return [
    ...(isReplica(node) ? ofReplica(node, world) : copies.map((copy) => handedOver(copy, node, world))),
    ...replaced(node, teller, world),
    ...heads.map((whom) => offer('follow', { who: node, whom }, say(node, 'REPLICAOF', ...placeOf(whom)))),
  ];
}
