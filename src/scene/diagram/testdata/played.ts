// The stage at the end of a transcript, from a real run.
import { create } from '../../../engine';
import type { Simulation } from '../../../engine';
import { describeMistake, isMistake, parseTranscript, runTranscript } from '../../../runs/transcript';
import { createPlacing, place } from '../placing';
import { scene } from '../scene';
import type { Scene } from '../shapes';
import { roughly, typeScale } from '../type';
import { moment } from './cluster';

export function sceneAfter(...lines: readonly string[]): Scene {
  const script = parseTranscript(lines.join('\n'));
  const made: Simulation[] = [];
  const done = isMistake(script)
    ? script
    : runTranscript(script, {
        create: ({ config, seed }, listener) => (made[0] = create(config, seed, { listener })),
      });
  if (isMistake(done)) throw new Error(describeMistake(done));
  const simulation = made[0] as Simulation;
  const { nodes, sentinels, ring, cuts } = simulation.survey();
  const input = {
    ...moment({ nodes: [...nodes, ...sentinels], ring, cuts }),
    deployment: simulation.config.deployment,
  };
  const layout = place(createPlacing(), input, { width: 985, height: 538 }, roughly);
  return scene({ input, layout, type: typeScale(layout.width, 'light'), exchange: null });
}
