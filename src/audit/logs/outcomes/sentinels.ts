// Finds the outcomes that only sentinels report: timeouts after a promotion, failed scripts and connections,
// and clashing sentinel entries.
// Boundary: no line says that such trouble has ended, so none of it counts as lasting.
import type { OutcomeKind } from '../kinds';
import { grouped, latest, since } from '../seen';
import type { Seen } from '../seen';
import type { Outcome } from '../types';
import { marksOf, outcome, outcomeIfAny } from './ending';
import type { Ending } from './ending';

/** The kinds of event that become an outcome of the same name, with no further analysis. */
const repeated = [
  'failoverTimedOut',
  'wrongMaster',
  'scriptFailed',
  'dropsSentinel',
] as const satisfies readonly OutcomeKind[];

export function ofSentinelTrouble(ending: Ending): Outcome[] {
  const { all } = ending;
  // A process that has been marked as silent has an outcome already.
  const unreached = all('cannotConnect').filter(({ about }) => marksOf(ending, about ?? '').length === 0);
  return [
    ...repeated.flatMap((kind) => outcomeIfAny(kind, all(kind))),
    ...outcomeIfAny('cannotConnect', unreached),
    ...[...grouped(all('reconfTimedOut'), ({ about }) => about)].flatMap(([replica, timeouts]) =>
      replica === null ? [] : ofOverdueReplica(ending, replica, timeouts),
    ),
  ];
}

/**
 * Returns the outcome for a replica that a sentinel gave up waiting for after a failover. It includes a later
 * sync, which the replica's or the master's log may show although the sentinel did not see it.
 */
function ofOverdueReplica({ did, got, failovers }: Ending, name: string, timeouts: readonly Seen[]): Outcome {
  const timeout = latest(timeouts);
  const promotion = failovers.findLast(({ first }) => timeout && first.at <= timeout.until)?.first;
  const syncs = [...got(name, 'reconfDone'), ...did(name, 'copyDone', 'caughtUp')];
  const start = promotion ?? timeout;
  const [sync] = since(syncs, start);
  return outcome('reconfTimedOut', [name], [...timeouts, sync], {
    findings: sync ? [] : [{ kind: 'notSynced', name, from: start?.until }],
  });
}
