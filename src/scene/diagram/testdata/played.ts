// The stage at the end of a transcript, from a real run.
import { create } from '../../../engine';
import type { Simulation } from '../../../engine';
import { describeMistake, isMistake, parseTranscript, runTranscript } from '../../../runs/transcript';
import { createPlacing, place } from '../../ring/placing';
import { scene } from '../../ring/scene';
import type { RingScene } from '../../ring/shapes';
import type { StageInput } from '../stage';
import { roughly, typeScale } from '../type';
import { moment } from './cluster';

export function inputAfter(...lines: readonly string[]): StageInput {
  const script = parseTranscript(lines.join('\n'));
  const made: Simulation[] = [];
  const done = isMistake(script)
    ? script
    : runTranscript(script, {
        create: ({ config, seed }, listener) => (made[0] = create(config, seed, { listener })),
      });
  if (isMistake(done)) throw new Error(describeMistake(done));
  return inputOf(made[0] as Simulation);
}

export function inputOf(simulation: Simulation): StageInput {
  const { nodes, sentinels, ring, cuts } = simulation.survey();
  return {
    ...moment({ nodes: [...nodes, ...sentinels], ring, cuts }),
    deployment: simulation.config.deployment,
    data: simulation.data(nodes),
  };
}

export function sceneOn(input: StageInput, size: { width: number; height: number }): RingScene {
  const layout = place(createPlacing(), input, size, roughly);
  return scene({ input, layout, type: typeScale(layout.width, 'light'), exchange: null });
}

export const sceneAfter = (...lines: readonly string[]): RingScene =>
  sceneOn(inputAfter(...lines), { width: 985, height: 538 });
