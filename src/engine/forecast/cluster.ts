// Which parts of a cluster's outlook can be promised. Boundary: reads only; outlook.ts follows the rules of the election.
import { operatorsIn } from '../actions/operator.ts';
import { nodeAt } from '../checkers/world.ts';
import type { RunState } from '../kernel/state.ts';
import type { CommandLine } from '../operator/options.ts';
import type { Outlook, ServerView, Survey } from '../survey/view.ts';
import type { Obstacle, Prediction } from './types.ts';

const OBSTACLES: Readonly<Partial<Record<Outlook['state'], Obstacle['why']>>> = {
  nobodyLeft: 'nobodyLeft',
  noQuorum: 'noMajority',
  minority: 'noAgreement',
  newAddresses: 'newAddresses',
  noReplica: 'noReplica',
  replicaCutOff: 'replicaCutOff',
  dataTooOld: 'dataTooOld',
  forbidden: 'forbidden',
};

/** Whether redis-cli is removing a node or moving all its slots away. A failover may need it as heir or voter. */
const isRemovingNode = (run: RunState): boolean =>
  operatorsIn(run)
    .flatMap(({ jobs }) => jobs)
    .some(
      ({ program, input }) =>
        program === 'scaleIn' ||
        (program === 'main' && /del-node|=0\b/.test((input as CommandLine).argv.join(' '))),
    );

/** Returns a function that predicts a master's failover, or null for a node without an outlook. */
export function predictCluster(
  run: RunState,
  { nodes, outlook, cuts }: Survey,
): (view: ServerView) => Prediction | null {
  const running = nodes.filter(({ process }) => process === 'up');
  const voters = running.filter(({ slots }) => slots.length > 0);
  // A master that does not know that it was replaced still votes, and a new epoch would give it its slots back.
  const isSettled =
    !running.some(({ claims, slots }) => slots.length === 0 && claims?.length) && !isRemovingNode(run);
  const lastStart = Math.max(...voters.map(({ index }) => nodeAt(run, index)?.server.bootedAt ?? 0));
  return (view) => {
    const found = outlook.find(({ master }) => master === view.name);
    if (!found) return null;
    const { state, have, need, due } = found;
    const heirs = running.filter(
      (node) => node !== view && (node.shard === view.shard || node.name === found.replica),
    );
    const replicas = heirs.filter(({ master }) => master === view.name);
    const separates = (a: readonly string[], b: readonly string[]): boolean =>
      replicas.some(({ name }) => a.includes(name)) &&
      voters.some((voter) => voter !== view && b.includes(voter.name));
    // A MIGRATE to a silent master blocks its sender, which may be a voter.
    const mayBlock = nodes.some((node) => node.isResharded && node.movesSlotsTo === view.name);
    const agrees = isSettled && found.willFail && !found.mayStall && !mayBlock;
    const why = OBSTACLES[state];
    const mostKnown = Math.max(view.knows, ...voters.map(({ knows }) => knows));
    const succeeds =
      agrees &&
      !why &&
      state !== 'uncertain' &&
      !found.mayRunOut &&
      // A master ignores a node that it has forgotten, and so may never hear of the FAIL or of a vote.
      voters.every(({ knows }) => knows === mostKnown) &&
      // A master that has started since the request for votes has not received it.
      !replicas.some(({ election }) => election?.phase === 'waitingVotes' && election.startsAt < lastStart) &&
      // A replica that reaches only some masters cannot win, but can take their votes again and again.
      !(replicas.length > 1 && cuts.some(({ from, to }) => separates(from, to) || separates(to, from)));
    // A replica that is finishing a full resync is about to have fresh data.
    const isRefreshed =
      state === 'dataTooOld' &&
      nodes.some(
        (node) => node.master === view.name && (node.copying !== null || node.condition === 'loading'),
      );
    return {
      succeeds,
      steps: [
        isSettled && found.willSuspect && view.suspectedBy.length === 0 && 'suspect',
        agrees && !view.failed && 'agree',
        succeeds && state !== 'waitingVotes' && 'elect',
        succeeds && 'promote',
      ],
      heirs: heirs.map(({ name }) => name),
      isDelayed: state === 'retry',
      obstacle: isSettled && why && due === null && !isRefreshed ? { why, have, need } : null,
    };
  };
}
