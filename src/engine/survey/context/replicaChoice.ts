// Why one replica won a failover, and not another. Source: SPEC E3, E4. Boundary: reads only.
import type { NodeState } from '../../cluster/cluster.ts';
import { isScaled } from '../../cluster/delay.ts';
import { addressText } from '../../kernel/state.ts';
import type { RunState } from '../../kernel/state.ts';
import type { NoteContext } from '../../record.ts';
import { replicationOffset } from '../../server/index.ts';

/** Returns the other running replicas of the winner's master that are allowed to start a failover. */
function rivalsOf({ processes }: RunState, winner: NodeState): { name: string; node: NodeState }[] {
  const { master } = winner.server;
  return processes.flatMap(({ name, kind, status, state }) => {
    if (kind !== 'node' || status !== 'up' || state === winner) return [];
    const node = state as NodeState;
    const { server, cluster } = node;
    const isSibling = master && server.master && addressText(server.master.at) === addressText(master.at);
    const mayStand = cluster.election.refusal === null && !server.parameters['cluster-replica-no-failover'];
    return isSibling && mayStand ? { name, node } : [];
  });
}

/**
 * E3, E4. Returns why the replica that is being promoted asked for votes before its rivals. It is empty if
 * there was no choice, or if the order of the replicas does not explain the result.
 */
export function electionChoice(run: RunState, winner: NodeState): NoteContext {
  const { attempt, election } = winner.cluster;
  const rivals = attempt === null && election.asked ? rivalsOf(run, winner) : [];
  const offset = replicationOffset(winner.server);
  const wasAhead = ({ server, cluster: { election: other } }: NodeState): boolean =>
    replicationOffset(server) > offset || (other.asked && other.started < election.started);
  if (rivals.length === 0 || rivals.some(({ node }) => wasAhead(node))) return {};
  const tied = rivals.filter(({ node }) => replicationOffset(node.server) === offset);
  if (tied.length === 0) return { choice: { why: 'offset', rivals: rivals.map(({ name }) => name) } };
  const why = isScaled(winner.server) ? 'nodeId' : 'delay';
  const losesTie = ({ id, election: other }: NodeState['cluster']): boolean =>
    why === 'nodeId'
      ? election.rank === 0 && (run.texts[id] ?? '') > (run.texts[winner.cluster.id] ?? '')
      : other.rank === election.rank && other.startsAt > election.startsAt;
  return tied.every(({ node }) => losesTie(node.cluster))
    ? { choice: { why, rivals: tied.map(({ name }) => name) } }
    : {};
}
