// What a run has cost its clients so far. Boundary: numbers for `state()` and for the summary of `serve`.
import type { Simulation } from '../../engine';
import type { ClientTotals, Survey } from '../../engine/survey/view';

export function totalsOf(simulation: Simulation, { clients, totals }: Survey): ClientTotals {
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
