// Finds the outcomes that only sentinels report: timeouts after a promotion, failed scripts and connections,
// and clashing sentinel entries.
// Boundary: no line says that such trouble has ended, so none of it counts as lasting.
import { groupBy } from '../../../runs/lists.ts';
import type { OutcomeKind } from '../kinds.ts';
import { latestFact, factsSince } from '../factIndex.ts';
import type { ResolvedFact } from '../factIndex.ts';
import type { LogOutcome } from '../types.ts';
import { failureMarksOf, createOutcome, outcomeIfAny } from './endState.ts';
import type { EndState } from './endState.ts';

/** The kinds of event that become an outcome of the same name, with no further analysis. */
const passThroughKinds = [
  'failoverTimedOut',
  'wrongMaster',
  'scriptFailed',
  'dropsSentinel',
] as const satisfies readonly OutcomeKind[];

export function sentinelTroubleOutcomes(ending: EndState): LogOutcome[] {
  const { all } = ending;
  // A process that has been marked as silent has an outcome already.
  const unreached = all('cannotConnect').filter(
    ({ about }) => failureMarksOf(ending, about ?? '').length === 0,
  );
  return [
    ...passThroughKinds.flatMap((kind) => outcomeIfAny(kind, all(kind))),
    ...outcomeIfAny('cannotConnect', unreached),
    ...[...groupBy(all('reconfTimedOut'), ({ about }) => about)].flatMap(([replica, timeouts]) =>
      replica === null ? [] : overdueReplicaOutcome(ending, replica, timeouts),
    ),
  ];
}

/**
 * Returns the outcome for a replica that a sentinel gave up waiting for after a failover. If the replica's or
 * the master's log shows a sync that the sentinel did not see, the outcome includes that sync.
 */
function overdueReplicaOutcome(
  { did, got, failovers }: EndState,
  name: string,
  timeouts: readonly ResolvedFact[],
): LogOutcome {
  const timeout = latestFact(timeouts);
  const promotion = failovers.findLast(({ first }) => timeout && first.at <= timeout.until)?.first;
  const syncs = [...got(name, 'reconfDone'), ...did(name, 'copyDone', 'caughtUp')];
  const start = promotion ?? timeout;
  const [sync] = factsSince(syncs, start);
  return createOutcome('reconfTimedOut', [name], [...timeouts, sync], {
    findings: sync ? [] : [{ kind: 'notSynced', name, from: start?.until }],
  });
}
