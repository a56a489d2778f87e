// What a run has cost its clients so far, and its load. Boundary: numbers for `serve`, and for the text around a figure.
import type { Simulation } from '../engine/index.ts';
import type { AppTotals, ClientTotals, ServerView, Survey } from '../engine/survey/view.ts';

const highest = (shares: readonly number[]): number => Math.min(1, Math.max(0, ...shares));
const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);

export function loadTotalsOf(nodes: readonly ServerView[]) {
  const loads = nodes.map(({ load }) => load);
  const answered = sumOf(loads.map((load) => load.answered));
  const waited = sumOf(loads.map((load) => load.answered * (load.responseTime ?? 0)));
  return {
    highestLoad: highest(loads.map(({ share }) => share)),
    highestMemoryShare: highest(nodes.map(({ memory, maxmemory }) => maxmemory && memory / maxmemory)),
    responseTime: answered && Math.round(waited / answered),
    requestsWaiting: sumOf(loads.map(({ waiting }) => waiting)),
  };
}

export function totalsOf(
  simulation: Pick<Simulation, 'now' | 'service' | 'ledger'>,
  { clients, nodes, totals }: Survey,
): ClientTotals {
  const { since, outages } = simulation.service();
  const errors = new Map<string, number>();
  const real = clients.filter(({ programs }) => programs);
  for (const [kind, number] of (real.length > 0 ? real : clients).flatMap(({ errorsBy }) =>
    Object.entries(errorsBy),
  ))
    errors.set(kind, (errors.get(kind) ?? 0) + number);
  const currentPause = since === null ? 0 : simulation.now - since;
  return {
    writesAcknowledged: totals.writesAcknowledged,
    writesLost: totals.writesLost,
    writesAtRisk: totals.writesAtRisk,
    writesReplaced: simulation.ledger().superseded,
    errors: Object.fromEntries(errors),
    longestPause: outages.reduce((most, [from, to]) => Math.max(most, to - from), currentPause),
    currentPause,
    ...loadTotalsOf(nodes),
    keysEvicted: totals.keysEvicted,
    ...(totals.app && { app: totals.app }),
  };
}

const SECOND_US = 1_000_000;

/** Returns the totals with their times in seconds, as the element reports them. */
export const inSeconds = (totals: ClientTotals): ClientTotals => ({
  ...totals,
  longestPause: totals.longestPause / SECOND_US,
  currentPause: totals.currentPause / SECOND_US,
  responseTime: totals.responseTime / SECOND_US,
});

const count = (number: number): string => number.toLocaleString('en');

type TotalName = Exclude<keyof ClientTotals, 'app'> | `app.${keyof AppTotals}`;

/** Formats each total for a sentence. The author writes the unit. Without a job, the application's are 0. */
export function printTotals(totals: ClientTotals): Readonly<Record<TotalName, string>> {
  const ofApp = (name: keyof AppTotals): string => count(totals.app?.[name] ?? 0);
  const { longestPause, currentPause, responseTime } = inSeconds(totals);
  return {
    writesAcknowledged: count(totals.writesAcknowledged),
    writesLost: count(totals.writesLost),
    writesAtRisk: count(totals.writesAtRisk),
    writesReplaced: count(totals.writesReplaced),
    errors: count(sumOf(Object.values(totals.errors))),
    longestPause: longestPause.toFixed(1),
    currentPause: currentPause.toFixed(1),
    highestLoad: totals.highestLoad.toFixed(2),
    highestMemoryShare: totals.highestMemoryShare.toFixed(2),
    responseTime: responseTime.toFixed(3),
    requestsWaiting: count(totals.requestsWaiting),
    keysEvicted: count(totals.keysEvicted),
    'app.requests': ofApp('requests'),
    'app.failed': ofApp('failed'),
    'app.databaseQueries': ofApp('databaseQueries'),
    'app.ordersConfirmed': ofApp('ordersConfirmed'),
    'app.ordersLost': ofApp('ordersLost'),
    'app.ordersDoubled': ofApp('ordersDoubled'),
  };
}
