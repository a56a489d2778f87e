// The runs that the views' steadiness tests play, and the findings in their recordings.
import { parseConfig } from '../../../src/engine/index.ts';
import type { Config } from '../../../src/engine/index.ts';
import { presetFor } from '../../../src/runs/scenarios/presets.ts';
import type { PresetName } from '../../../src/runs/scenarios/presets.ts';
import { actionOf, randomRun } from '../runs/randomRun.ts';
import { unexplainedChanges } from './compareFrames.ts';
import type { RunToPlay, StageRecording } from './playFrames.ts';

export const SECOND = 1_000_000;

/** Returns the first few unexplained changes on each stage. */
export const findingsIn = (recordings: readonly StageRecording[]): string[] =>
  recordings.flatMap(({ stage, frames }) =>
    frames
      .flatMap((frame, at) =>
        unexplainedChanges(frames[at - 1] ?? frame, frame).map(
          (change) => `${stage}, ${frame.at / SECOND} s: ${change}`,
        ),
      )
      .slice(0, 3),
  );

/** Returns a scenario's run with further actions, each given with its second. */
export function scenario(name: PresetName, seconds: number, ...actions: [number, string][]): RunToPlay {
  const { config, seed, timeline } = presetFor(name);
  const added = actions.map(([at, line]) => ({ at: at * SECOND, action: actionOf(line) }));
  return {
    config: parseConfig(config) as Config,
    seed,
    timeline: [...timeline, ...added] as RunToPlay['timeline'],
    end: seconds * SECOND,
  };
}

/** Returns the first 20 seconds of a random run. */
export function randomRunToPlay(seed: number): RunToPlay {
  const run = randomRun(seed, { profile: seed % 2 === 0 ? 'plain' : 'data' });
  const end = 20 * SECOND;
  while (run.simulation.now < end && run.step(end));
  return { config: run.simulation.config, seed, timeline: run.timeline, end };
}
