// The counters that sum up what clients experienced in a run: outage, errors, lost writes and so on. Their
// numbers change on every frame, so they are written to the DOM without a React render.
import { useCallback, useMemo } from 'react';
import type { ReactNode } from 'react';
import type { Catalogue } from '../../../i18n/index.ts';
import { terminalErrorCount } from '../../../story/chapters/errorReplies.ts';
import { appViewOf } from '../../../story/state/app.ts';
import {
  doOutagesDiffer,
  hasEarlierOutage,
  haveOnlyWritesFailed,
  toWholeMs,
  writesStillLost,
} from '../../../story/state/facts.ts';
import { controls, useStateOf, useStore } from '../../store/index.ts';
import type { LiveValues, RunStores, Totals } from '../../store/index.ts';
import { useIsComparing } from '../../store/runs/openRuns.ts';
import { LiveText } from '../../ui/controls/LiveText.tsx';
import { useRunLive, useRunState, useRunStores } from '../../ui/run/runStores.tsx';
import { useHasRealClients } from '../../ui/run/runStatus.ts';
import { useWords } from '../../ui/words.tsx';
import { AppCounters } from './AppCounters.tsx';

const totalKeyByMetric = {
  errors: 'errors',
  unserved: 'unserved',
  unreadable: 'unreadable',
  lost: 'writesLost',
  atRisk: 'writesAtRisk',
  keysLost: 'keysLost',
  evicted: 'keysEvicted',
  missed: 'missRatio',
} as const;

type Metric = keyof typeof totalKeyByMetric;

/**
 * Chooses the metric of the writes counter: writes at risk while no loss is certain, otherwise lost writes.
 * If there are both, writes at risk get a second counter.
 */
const writesMetric = ({ writesLost, writesAtRisk }: Totals) =>
  writesLost === 0 && writesAtRisk > 0 ? 'atRisk' : 'lost';

function metricText(words: Catalogue, totals: Totals, of: Metric): string {
  if (of === 'missed') return words.percent(totals.missRatio);
  return of === 'unserved' || of === 'unreadable'
    ? words.length(toWholeMs(totals[of]))
    : words.number(totals[totalKeyByMetric[of]]);
}

/**
 * Returns how many errors the terminal has got, which the error counter adds to those of the clients. A
 * lesson quotes the engine's totals, so there it adds none.
 */
export function useTerminalErrors(stores: RunStores): number {
  const isLesson = useStore(({ opened }) => opened?.world.lesson !== undefined);
  const notes = useStateOf(stores, (state) => state.notes);
  return useMemo(() => (isLesson ? 0 : terminalErrorCount(notes)), [isLesson, notes]);
}

interface CounterProps {
  readonly of: Metric;
  /** Errors to add to those of the totals. */
  readonly moreErrors?: number;
  readonly isBad?: boolean;
  readonly children: ReactNode;
}

function Counter({ of, moreErrors = 0, isBad, children }: CounterProps) {
  const words = useWords();
  const read = useCallback(
    ({ totals }: LiveValues) => metricText(words, { ...totals, errors: totals.errors + moreErrors }, of),
    [of, moreErrors, words],
  );
  const isZero = useRunLive(({ totals }) => totals[totalKeyByMetric[of]] + moreErrors === 0);
  return (
    <div className="counter" data-figure={of} data-bad={isBad} data-zero={isZero}>
      <dt>{children}</dt>
      <dd>
        <LiveText read={read} />
      </dd>
    </div>
  );
}

/** Returns the label below a counter's number, in singular or plural. */
function CounterLabel(props: {
  readonly of: keyof Catalogue['labels']['counters']['one'];
  readonly moreErrors?: number;
}) {
  const { of, moreErrors = 0 } = props;
  const { labels, served } = useWords();
  const hasPrograms = useHasRealClients();
  const isOne = useRunLive(({ totals }) => totals[totalKeyByMetric[of]] + moreErrors === 1);
  if (of === 'errors' && hasPrograms) return served.programs[isOne ? 'errorReply' : 'errorReplies'];
  return (isOne && labels.counters.one[of]) || labels.counters[of];
}

/**
 * The counter of lost writes or of writes at risk. Unless it is zero, its label is a button that opens the
 * list of acknowledged writes.
 */
function WritesCounter({ fate }: { readonly fate: 'atRisk' | 'lost' }) {
  const hasLost = useRunLive(({ totals }) => totals.writesLost > 0);
  const isStillLost = useRunLive(({ totals }) => writesStillLost(totals) > 0);
  const hasTools = useStore((state) => !state.presenting);
  return (
    <Counter of={fate} isBad={isStillLost && fate === 'lost'}>
      {hasTools && (hasLost || fate === 'atRisk') ? (
        <button type="button" className="bare" onClick={() => controls.showPanel('writes')}>
          <CounterLabel of={fate} />
        </button>
      ) : (
        <CounterLabel of={fate} />
      )}
    </Counter>
  );
}

/** Whether a counter has reached a minute or six digits, and so needs a smaller font. */
const hasLongValue = ({ unserved, unreadable, errors, writesLost, writesAtRisk, app }: Totals): boolean =>
  Math.max(unserved, unreadable) >= 59_900_000 ||
  Math.max(errors, writesLost, writesAtRisk, app?.failed ?? 0) >= 100_000;

/**
 * Whether to show the error counter: once there is a workload or an error. Without a workload no client sees
 * an outage, and "0 errors" would suggest that it cost nothing.
 */
function useShowsErrors(): boolean {
  const workloadFrom = useRunState(({ run, strip }) =>
    run?.config.rate === 0
      ? (strip.actions.find(({ action }) => action.type === 'workload' && (action.rate ?? 0) > 0)?.at ??
        Infinity)
      : 0,
  );
  return useRunLive(({ at, totals }) => totals.errors > 0 || at >= workloadFrom);
}

/** The counters, most important first. When room is short, the last ones are left out. */
const byImportance = [
  'unserved',
  'fate',
  'keysLost',
  'atRisk',
  'evicted',
  'errors',
  'missed',
  'unreadable',
] as const;

/**
 * Whether to hide a counter because it is 0. That happens in Present mode, and when evictions need the room.
 * A presented comparison keeps its zeros, since they are its result.
 */
function useIsHiddenZero(count: (totals: Totals) => number): boolean {
  const comparing = useIsComparing();
  const isSlide = useStore(({ presenting }) => presenting && !comparing);
  return useRunLive(({ totals }) => (isSlide || totals.keysEvicted > 0) && count(totals) === 0);
}

/** Whether any counter has counted something. */
export function useHasCounted(): boolean {
  const terminalErrors = useTerminalErrors(useRunStores());
  return useRunLive(
    ({ totals: { unserved, errors, writesLost, writesAtRisk, keysLost, keysEvicted, app } }) =>
      toWholeMs(unserved) +
        errors +
        terminalErrors +
        writesLost +
        writesAtRisk +
        keysLost +
        keysEvicted +
        (app ? app.failed + app.ordersDoubled : 0) >
      0,
  );
}

/** Renders the counters that matter in this run, at most `max` of them. */
export function Counters({ max = Infinity }: { readonly max?: number }) {
  const { counters } = useWords().labels;
  const hasPrograms = useHasRealClients();
  const readsDiffer = useRunLive(({ totals }) => doOutagesDiffer(totals));
  const isWritesOnly = useRunLive(({ totals }) => haveOnlyWritesFailed(totals));
  const outage = readsDiffer || isWritesOnly ? counters.unwritable : counters.unserved;
  const isTotal = useRunLive(({ totals }) => hasEarlierOutage(totals));
  const hasLong = useRunLive(({ totals }) => hasLongValue(totals));
  const hasLostKeys = useRunLive(({ totals }) => totals.keysLost > 0);
  const fate = useRunLive(({ totals }) => writesMetric(totals));
  const hasBothFates = useRunLive(({ totals }) => totals.writesLost > 0 && totals.writesAtRisk > 0);
  const moreErrors = useTerminalErrors(useRunStores());
  const errors = useShowsErrors() || hasPrograms || moreErrors > 0;
  const hasEvicted = useRunLive(({ totals }) => totals.keysEvicted > 0);
  const wanted = {
    unserved: !useIsHiddenZero(({ unserved }) => unserved),
    fate: !useIsHiddenZero(({ writesLost, writesAtRisk }) => writesLost + writesAtRisk),
    errors: !useIsHiddenZero((totals) => totals.errors + moreErrors) && errors,
    missed: hasEvicted,
    evicted: hasEvicted,
    keysLost: hasLostKeys,
    atRisk: hasBothFates,
    unreadable: readsDiffer,
  };
  const job = useRunLive(({ clients }) => appViewOf(clients)?.job);
  const shown = new Set(job ? [] : byImportance.filter((of) => wanted[of]).slice(0, max));
  return (
    <dl
      className="counters"
      data-four={!job && (readsDiffer || hasLostKeys || hasBothFates || shown.size > 3)}
      data-long={hasLong}
      data-counted={useHasCounted()}
      aria-label={counters.name}
    >
      {job && <AppCounters job={job} max={max} />}
      {shown.has('unserved') && (
        <Counter of="unserved">{isTotal ? counters.inTotal(outage) : outage}</Counter>
      )}
      {shown.has('unreadable') && <Counter of="unreadable">{counters.unreadable}</Counter>}
      {shown.has('errors') && (
        <Counter of="errors" moreErrors={moreErrors}>
          <CounterLabel of="errors" moreErrors={moreErrors} />
        </Counter>
      )}
      {shown.has('fate') && <WritesCounter fate={fate} />}
      {shown.has('atRisk') && <WritesCounter fate="atRisk" />}
      {shown.has('keysLost') && (
        <Counter of="keysLost" isBad>
          <CounterLabel of="keysLost" />
        </Counter>
      )}
      {shown.has('evicted') && (
        <Counter of="evicted">
          <CounterLabel of="evicted" />
        </Counter>
      )}
      {shown.has('missed') && <Counter of="missed">{counters.missed}</Counter>}
    </dl>
  );
}
