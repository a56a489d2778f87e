// Turns a fix into actions for the simulated world that it was planned for.
// Boundary: pure. The page sends the actions, and lets time pass.
import type { Action, NodeView } from '../../engine/index.ts';
import { SEND_US, copies, switchConditionOf } from '../../offers/actions/switchMoves.ts';
import type { Move } from '../../offers/actions/switchMoves.ts';
import type { Fix, FixStep } from './fix.ts';

/** The time for gossip to spread a change. */
const SETTLE_US = 3_000_000;
const MIGRATION = 'cluster-allow-replica-migration';

function conditionOf(step: FixStep): Move['isDone'] {
  if (step.type === 'failover') return (nodes, us) => us >= SETTLE_US && copies(nodes, step.master, step.on);
  if (step.type === 'replicate')
    return (nodes, us) => !step.waits || (us >= SETTLE_US && copies(nodes, step.on, step.master));
  if (step.type === 'allow') return (_, us) => us >= SETTLE_US;
  return step.type === 'quorum' ? (_, us) => us >= SEND_US : switchConditionOf(step);
}

/** Returns a step's command with the address that the server has in the run. The model makes up its own. */
function argvOf(step: FixStep, nodes: readonly NodeView[]): readonly string[] {
  const address = step.type === 'handover' && nodes.find(({ name }) => name === step.to)?.address;
  if (!address) return step.argv;
  const colon = address.lastIndexOf(':');
  return step.argv.toSpliced(2, 2, address.slice(0, colon), address.slice(colon + 1));
}

/** The steps that come after the first one of a switch, up to its last. */
const isDue = (step: FixStep, before: FixStep | undefined): boolean =>
  step.type === 'sentinelFailover' ||
  step.type === 'disconnect' ||
  (step.type === 'handover' && before?.type === 'downAfter') ||
  (step.type === 'downAfter' && step.isRestore);

/** Returns a move for each step. If the fix needs it, the first also turns replica migration off, and a last one turns it on again. */
export function movesOf(
  { steps, pausesMigration, after: { config, stopped } }: Fix,
  nodes: readonly NodeView[],
): readonly Move[] {
  const migrating = config.servers.filter(
    ({ name, parameters }) =>
      pausesMigration &&
      !stopped.includes(name) &&
      { ...config.parameters, ...parameters }[MIGRATION] !== 'no',
  );
  const allowMigration = (value: string): readonly Action[] =>
    migrating.map(({ name }) => ({ type: 'command', id: name, argv: ['CONFIG', 'SET', MIGRATION, value] }));
  const moves = steps.map((step, index): Move => {
    const command: Action = { type: 'command', id: step.on ?? '*', argv: argvOf(step, nodes) };
    return {
      actions: [...(index === 0 ? allowMigration('no') : []), command],
      isDone: conditionOf(step),
      isDue: isDue(step, steps[index - 1]),
    };
  });
  if (migrating.length === 0) return moves;
  return [...moves, { actions: allowMigration('yes'), isDone: (_, us) => us >= SEND_US }];
}
