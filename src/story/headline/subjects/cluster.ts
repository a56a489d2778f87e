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

const promotion = (nodes: readonly string[], known: Known): Subject => ({
  ...about(nodes, ...nodes.map((name) => predecessorOf(name, known))),
  message: 'redirect',
});

const gossip: typeof about = (...names) => ({ ...about(...names), message: 'gossip' });

function move({ from, to }: { from: string | null; to: string | null }, { nodes }: Known): Subject {
  const all = nodes.flatMap(({ name, movesSlotsTo }) => (movesSlotsTo ? [name, movesSlotsTo] : []));
  return { ...about(from, to, all), message: 'migration' };
}

const transfer: typeof move = ({ from, to }, known) => ({
  ...move({ from, to }, known),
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
  lagging: ({ replicas, masters, node, master, behind }, known) =>
    behind > 0
      ? { ...link({ node, master }), ...about(node, master, replicas) }
      : links(replicas, masters, known),
  unfed: link,
  unnoticed: ({ nodes }) => about(nodes),
  suspected: ({ node }, known) =>
    about(
      node,
      voters(known).filter((name) => named(known, node)?.suspectedBy.includes(name)),
    ),
  failed: ({ nodes }, known) => about(nodes, replicasOf(nodes, known)),
  undecided: ({ node }) => about(node),
  stranded: ({ heir, node }) => about(heir, node),
  asksVotes: ({ nodes, masters }, known) => vote(nodes, masters, voters(known)),
  retry: ({ replica, node }, known) => vote(replica, node, voters(known)),
  newAddresses: ({ nodes }) => about(nodes),
  noQuorum: ({ nodes }, known) => about(nodes, voters(known)),
  minority: ({ nodes }) => about(nodes),
  noReplica: ({ nodes }, known) => about(nodes, replicasOf(nodes, known)),
  replicaCutOff: ({ replica, node }) => about(replica, node),
  dataTooOld: ({ replica, node }) => about(replica, node),
  forbidden: ({ replica, node }) => about(replica, node),
  forgotten: ({ node, by }) => gossip(node, by),
  switchover: ({ nodes }, known) => promotion(nodes, known),
  promoted: ({ nodes }, known) => promotion(nodes, known),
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
