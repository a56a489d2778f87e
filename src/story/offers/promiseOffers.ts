// The offers about the durability of writes: WAIT, min-replicas-to-write, persistence and the memory limit.
// Pure.
import { keySlot } from '../../engine';
import type { Action } from '../../engine/record';
import type { ServerView } from '../state/run';
import { hasSlots } from '../state/servers';
import { isMaster, obeys, offer, replicasOf, say } from './offer';
import type { Offer, OfferContext } from './offer';

/** Returns a key that hashes to one of the node's slots. Outside a cluster, any key will do. */
function keyFor(node: ServerView): string {
  for (let n = 0; hasSlots(node) && n < 1_000_000; n++) {
    const key = n === 0 ? 'waited' : `waited:${n}`;
    const slot = keySlot(key);
    if (node.slots.some(([first, last]) => slot >= first && slot <= last)) return key;
  }
  return 'waited';
}

/** Returns the actions for a write followed by WAIT. The answer may come later than a client's timeout. */
export const waitFor = (node: ServerView, replicas: string, timeoutMs: string): readonly Action[] => [
  say(node, 'SET', keyFor(node), '1'),
  { type: 'command', id: node.name, argv: ['WAIT', replicas, timeoutMs], wait: false },
];

const configSet = (node: ServerView, ...pairs: readonly string[]): Action =>
  say(node, 'CONFIG', 'SET', ...pairs);

/**
 * Builds an offer that changes the persistence settings. It also rewrites redis.conf, so that they hold after
 * a restart.
 */
const kept = (
  kind: 'keepNothing' | 'keepRdb' | 'keepAof',
  node: ServerView,
  save: string,
  log: 'yes' | 'no',
) =>
  offer(
    kind,
    { who: node },
    configSet(node, 'save', save, 'appendonly', log),
    say(node, 'CONFIG', 'REWRITE'),
  );

const persistenceOffers = (node: ServerView): readonly Offer[] => [
  kept('keepNothing', node, '', 'no'),
  kept('keepRdb', node, '5 1', 'no'),
  kept('keepAof', node, '', 'yes'),
];

/**
 * The `maxmemory` values on offer, from the memory of an empty server to more than a workload's keys need. 0
 * is no limit.
 */
const sizes = [900 << 10, 950 << 10, 1 << 20, 4 << 20, 0];
const guards = [0, 1, 2];

const takesWrites = (node: ServerView, { deployment }: OfferContext): boolean =>
  node.condition === null &&
  (deployment !== 'sentinel' || hasSlots(node) || node.cutOff) &&
  (deployment !== 'cluster' || (hasSlots(node) && node.claims === null && node.clusterState === 'ok'));

export function promiseOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  if (!obeys(node)) return [];
  const hasReplicas = isMaster(node) && replicasOf(node, context).length > 0;
  return [
    ...(hasReplicas && takesWrites(node, context)
      ? [offer('wait', { who: node, amount: 1 }, ...waitFor(node, '1', '1000'))]
      : []),
    ...(hasReplicas ? guards : node.refusesWrites ? [0] : []).map((amount) =>
      offer('guard', { who: node, amount }, configSet(node, 'min-replicas-to-write', `${amount}`)),
    ),
    ...(context.config?.lab ? [] : persistenceOffers(node)), // there the next start reads a person's own file and flags
    ...sizes
      .filter((amount) => amount !== node.maxmemory && (amount === 0 || amount > node.memory))
      .map((amount) =>
        offer(
          'memory',
          { who: node, amount },
          configSet(node, 'maxmemory', amount === 0 ? '0' : `${amount >> 10}kb`),
        ),
      ),
  ];
}
