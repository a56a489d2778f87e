// The subject of each headline of a cluster: the nodes, link and kind of message that the picture emphasises.
// The nodes that the headline names come first. Pure.
import type { Situation } from '../../../i18n/index.ts';
import type { UnfitReason } from '../../../i18n/texts/stage/stage.ts';
import { isUp, namesOf } from '../../state/run.ts';
import type { Subject } from '../../subjects/subject.ts';
import { isSlotOwner, findServerByName } from '../anyDeployment/nodes.ts';
import { replacedMasterOf } from './outcome.ts';
import { latestNoteBy } from '../../state/facts.ts';
import type { RunFacts } from '../../state/facts.ts';
import {
  nodesSubject,
  replicationLinkSubject,
  replicasSubject,
  requestSubject,
  sharedSubjects,
  resyncSubject,
  voteSubject,
} from '../../subjects/shared.ts';
import type { SubjectTable } from '../../subjects/shared.ts';

const votingMasters = ({ nodes }: RunFacts) =>
  namesOf(nodes.filter((node) => isUp(node) && isSlotOwner(node)));

const replicasOf = (masters: readonly string[], { nodes }: RunFacts) =>
  namesOf(nodes.filter(({ master }) => masters.includes(master ?? '')));

/** Returns a subject with new masters, the masters that they replaced, and the votes that have elected them. */
function promotionSubject(nodes: readonly string[], facts: RunFacts): Subject {
  const elected = nodes.flatMap((name) => {
    // A TAKEOVER needs no votes, and its note comes after those of any earlier election.
    const last = latestNoteBy(facts.notes, name, 'voteCounted', 'manualFailoverStarted');
    return last?.type === 'voteCounted' && last.votes >= last.needed ? [[name, last.needed] as const] : [];
  });
  return {
    ...nodesSubject(nodes, ...nodes.map((name) => replacedMasterOf(name, facts))),
    ...(elected.length > 0 && { elected: Object.fromEntries(elected) }),
  };
}

/**
 * Returns the subject for a replica that may not take over. Its reason is shown only once the master is marked
 * as failed, since no replica asks for votes before that.
 */
const unfitSubject = (replica: string, master: string, why: UnfitReason, facts: RunFacts): Subject => ({
  ...nodesSubject(replica, master),
  ...(findServerByName(facts, master)?.failed && { unfit: { node: replica, why } }),
});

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

/** The subjects of the situations that need their own. i18n/texts/story/situation.ts has the types. */
export const clusterSubjects: SubjectTable<Situation> = {
  ...sharedSubjects,
  unformed: (_, { nodes }) => (nodes.some(({ knows }) => knows > 1) ? gossipSubject() : nodesSubject()),
  lagging: ({ replicas, masters, node, master, behind }, facts) =>
    behind > 0
      ? { ...replicationLinkSubject({ node, master }), ...nodesSubject(node, master, replicas) }
      : replicasSubject(replicas, masters, facts),
  unfed: replicationLinkSubject,
  suspected: ({ node }, facts) =>
    nodesSubject(
      node,
      votingMasters(facts).filter((name) => findServerByName(facts, node)?.suspectedBy.includes(name)),
    ),
  failed: ({ nodes }, facts) => nodesSubject(nodes, replicasOf(nodes, facts)),
  stranded: ({ heir, node }) => nodesSubject(heir, node),
  asksVotes: ({ nodes, masters }, facts) => voteSubject(nodes, masters, votingMasters(facts)),
  retry: ({ replica, node }, facts) => voteSubject(replica, node, votingMasters(facts)),
  noQuorum: ({ nodes }, facts) => nodesSubject(nodes, votingMasters(facts)),
  noReplica: ({ nodes }, facts) => nodesSubject(nodes, replicasOf(nodes, facts)),
  dataTooOld: ({ replica, node, never }, facts) =>
    unfitSubject(replica, node, never ? 'neverSynced' : 'dataTooOld', facts),
  forbidden: ({ replica, node }, facts) => unfitSubject(replica, node, 'forbidden', facts),
  switchover: ({ nodes }, facts) => promotionSubject(nodes, facts),
  promoted: ({ nodes }, facts) => promotionSubject(nodes, facts),
  rejoined: replicationLinkSubject,
  manualFailover: replicationLinkSubject,
  notHandedOver: replicationLinkSubject,
  moving: slotTransferSubject,
  migrating: slotTransferSubject,
  openSlot: slotMoveSubject,
  drained: replicationLinkSubject,
  reset: ({ node, heir }) => nodesSubject(node, heir),
  newcomer: ({ node }) => gossipSubject(node),
  follows: replicationLinkSubject,
  redirected: ({ by, to }) => requestSubject(by, to),
  unsynced: resyncSubject,
  replicaAway: ({ nodes, masters }) => nodesSubject(nodes, masters),
  orphaned: ({ node, master }, facts) => nodesSubject(node, master, replicasOf([master], facts)),
  clusterDown: ({ nodes }) => requestSubject(nodes),
};
