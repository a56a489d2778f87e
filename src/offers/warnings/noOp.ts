// Checks whether an offer would change nothing in the other of two compared worlds, because it is refused or
// already done there. Pure.
import type { Action } from '../../engine/record.ts';
import { isMaster, isReplica, acceptsCommands } from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { isUp } from '../../story/state/run.ts';
import type { NodeView } from '../../story/state/run.ts';

function isNoOpCommand(
  node: NodeView,
  argv: readonly string[],
  { deployment, servers }: OfferContext,
): boolean {
  const line = argv.join(' ');
  const isCluster = deployment === 'cluster';
  if (argv[0] === 'CLUSTER' && !isCluster) return true;
  if (isCluster && (argv[0] === 'REPLICAOF' || argv[0] === 'FAILOVER')) return true;
  // A command that has to wait may find the server in another role.
  if (!acceptsCommands(node)) return false;
  if (line.startsWith('CLUSTER FAILOVER') || line === 'REPLICAOF NO ONE') return isMaster(node);
  if (argv[0] === 'REPLICAOF' && node.role === 'replica')
    return servers.some(({ name, address }) => name === node.master && address === argv.slice(1).join(':'));
  return line.startsWith('FAILOVER TO') && isReplica(node);
}

function isNoOpAction(action: Action, own: OfferContext, other: OfferContext): boolean {
  if (action.type !== 'command' && action.type !== 'restart' && action.type !== 'thaw') return false;
  const node = other.nodes.find(({ name }) => name === action.id);
  if (!node) return own.nodes.some(({ name }) => name === action.id); // else it may be a zone or a client
  return action.type === 'command' ? isNoOpCommand(node, action.argv, other) : isUp(node);
}

/** Whether all actions of an offer made in the world `own` would do nothing in the world `other`. */
export const isNoOpInOtherWorld = ({ actions }: Offer, own: OfferContext, other: OfferContext): boolean =>
  actions.every((action) => isNoOpAction(action, own, other));
