// The offers about the durability of writes: WAIT, min-replicas-to-write, persistence and the memory limit.
// Pure.
import { keySlot } from '../../engine/server/keyspace/slot';
import type { Action } from '../../engine/record';
import type { ServerView } from '../../story/state/run';
import { hasSlots } from '../../story/state/servers';
import { isMaster, acceptsCommands, createOffer, replicasOf, commandActionFor } from '../actions/offer';
import type { Offer, OfferContext } from '../actions/offer';

/** Returns a key that hashes to one of the node's slots. Outside a cluster, any key will do. */
function keyOwnedBy(node: ServerView): string {
  for (let n = 0; hasSlots(node) && n < 1_000_000; n++) {
    const key = n === 0 ? 'waited' : `waited:${n}`;
    const slot = keySlot(key);
    if (node.slots.some(([first, last]) => slot >= first && slot <= last)) return key;
  }
  return 'waited';
}

/** Returns the actions for a write followed by WAIT. The answer may come later than a client's timeout. */
export const writeAndWaitActions = (
  node: ServerView,
  replicas: string,
  timeoutMs: string,
): readonly Action[] => [
  commandActionFor(node, 'SET', keyOwnedBy(node), '1'),
  { type: 'command', id: node.name, argv: ['WAIT', replicas, timeoutMs], wait: false },
];

const configSet = (node: ServerView, ...pairs: readonly string[]): Action =>
  commandActionFor(node, 'CONFIG', 'SET', ...pairs);

/**
 * Builds an offer that changes the persistence settings. It also rewrites redis.conf, so that they hold after
 * a restart.
 */
const persistenceOffer = (
  kind: 'keepNothing' | 'keepRdb' | 'keepAof',
  node: ServerView,
  save: string,
  log: 'yes' | 'no',
) =>
  createOffer(
    kind,
    { who: node },
    configSet(node, 'save', save, 'appendonly', log),
    commandActionFor(node, 'CONFIG', 'REWRITE'),
  );

const persistenceOffers = (node: ServerView): readonly Offer[] => [
  persistenceOffer('keepNothing', node, '', 'no'),
  persistenceOffer('keepRdb', node, '5 1', 'no'),
  persistenceOffer('keepAof', node, '', 'yes'),
];

/**
 * The `maxmemory` values that the user can choose, in bytes. They range from the memory of an empty server to
 * more than a workload's keys need. 0 is no limit.
 */
const MAXMEMORY_CHOICES = [900 << 10, 950 << 10, 1 << 20, 4 << 20, 0];
const MIN_REPLICAS_CHOICES = [0, 1, 2];

const takesWrites = (node: ServerView, { deployment }: OfferContext): boolean =>
  node.condition === null &&
  (deployment !== 'sentinel' || hasSlots(node) || node.cutOff) &&
  (deployment !== 'cluster' || (hasSlots(node) && node.claims === null && node.clusterState === 'ok'));

/**
 * Returns a server's offers about durability: a write with WAIT, min-replicas-to-write, persistence and
 * maxmemory.
 */
export function durabilityOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  if (!acceptsCommands(node)) return [];
  const hasReplicas = isMaster(node) && replicasOf(node, context).length > 0;
  return [
    ...(hasReplicas && takesWrites(node, context)
      ? [createOffer('wait', { who: node, amount: 1 }, ...writeAndWaitActions(node, '1', '1000'))]
      : []),
    ...(hasReplicas ? MIN_REPLICAS_CHOICES : node.refusesWrites ? [0] : []).map((amount) =>
      createOffer('guard', { who: node, amount }, configSet(node, 'min-replicas-to-write', `${amount}`)),
    ),
    ...(context.config?.lab ? [] : persistenceOffers(node)), // there the next start reads a person's own file and flags
    ...MAXMEMORY_CHOICES.filter(
      (amount) => amount !== node.maxmemory && (amount === 0 || amount > node.memory),
    ).map((amount) =>
      createOffer(
        'memory',
        { who: node, amount },
        configSet(node, 'maxmemory', amount === 0 ? '0' : `${amount >> 10}kb`),
      ),
    ),
  ];
}
