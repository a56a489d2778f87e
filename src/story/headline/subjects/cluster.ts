// The subject of each headline of a cluster. The nodes that the headline names come first. Pure.
import type { Situation } from '../../../i18n';
import { isUp, namesOf } from '../../state/run';
import { wholeWorld } from '../subject';
import type { Subject } from '../subject';
import { isOwner, named } from '../cluster/nodes';
import { predecessorOf } from '../cluster/outcome';
import type { Known } from '../../state/facts';
import { about, atRisk, link, links, request, sharedSubjects, sync, vote } from './shared';
import type { Subjects } from './shared';

const voters = ({ nodes }: Known) => namesOf(nodes.filter((node) => isUp(node) && isOwner(node)));

const replicasOf = (masters: readonly string[], { nodes }: Known) =>
  namesOf(nodes.filter(({ master }) => masters.includes(master ?? '')));

const promotion = (nodes: readonly string[], facts: Known): Subject => ({
  ...about(nodes, ...nodes.map((name) => predecessorOf(name, facts))),
  message: 'redirect',
});

const gossip: typeof about = (...names) => ({ ...about(...names), message: 'gossip' });

function move({ from, to }: { from: string | null; to: string | null }, { nodes }: Known): Subject {
  const all = nodes.flatMap(({ name, movesSlotsTo }) => (movesSlotsTo ? [name, movesSlotsTo] : []));
  return { ...about(from, to, all), message: 'migration' };
}

const transfer: typeof move = ({ from, to }, facts) => ({
  ...move({ from, to }, facts),
  ...(from && to && { link: [from, to] }),
});

export const clusterSubjects: Subjects<Situation> = {
  ...sharedSubjects,
  quiet: () => wholeWorld,
  ready: () => wholeWorld,
  unformed: () => gossip(),
  unowned: () => wholeWorld,
  recovered: () => wholeWorld,
  nobodyLeft: () => wholeWorld,
  lagging: ({ replicas, masters, node, master, behind }, facts) =>
    behind > 0
      ? { ...link({ node, master }), ...about(node, master, replicas) }
      : links(replicas, masters, facts),
  unfed: link,
  unnoticed: ({ nodes }) => about(nodes),
  suspected: ({ node }, facts) =>
    about(
      node,
      voters(facts).filter((name) => named(facts, node)?.suspectedBy.includes(name)),
    ),
  failed: ({ nodes }, facts) => about(nodes, replicasOf(nodes, facts)),
  undecided: ({ node }) => about(node),
  stranded: ({ heir, node }) => about(heir, node),
  asksVotes: ({ nodes, masters }, facts) => vote(nodes, masters, voters(facts)),
  retry: ({ replica, node }, facts) => vote(replica, node, voters(facts)),
  newAddresses: ({ nodes }) => about(nodes),
  noQuorum: ({ nodes }, facts) => about(nodes, voters(facts)),
  minority: ({ nodes }) => about(nodes),
  noReplica: ({ nodes }, facts) => about(nodes, replicasOf(nodes, facts)),
  replicaCutOff: ({ replica, node }) => about(replica, node),
  dataTooOld: ({ replica, node }) => about(replica, node),
  forbidden: ({ replica, node }) => about(replica, node),
  forgotten: ({ node, by }) => gossip(node, by),
  switchover: ({ nodes }, facts) => promotion(nodes, facts),
  promoted: ({ nodes }, facts) => promotion(nodes, facts),
  returning: ({ node }) => about(node),
  twoMasters: ({ node, master }) => about(node, master),
  rejoined: link,
  manualFailover: link,
  handedOver: ({ node, master }) => about(node, master),
  notHandedOver: link,
  moving: transfer,
  migrating: transfer,
  openSlot: move,
  astray: atRisk,
  drained: link,
  reset: ({ node, heir }) => about(node, heir),
  separate: ({ node }) => about(node),
  newcomer: ({ node }) => gossip(node),
  follows: link,
  redirected: ({ by, to }) => request(by, to),
  doubted: ({ nodes }) => about(nodes),
  unsynced: sync,
  replicaAway: ({ nodes, masters }) => about(nodes, masters),
  orphaned: ({ node, master }, { nodes }) =>
    about(
      node,
      master,
      nodes.flatMap((one) => (one.master === master ? one.name : [])),
    ),
  clusterDown: ({ nodes }) => request(nodes),
};
