// Reads from a simulation what the page's store would hold, for judges and tests that run without a page.
// Boundary: the caller advances time, collects the notes and marks them on the strip.
import type { Note, Simulation } from '../../engine';
import { ofPresentDeployment } from '../../worker/frames/story';
import { markConditions, paint, printStrip } from '../../worker/frames/strip';
import type { StripLog } from '../../worker/frames/strip';
import type { RunView } from '../state/run';
import { figuresOf, justFrom, recentFrom } from '../state/facts';
import type { Known } from '../state/facts';

export interface Look extends Known, Pick<RunView, 'strip'> {
  readonly at: number;
}

type Watched = Pick<Simulation, 'config' | 'seed' | 'now' | 'survey' | 'service' | 'read'>;

/** Returns a function that takes a snapshot of the simulation at its current instant. */
export function eyes(simulation: Watched, strip: StripLog, notes: readonly Note[]): () => Look {
  const config = simulation.config;
  const run = { number: 1, preset: null, config, seed: simulation.seed, processes: [] };
  return () => {
    const { totals, clients, outlook, cuts, nodes, sentinels, ring } = simulation.survey();
    paint(strip, simulation.service(), simulation.now);
    simulation.read((seen) => markConditions(strip, seen));
    return {
      run: simulation.config === config ? run : { ...run, config: simulation.config },
      nodes,
      sentinels,
      outlook,
      cuts,
      ring,
      notes: ofPresentDeployment(notes),
      strip: printStrip(strip, []),
      at: simulation.now,
      ...figuresOf(totals, clients),
      justFrom: justFrom(notes, simulation.now),
      recentFrom: recentFrom(notes, simulation.now),
    };
  };
}
