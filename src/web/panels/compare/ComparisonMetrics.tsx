// The Compare tool while two worlds run: a table of their client metrics, and a link to the instant at which
// two branches diverge.
import { useCallback } from 'react';
import type { CompareTexts } from '../../../i18n';
import { compareTextsOf } from '../../../i18n/lazy/compare';
import { appViewOf } from '../../../story/state/app';
import { doOutagesDiffer, toWholeMs } from '../../../story/state/facts';
import { beside, controls, front, useLiveOf, useStateOf } from '../../store';
import type { LiveValues, RunStores } from '../../store';
import { LiveText } from '../../ui/LiveText';
import { RunStoresContext } from '../../ui/runStores';
import { useWords } from '../../ui/words';
import { appMetricValue } from '../story/AppCounters';
import { metricText, useTerminalErrors } from '../story/Counters';
import type { Metric } from '../story/Counters';
import { firstDifferenceText } from '../time/actionText';
import { useBranchPair } from '../time/branchComparison';
import { pauseAt } from '../time/seeking';
import { comparedFailoverTime } from './comparedFailoverTime';
import { WorldLetter, useComparedWorldName } from './worldNames';
import { WhyDifferent } from './WhyDifferent';
import { TableHead } from '../../ui/TableHead';

const bothStores = [front, beside] as const;

/**
 * The metrics that show what a fault has cost. They come first, because a phone's closed drawer has room for
 * only two rows.
 */
const costMetricsByJob = {
  none: ['unserved', 'errors', 'lost', 'atRisk'],
  cache: ['pagesFailed', 'unserved', 'lost', 'atRisk'],
  orders: ['ordersFailed', 'ordersLost', 'ordersDoubled', 'unserved'],
} as const;
type MetricName = Metric | (typeof costMetricsByJob)['cache' | 'orders'][number];
const otherMetrics = ['unreadable', 'requests', 'redirects', 'acknowledged'] as const;

/**
 * Whether both runs show the same instant. Until then, their metrics cannot be compared and are not shown.
 */
export const useAreInStep = (): boolean => useStateOf(beside, ({ isInStep }) => isInStep);

const pendingCell = <td className="figure">…</td>;

/** A table cell with the live value of one metric in one of the two runs. */
export function ComparedMetricCell({ of, stores }: { readonly of: MetricName; readonly stores: RunStores }) {
  const words = useWords();
  const terminalErrors = useTerminalErrors(stores);
  const read = useCallback(
    (live: LiveValues) => {
      const { totals } = live;
      if (of === 'unserved' || of === 'unreadable')
        return compareTextsOf(words).seconds(toWholeMs(totals[of]));
      if (of === 'pagesFailed' || of === 'ordersFailed' || of === 'ordersLost' || of === 'ordersDoubled')
        return words.number(appMetricValue(live, of));
      return metricText(words, { ...totals, errors: totals.errors + terminalErrors }, of);
    },
    [words, of, terminalErrors],
  );
  if (!useAreInStep()) return pendingCell;
  return (
    <td className="figure">
      <RunStoresContext value={stores}>
        <LiveText read={read} />
      </RunStoresContext>
    </td>
  );
}

/**
 * Returns the metrics that show what a fault has cost. `keysLost` is included once either world has lost some
 * of its initial keys.
 */
export function useCostMetrics(): readonly MetricName[] {
  const costMetrics = costMetricsByJob[useLiveOf(front, jobOf)];
  const lost = [useLiveOf(front, hasLostKeys), useLiveOf(beside, hasLostKeys)];
  return lost.includes(true) ? [...costMetrics, 'keysLost'] : costMetrics;
}

/**
 * Returns the labels of the metrics. `unserved` is labelled "without writes" if, in either world, reads and
 * writes had outages of different lengths. With a job, it is Redis's outage, since the site may have another.
 */
export function useMetricLabels(): Readonly<Record<MetricName, string>> {
  const { labels, app } = useWords();
  const counters = {
    ...labels.counters,
    pagesFailed: app.counters.pagesFailed(0),
    ordersFailed: app.counters.ordersFailed(0),
    ordersLost: app.counters.ordersLost(0),
    ordersDoubled: app.counters.ordersDoubled(0),
  };
  const differ = [useLiveOf(front, hasOwnReadOutage), useLiveOf(beside, hasOwnReadOutage)];
  if (useLiveOf(front, jobOf) !== 'none') return { ...counters, unserved: app.counters.unserved };
  return differ.includes(true) ? { ...counters, unserved: counters.unwritable } : counters;
}

const jobOf = ({ clients }: LiveValues) => appViewOf(clients)?.job ?? 'none';
const hasOwnReadOutage = ({ totals }: LiveValues): boolean => doOutagesDiffer(totals);
const hasLostKeys = ({ totals }: LiveValues): boolean => totals.keysLost > 0;

/**
 * A table cell with the duration of the first failover after `from`, the instant at which two branches
 * diverge.
 */
function FailoverTimeCell({ stores, from }: { readonly stores: RunStores; readonly from: number }) {
  const words = useWords();
  const texts = words.time;
  const time = useStateOf(stores, ({ notes }) => comparedFailoverTime(notes, from));
  if (!useAreInStep()) return pendingCell;
  if (time === 'unknown') return <td className="figure">–</td>;
  return <td className="figure">{time === null ? texts.noFailover : compareTextsOf(words).seconds(time)}</td>;
}

/** A button that describes the first difference between two branches, and jumps to it. */
function FirstDifference() {
  const words = useWords();
  const pair = useBranchPair();
  if (!pair || pair.parting === Infinity) return null;
  return (
    <button type="button" className="compare-parting" onClick={() => pauseAt(pair.parting)}>
      {firstDifferenceText(words, pair.own.actions, pair.other.actions)}
    </button>
  );
}

export function ComparisonMetrics({ texts }: { readonly texts: CompareTexts }) {
  const labels = useMetricLabels();
  const { time, compare } = useWords();
  const pair = useBranchPair();
  const divergesAt = pair?.parting ?? 0;
  const metrics = [...useCostMetrics(), ...otherMetrics];
  const names = [useComparedWorldName(front), useComparedWorldName(beside)];
  return (
    <>
      <p className="muted compare-lead">{texts.running}</p>
      <ul className="compare-worlds">
        {bothStores.map((stores, at) => (
          <li key={at}>
            <WorldLetter of={stores} /> {names[at]}
          </li>
        ))}
      </ul>
      <WhyDifferent />
      <table className="compare-figures" data-branches={Boolean(pair)} aria-label={texts.metrics}>
        <TableHead
          names={[
            <span key="name" className="unseen">
              {texts.metric}
            </span>,
          ]}
          figures={bothStores.map((stores, at) => (
            <WorldLetter key={at} of={stores} />
          ))}
        />
        <tbody>
          <tr data-figure="failover">
            <th scope="row">{time.failover}</th>
            {bothStores.map((stores, at) => (
              <FailoverTimeCell key={at} stores={stores} from={divergesAt} />
            ))}
          </tr>
          {metrics.map((of) => (
            <tr key={of} data-figure={of}>
              <th scope="row">{labels[of]}</th>
              {bothStores.map((stores, at) => (
                <ComparedMetricCell key={at} of={of} stores={stores} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <FirstDifference />
      <button type="button" className="primary" onClick={controls.stopComparing}>
        {compare.stop}
      </button>
    </>
  );
}
