// Plays incidents for the judge of mitigations, and reads each run as the page does.
import { create } from '../../../src/engine/index.ts';
import type { Action, Config, Instant, Note, TimedAction } from '../../../src/engine/index.ts';
import { presetFor } from '../../../src/runs/scenarios/presets.ts';
import type { PresetName } from '../../../src/runs/scenarios/presets.ts';
import { offerContextOf } from '../../../src/offers/actions/context.ts';
import { chooseMitigation } from '../../../src/offers/mitigation/mitigation.ts';
import { shouldShowNote } from '../../../src/worker/frames/noteFilter.ts';

/** A user's actions. A number lets time pass until that second. */
export type Steps = readonly (Action | number)[];

export interface RunInputs {
  readonly config: Partial<Config>;
  readonly seed: number;
  readonly timeline: readonly TimedAction[];
}

/** Runs the engine until `end` (µs). `notes` has all notes, and `shown` those that the page gets. */
export function play({ config, seed, timeline }: RunInputs, end: number) {
  const notes: Note[] = [];
  const listener = { note: (note: Note) => void notes.push(note), withContext: true };
  const simulation = create(config, seed, { listener });
  const configAtStart = simulation.config;
  for (const { at, action } of timeline.filter((timed) => timed.at <= end)) {
    simulation.runUntil(at);
    simulation.act(action);
  }
  simulation.runUntil(end as Instant);
  const counts = new Map<string, number>();
  const shown = notes.filter((note) => shouldShowNote(note, counts));
  return { simulation, configAtStart, notes, shown, ...simulation.survey() };
}

/** Plays a scenario with its script and these steps, and returns the mitigation that is chosen at the end. */
export function playIncident(name: PresetName, steps: Steps, seed = presetFor(name).seed) {
  const { config, timeline: script } = presetFor(name);
  const actions = [...script];
  let now = 0;
  for (const step of steps) {
    if (typeof step === 'number') now = Math.round(step * 1_000_000);
    else actions.push({ at: now as Instant, action: step });
  }
  const timeline = actions.toSorted((a, b) => a.at - b.at);
  const run = play({ config, seed, timeline }, now);
  const nodes = [...run.nodes, ...run.sentinels];
  const context = offerContextOf({ ...run, nodes, run: { config: run.simulation.config } });
  const incident = { ...run.totals, past: timeline.map(({ action }) => action) };
  const mitigation = chooseMitigation(context, run.shown, incident);
  return { inputs: { config: run.configAtStart, seed, timeline }, run, context, incident, mitigation };
}
