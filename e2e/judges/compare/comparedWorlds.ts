// A scenario on one version, as the page shows it after a person's actions.
import { create } from '../../../src/engine/index.ts';
import type { Action, Instant, Note } from '../../../src/engine/index.ts';
import type { Version } from '../../../src/engine/versions/index.ts';
import { onVersion } from '../../../src/runs/scenarios/compared.ts';
import { presetNamed } from '../../../src/runs/scenarios/presets.ts';
import type { ComparedRun } from '../../../src/story/compare/versionDifference.ts';
import { createStateReader } from '../../../src/story/state/headlessState.ts';
import { shouldShowNote } from '../../../src/worker/frames/noteFilter.ts';
import { createStrip } from '../../../src/worker/frames/strip.ts';
import type { Screen } from '../runs/screens.ts';

/** Seconds, and what a person does then. The run ends at the last one. */
export type Steps = readonly (readonly [seconds: number, ...actions: readonly Action[]])[];

export const kill = (id: string): Action => ({ type: 'kill', id });
export const emptied = (id: string): Action => ({ type: 'restart', id, disk: false });
export const order = (id: string, line: string): Action => ({ type: 'command', id, argv: line.split(' ') });

export function scenarioAfter(name: string, version: Version, steps: Steps): Screen {
  const preset = presetNamed(name);
  if (!preset) throw new Error(`no scenario ${name}`);
  const { config, seed, timeline } = onVersion({ ...preset, preset: name }, version);
  const notes: Note[] = [];
  const simulation = create(config, seed, {
    listener: { note: (note) => notes.push(note), withContext: true },
  });
  const script = [...timeline];
  for (const [seconds, ...actions] of steps) {
    const until = Math.round(seconds * 1_000_000) as Instant;
    for (let next = script[0]; next && next.at <= until; script.shift(), next = script[0]) {
      simulation.runUntil(next.at);
      simulation.act(next.action);
    }
    simulation.runUntil(until);
    for (const action of actions) simulation.act(action);
  }
  const counts = new Map<string, number>();
  const shown = notes.filter((note) => shouldShowNote(note, counts));
  return {
    look: createStateReader(simulation, createStrip(), shown)(),
    run: { simulation, notes, timeline: [], step: () => false },
  };
}

export function comparedOf({ look, run }: Screen): ComparedRun {
  const { totals, nodes } = run.simulation.survey();
  return { notes: look.notes, nodes, lost: totals.writesLost + totals.keysLost, unserved: totals.unserved };
}
