// Test helpers that run a preset in the engine, and return its state as the page would receive it.
import { create } from '../../engine/index.ts';
import type { Action, Instant, Note } from '../../engine/record.ts';
import { runMetricsOf } from '../state/facts.ts';
import type { Cut, Outlook, NodeView, RunInfo, Segment } from '../state/run.ts';
import { presetFor, withKeyNames } from '../../runs/scenarios/presets.ts';
import type { PresetName } from '../../runs/scenarios/presets.ts';
import { shouldShowNote } from '../../worker/frames/noteFilter.ts';

export interface PresetSnapshot {
  readonly run: Pick<RunInfo, 'config' | 'preset'>;
  readonly notes: readonly Note[];
  readonly nodes: readonly NodeView[];
  readonly outlook: readonly Outlook[];
  readonly ring: readonly Segment[];
  readonly cuts: readonly Cut[];
}

const at = (seconds: number): Instant => Math.round(seconds * 1_000_000) as Instant;

interface PresetDriver {
  run(untilSeconds: number): void;
  act(action: Action): void;
  look(): PresetSnapshot;
}

/** Starts a preset as the playground does, for a test to drive. Its scripted actions happen at their instants. */
export function startPreset(name: PresetName): PresetDriver {
  const preset = withKeyNames(presetFor(name));
  const notes: Note[] = [];
  const before = new Map<string, number>();
  const note = (heard: Note): void => {
    if (shouldShowNote(heard, before)) notes.push(heard);
  };
  const simulation = create(preset.config, preset.seed, { listener: { note, withContext: true } });
  const script = [...preset.timeline];
  return {
    run(seconds) {
      for (let next = script[0]; next && next.at <= at(seconds); next = script[0]) {
        simulation.runUntil(next.at);
        simulation.act(next.action);
        script.shift();
      }
      simulation.runUntil(at(seconds));
    },
    act: (action) => void simulation.act(action),
    look() {
      const { nodes, sentinels, outlook, cuts, ring, clients, totals } = simulation.survey();
      const { config } = simulation;
      const run = { config, preset: name };
      const job = config.app !== 'none' && runMetricsOf(totals, clients);
      return { ...job, run, ring, notes: [...notes], nodes: [...nodes, ...sentinels], outlook, cuts };
    },
  };
}

/** Runs a preset with the user's `acts`, each at its second, and returns the state at `until` seconds. */
export function playPreset(
  name: PresetName,
  acts: readonly (readonly [seconds: number, action: Action])[],
  until: number,
): PresetSnapshot {
  const playing = startPreset(name);
  for (const [seconds, action] of acts) {
    playing.run(seconds);
    playing.act(action);
  }
  playing.run(until);
  return playing.look();
}

export const kill = (id: string): Action => ({ type: 'kill', id });
export const restart = (id: string): Action => ({ type: 'restart', id });
export const heal: Action = { type: 'heal' };
export const say = (id: string, line: string): Action => ({ type: 'command', id, argv: line.split(' ') });
export const operate = (line: string): Action => ({
  type: 'operate',
  argv: line.split(' '),
  answers: ['yes'],
});
