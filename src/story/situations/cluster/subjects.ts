// The subject of each headline of a cluster: the nodes, link and kind of message that the picture emphasises.
// The nodes that the headline names come first. Pure.
import type { Situation } from '../../../i18n';
import { isUp, namesOf } from '../../state/run';
import { WHOLE_WORLD_SUBJECT } from '../../subjects/subject';
import type { Subject } from '../../subjects/subject';
import { isSlotOwner, findServerByName } from '../anyDeployment/nodes';
import { replacedMasterOf } from './outcome';
import type { RunFacts } from '../../state/facts';
import {
  nodesSubject,
  replicationLinkSubject,
  replicasSubject,
  requestSubject,
  sharedSubjects,
  resyncSubject,
  voteSubject,
} from '../../subjects/shared';
import type { SubjectTable } from '../../subjects/shared';

const votingMasters = ({ nodes }: RunFacts) =>
  namesOf(nodes.filter((node) => isUp(node) && isSlotOwner(node)));

const replicasOf = (masters: readonly string[], { nodes }: RunFacts) =>
  namesOf(nodes.filter(({ master }) => masters.includes(master ?? '')));

/** Returns a subject with new masters and the masters that they replaced. */
const promotionSubject = (nodes: readonly string[], facts: RunFacts): Subject =>
  nodesSubject(nodes, ...nodes.map((name) => replacedMasterOf(name, facts)));

const gossipSubject: typeof nodesSubject = (...names) => ({ ...nodesSubject(...names), message: 'gossip' });

/**
 * Returns a subject with the source and the target of a slot migration, followed by those of all other
 * migrations.
 */
function slotMoveSubject(
  { from, to }: { from: string | null; to: string | null },
  { nodes }: RunFacts,
): Subject {
  const all = nodes.flatMap(({ name, movesSlotsTo }) => (movesSlotsTo ? [name, movesSlotsTo] : []));
  return { ...nodesSubject(from, to, all), message: 'migration' };
}

/**
 * Returns the subject for a slot migration that is moving keys now. It also emphasises the link from source
 * to target.
 */
const slotTransferSubject: typeof slotMoveSubject = ({ from, to }, facts) => ({
  ...slotMoveSubject({ from, to }, facts),
  ...(from && to && { link: [from, to] }),
});

/**
 * The function that returns the subject, for each type of situation. i18n/texts/story/situation.ts explains the types and
 * their fields.
 */
export const clusterSubjects: SubjectTable<Situation> = {
  ...sharedSubjects,
  quiet: () => WHOLE_WORLD_SUBJECT,
  ready: () => WHOLE_WORLD_SUBJECT,
  unformed: () => gossipSubject(),
  unowned: () => WHOLE_WORLD_SUBJECT,
  recovered: () => WHOLE_WORLD_SUBJECT,
  nobodyLeft: () => WHOLE_WORLD_SUBJECT,
  lagging: ({ replicas, masters, node, master, behind }, facts) =>
    behind > 0
      ? { ...replicationLinkSubject({ node, master }), ...nodesSubject(node, master, replicas) }
      : replicasSubject(replicas, masters, facts),
  unfed: replicationLinkSubject,
  unnoticed: ({ nodes }) => nodesSubject(nodes),
  suspected: ({ node }, facts) =>
    nodesSubject(
      node,
      votingMasters(facts).filter((name) => findServerByName(facts, node)?.suspectedBy.includes(name)),
    ),
  failed: ({ nodes }, facts) => nodesSubject(nodes, replicasOf(nodes, facts)),
  undecided: ({ node }) => nodesSubject(node),
  stranded: ({ heir, node }) => nodesSubject(heir, node),
  asksVotes: ({ nodes, masters }, facts) => voteSubject(nodes, masters, votingMasters(facts)),
  retry: ({ replica, node }, facts) => voteSubject(replica, node, votingMasters(facts)),
  newAddresses: ({ nodes }) => nodesSubject(nodes),
  noQuorum: ({ nodes }, facts) => nodesSubject(nodes, votingMasters(facts)),
  minority: ({ nodes }) => nodesSubject(nodes),
  noReplica: ({ nodes }, facts) => nodesSubject(nodes, replicasOf(nodes, facts)),
  replicaCutOff: ({ replica, node }) => nodesSubject(replica, node),
  dataTooOld: ({ replica, node }) => nodesSubject(replica, node),
  forbidden: ({ replica, node }) => nodesSubject(replica, node),
  forgotten: ({ node, by }) => gossipSubject(node, by),
  switchover: ({ nodes }, facts) => promotionSubject(nodes, facts),
  promoted: ({ nodes }, facts) => promotionSubject(nodes, facts),
  returning: ({ node }) => nodesSubject(node),
  twoMasters: ({ node, master }) => nodesSubject(node, master),
  rejoined: replicationLinkSubject,
  manualFailover: replicationLinkSubject,
  handedOver: ({ node, master }) => nodesSubject(node, master),
  notHandedOver: replicationLinkSubject,
  moving: slotTransferSubject,
  migrating: slotTransferSubject,
  openSlot: slotMoveSubject,
  drained: replicationLinkSubject,
  reset: ({ node, heir }) => nodesSubject(node, heir),
  separate: ({ node }) => nodesSubject(node),
  newcomer: ({ node }) => gossipSubject(node),
  follows: replicationLinkSubject,
  redirected: ({ by, to }) => requestSubject(by, to),
  doubted: ({ nodes }) => nodesSubject(nodes),
  unsynced: resyncSubject,
  replicaAway: ({ nodes, masters }) => nodesSubject(nodes, masters),
  orphaned: ({ node, master }, { nodes }) =>
    nodesSubject(
      node,
      master,
      nodes.flatMap((one) => (one.master === master ? one.name : [])),
    ),
  clusterDown: ({ nodes }) => requestSubject(nodes),
};
