// Offers to change the master in a world without slots: by commands to the servers, or to a sentinel. Pure.
import type { SentinelView, ServerView } from '../run';
import { isMaster, isReached, isReplica, isUp, offer, placeOf, replicasOf, say, serverNamed } from './offer';
import type { Offer, OfferContext } from './offer';

const mayTake = '5000'; // ms until FAILOVER gives up

/** The old master becomes a replica of the new one, and no write is lost. */
function handedOver(to: ServerView, from: ServerView, { announced }: OfferContext): Offer {
  const [host, port] = placeOf(to);
  const known = [announced.ip || host, announced.port || port];
  return offer('promote', { who: to }, say(from, 'FAILOVER', 'TO', ...known, 'TIMEOUT', mayTake));
}

/** The node and all replicas behind it. It must not follow one of them, or they would copy each other in a circle. */
function behind(
  node: ServerView,
  context: OfferContext,
  seen: ReadonlySet<string> = new Set(),
): ReadonlySet<string> {
  if (seen.has(node.name)) return seen;
  return replicasOf(node, context).reduce<ReadonlySet<string>>(
    (all, replica) => new Set([...all, ...behind(replica, context, all)]),
    new Set([...seen, node.name]),
  );
}

function ofReplica(node: ServerView, context: OfferContext): readonly Offer[] {
  const master = serverNamed(context, node.master);
  const free = say(node, 'REPLICAOF', 'NO', 'ONE');
  if (!context.servers.some((other) => isMaster(other) && isReached(other, context)))
    return [offer('promote', { who: node }, free)];
  return [
    ...(master && isMaster(master) && isReached(master, context) && node.linkUp
      ? [handedOver(node, master, context)]
      : []),
    offer('detach', { who: node, whom: node.master }, free),
  ];
}

/** One sentinel is enough: a failover that a person orders needs no agreement. */
function replaced(
  master: ServerView | undefined,
  teller: SentinelView | undefined,
  context: OfferContext,
): readonly Offer[] {
  if (!master || !teller || !replicasOf(master, context).some((replica) => isReached(replica, context)))
    return [];
  return [offer('replace', { who: master }, say(teller, 'SENTINEL', 'FAILOVER', 'mymaster'))];
}

export const sentinelRoles = (sentinel: SentinelView, context: OfferContext): readonly Offer[] =>
  isUp(sentinel) ? replaced(serverNamed(context, sentinel.follows), sentinel, context) : [];

/** Without sentinels, only a person can tell the clients of another master. */
const repointing = (node: ServerView): readonly Offer[] =>
  isMaster(node) && node.isEndpoint === false
    ? [offer('repoint', { who: node }, { type: 'repoint', id: node.name })]
    : [];

export function slotlessRoles(node: ServerView, context: OfferContext): readonly Offer[] {
  if (!isUp(node))
    return replicasOf(node, context)
      .filter(isUp)
      .flatMap((copy) => ofReplica(copy, context))
      .filter(({ kind }) => kind === 'promote');
  const own = behind(node, context);
  const heads = context.servers.filter(
    (other) => isUp(other) && !own.has(other.name) && other.name !== node.master,
  );
  const copies = replicasOf(node, context).filter((copy) => isReached(copy, context) && copy.linkUp);
  const teller = context.nodes.find(
    (each): each is SentinelView =>
      each.role === 'sentinel' && each.follows === node.name && isReached(each, context),
  );
  return [
    ...(isReplica(node) ? ofReplica(node, context) : copies.map((copy) => handedOver(copy, node, context))),
    ...repointing(node),
    ...replaced(node, teller, context),
    ...heads.map((whom) => offer('follow', { who: node, whom }, say(node, 'REPLICAOF', ...placeOf(whom)))),
  ];
}
