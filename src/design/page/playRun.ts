// Opens a design, or the run behind one of its boxes, in the playground.
import { controls, useStore } from '../../web/store/index.ts';
import { clearStage } from '../../web/store/page/clearStage.ts';
import type { Design } from '../design.ts';
import { FAULT_AT_S, withoutSharedPassword } from '../faults.ts';
import type { Box } from '../faults.ts';
import { worldOf } from '../world.ts';

/** The playback begins so many µs before the fault. */
const LEAD_US = 300_000;

function resetPlayback(): void {
  clearStage();
  useStore.setState({ view: null, speed: 1, director: true });
}

export function playDesign(design: Design): void {
  const world = worldOf(design);
  if (!world) return;
  resetPlayback();
  const config = world.config.rate > 0 ? withoutSharedPassword(world.config) : world.config;
  const opening = { ...world, config, timeline: [], from: 0, preset: null, design: 'run' } as const;
  controls.openWithPlayback({ playing: true, speed: 1, director: true }, opening);
}

/** Plays the run of a box, and pauses where the box has stopped counting. */
export function watchBox({ run: { config, seed, timeline, end } }: Box): void {
  resetPlayback();
  const from = FAULT_AT_S * 1_000_000 - LEAD_US;
  const scripted = timeline.map(({ at }) => at); // the story must not say that the user did these
  // A copy of the config makes it a new run, even if the same box was watched last.
  controls.replaceTimeline(
    { config: { ...config }, seed, timeline, scripted, from, preset: null, design: 'run' },
    end,
  );
}
