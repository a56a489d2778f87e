// What a run has cost its clients so far. Boundary: numbers for `state()` and for the summary of `serve`.
import type { Service } from '../../engine';
import type { ClientTotals, Survey } from '../../engine/survey/view';

export function totalsOf(
  { clients, totals }: Survey,
  { since, outages }: Service,
  now: number,
): Omit<ClientTotals, 'writesReplaced'> {
  const errors = new Map<string, number>();
  const real = clients.filter(({ programs }) => programs);
  for (const [kind, number] of (real.length > 0 ? real : clients).flatMap(({ errorsBy }) =>
    Object.entries(errorsBy),
  ))
    errors.set(kind, (errors.get(kind) ?? 0) + number);
  const currentPause = since === null ? 0 : now - since;
  return {
    writesAcknowledged: totals.writesAcknowledged,
    writesLost: totals.writesLost,
    writesAtRisk: totals.writesAtRisk,
    errors: Object.fromEntries(errors),
    longestPause: outages.reduce((most, [from, to]) => Math.max(most, to - from), currentPause),
    currentPause,
  };
}
