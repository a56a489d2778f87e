// The counters of a world with a job: what the application's users have met.
import { useCallback } from 'react';
import type { Catalogue } from '../../../i18n/index.ts';
import type { AppJob } from '../../../i18n/texts/story/app.ts';
import { appViewOf } from '../../../story/state/app.ts';
import { toWholeMs } from '../../../story/state/facts.ts';
import type { LiveValues } from '../../store/index.ts';
import { LiveText } from '../../ui/controls/LiveText.tsx';
import { useRunLive } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';

type AppMetric = keyof Catalogue['app']['counters'];

/** The counters of each job, most important first. */
const metricsByJob: Readonly<Record<AppJob, readonly AppMetric[]>> = {
  cache: ['pagesFailed', 'databaseLoad', 'unserved'],
  orders: ['ordersFailed', 'ordersLost', 'ordersDoubled'],
};

function appMetricValue({ totals, clients }: LiveValues, of: AppMetric): number {
  const app = appViewOf(clients);
  if (of === 'unserved') return toWholeMs(totals.unserved);
  if (of === 'databaseLoad') return app?.job === 'cache' ? app.database.load : 0;
  if (of === 'ordersFailed') return app?.job === 'orders' ? app.orders.failed : 0;
  if (of === 'pagesFailed') return app?.job === 'cache' ? app.pagesFailed : 0;
  return totals.app?.[of] ?? 0;
}

function AppCounter({ of }: { readonly of: AppMetric }) {
  const words = useWords();
  const read = useCallback(
    (live: LiveValues) => {
      const value = appMetricValue(live, of);
      if (of === 'databaseLoad') return words.percent(value);
      return of === 'unserved' ? words.length(value) : words.number(value);
    },
    [of, words],
  );
  const label = words.app.counters[of];
  const text = useRunLive((live) => (typeof label === 'string' ? label : label(appMetricValue(live, of))));
  const isZero = useRunLive((live) => appMetricValue(live, of) === 0);
  const isBad = useRunLive(
    (live) => of !== 'unserved' && appMetricValue(live, of) > (of === 'databaseLoad' ? 1 : 0),
  );
  return (
    <div className="counter" data-figure={of} data-bad={isBad} data-zero={isZero}>
      <dt>{text}</dt>
      <dd>
        <LiveText read={read} />
      </dd>
    </div>
  );
}

/** Renders at most `max` counters. If only two fit, doubled orders take the place of lost ones while none is lost. */
export function AppCounters({ job, max }: { readonly job: AppJob; readonly max: number }) {
  const isOnlyDoubled = useRunLive(({ totals: { app } }) => app?.ordersLost === 0 && app.ordersDoubled > 0);
  return metricsByJob[job]
    .filter((of) => !(of === 'ordersLost' && max < 3 && isOnlyDoubled))
    .slice(0, max)
    .map((of) => <AppCounter key={of} of={of} />);
}
