// Flow at the end of a transcript, for tests and judges.
import { create, createTileReader } from '../../../engine';
import type { Simulation } from '../../../engine';
import { storageOf } from '../../../engine/survey/storage';
import { catalogue as en } from '../../../i18n/en';
import { describeMistake, isMistake, parseTranscript, runTranscript } from '../../../runs/transcript';
import { createStageState, updateStageState } from '../../stage/stageState';
import { inputOf } from '../../testdata/afterTranscript';
import { estimateTextWidth } from '../../diagram/fontSizes';
import { flow } from '..';
import type { FlowScene } from '../shapes';

export function after(...lines: readonly string[]): Simulation {
  const script = parseTranscript(lines.join('\n'));
  const made: Simulation[] = [];
  const done = isMistake(script)
    ? script
    : runTranscript(script, {
        create: ({ config, seed }, listener) => (made[0] = create(config, seed, { listener })),
      });
  if (isMistake(done)) throw new Error(describeMistake(done));
  return made[0] as Simulation;
}

export function flowOf(simulation: Simulation, size = { width: 1060, height: 670 }, words = en): FlowScene {
  const texts = simulation.config.deployment === 'cluster' ? words.stage : words.slotless.stage;
  const input = { ...inputOf(simulation), texts, playing: false, processes: simulation.processes };
  const staging = createStageState(size, estimateTextWidth, flow);
  const wanted = updateStageState(staging, input, 0).scene.layout.tiles;
  const { nodes } = simulation.survey();
  const tiles = simulation.read(({ run }) => createTileReader()(run, nodes, wanted, simulation.config));
  const storage = simulation.read(({ run }) => storageOf(run, []));
  return updateStageState(staging, { ...input, data: input.data && { ...input.data, tiles, storage } }, 0)
    .scene;
}
