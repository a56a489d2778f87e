// Chooses the scenario that continues another one's story. Pure.
// Boundary: runs/scenarios/topics.ts has the order of the topics.
import { presetNamed } from '../../runs/scenarios/presets.ts';
import type { PresetName } from '../../runs/scenarios/presets.ts';
import { guideOf } from '../../story/state/guide.ts';

/** Returns the scenario that continues this one's story, or null. */
export const nextScenario = (preset: string | null): PresetName | null =>
  presetNamed(guideOf(preset)?.next ?? '')?.name ?? null;
