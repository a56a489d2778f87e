// What the store would hold of a run at this instant, where there is no page: for lessons as articles, and for tests.
// Boundary: the caller lets time pass, and marks and collects the notes.
import type { Note, Simulation } from '../../engine';
import { paint, printStrip } from '../../worker/strip';
import type { StripLog } from '../../worker/strip';
import type { Known } from './facts';
import { atRiskIn, justFrom, lossesNow, lostOf, noLosses } from './since';

export interface Look extends Known {
  readonly at: number;
}

/** Each look counts, since losses are compared with those of the look before. */
export function eyes(simulation: Simulation, strip: StripLog, notes: readonly Note[]): () => Look {
  const config = simulation.config;
  const run = { number: 1, preset: null, config, seed: simulation.seed, processes: [] };
  let losses = noLosses;
  return () => {
    const { totals, outlook, cuts, nodes, sentinels, ring } = simulation.survey();
    paint(strip, simulation.service(), simulation.now);
    losses = lossesNow(losses, notes, totals.writesLost);
    return {
      run,
      nodes,
      sentinels,
      outlook,
      cuts,
      ring,
      notes: [...notes],
      strip: printStrip(strip, []),
      at: simulation.now,
      lost: lostOf(losses),
      atRisk: atRiskIn(totals),
      justFrom: justFrom(notes, simulation.now),
    };
  };
}
