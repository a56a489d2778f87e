// What a run has cost its clients so far. Boundary: numbers for `serve`, and for the text around a figure.
import type { Simulation } from '../../engine';
import type { ClientTotals, Survey } from '../../engine/survey/view';

export function totalsOf(
  simulation: Pick<Simulation, 'now' | 'service' | 'ledger'>,
  { clients, totals }: Survey,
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
  };
}

const SECOND_US = 1_000_000;

/** The element counts in seconds. */
export const inSeconds = (totals: ClientTotals): ClientTotals => ({
  ...totals,
  longestPause: totals.longestPause / SECOND_US,
  currentPause: totals.currentPause / SECOND_US,
});

const count = (number: number): string => number.toLocaleString('en');

/** Each total as it stands in a sentence. The author writes the unit. */
export function printTotals(totals: ClientTotals): Readonly<Record<keyof ClientTotals, string>> {
  const { longestPause, currentPause } = inSeconds(totals);
  return {
    writesAcknowledged: count(totals.writesAcknowledged),
    writesLost: count(totals.writesLost),
    writesAtRisk: count(totals.writesAtRisk),
    writesReplaced: count(totals.writesReplaced),
    errors: count(Object.values(totals.errors).reduce((sum, number) => sum + number, 0)),
    longestPause: longestPause.toFixed(1),
    currentPause: currentPause.toFixed(1),
  };
}
