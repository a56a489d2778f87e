// Compares a run with its replay under a mitigation, and says what the setting saved and what it cost. Pure.
import type { ClientView } from '../../engine';
import type { CostMetric, MetricChange, MitigationVerdict } from '../../i18n/texts/story/mitigation';
import { appMetricsOf as usersMetricsOf } from '../../story/state/app';
import { doOutagesDiffer, writesStillLost } from '../../story/state/facts';
import type { Segment, Totals } from '../../story/state/run';
import type { Mitigation } from './mitigation';

/** The state of the user's run, or of the run with the mitigation. Both must be taken at the same instant. */
export interface RunResult {
  readonly totals: Totals;
  readonly ring: readonly Segment[];
  /** Only a run with a job needs them. */
  readonly clients?: readonly ClientView[];
}

/** Outages are compared as they are shown, in tenths of a second. */
const TENTH_US = 100_000;

type Metrics = Readonly<Partial<Record<CostMetric, number>>>;

function appMetricsOf({ totals: { app } }: RunResult, job: Mitigation['job']): Metrics {
  const { failed = 0, ordersLost = 0, ordersDoubled = 0 } = app ?? {};
  return job === 'cache' ? { pagesFailed: failed } : { ordersFailed: failed, ordersLost, ordersDoubled };
}

/** Returns the metrics that the mitigation is meant to lower. */
function targetsOf({ kind, isForLoss, job }: Mitigation): readonly CostMetric[] {
  if (job === 'cache') return ['pagesFailed'];
  if (job) return [kind === 'noRetry' ? 'ordersDoubled' : isForLoss ? 'ordersLost' : 'ordersFailed'];
  // Writes at risk count as lost, since the other run may only be later in losing them.
  return isForLoss ? ['lost', 'keysLost', 'atRisk'] : ['unserved'];
}

const metricsOf = ({ totals }: RunResult): Metrics => ({
  lost: writesStillLost(totals),
  keysLost: totals.keysLost,
  atRisk: totals.writesAtRisk,
  unserved: Math.round(totals.unserved / TENTH_US) * TENTH_US,
  errors: totals.errors,
});

/**
 * Returns what differs between the user's run and the run with the mitigation, and whether the mitigation
 * helped.
 */
export function mitigationVerdict(
  mitigation: Mitigation,
  original: RunResult,
  mitigated: RunResult,
): MitigationVerdict {
  const { kind, job } = mitigation;
  const before = job ? appMetricsOf(original, job) : metricsOf(original);
  const after = job ? appMetricsOf(mitigated, job) : metricsOf(mitigated);
  const isWritesOnly = doOutagesDiffer(original.totals) || doOutagesDiffer(mitigated.totals);
  const changes = (Object.keys(before) as CostMetric[]).map((metric): MetricChange => ({
    metric: metric === 'unserved' && isWritesOnly ? 'unwritable' : metric,
    before: before[metric] ?? 0,
    after: after[metric] ?? 0,
  }));
  const harmIn = (run: Metrics): number =>
    targetsOf(mitigation).reduce((sum, metric) => sum + (run[metric] ?? 0), 0);
  const hasHelped = harmIn(after) < harmIn(before);
  const refusal = mitigated.ring.find(({ blocker }) => blocker?.cause === 'noReplicas');
  const [usersBefore, usersAfter] = [original, mitigated].map(
    ({ clients = [] }) => usersMetricsOf(clients).users,
  );
  return {
    kind,
    hasHelped,
    isOnlyOriginalFailing: (usersBefore === 'down' || usersBefore === 'failing') && usersAfter === 'served',
    saved: hasHelped ? changes.filter((change) => change.after < change.before) : [],
    costs: changes.filter((change) => change.after > change.before),
    refusingMaster: refusal?.blocker?.node ?? null,
  };
}
