// The scripts of all presets. The site's build puts their values here, so that the worker does without the
// table of scenarios.
import type { TimedAction } from '../../engine/record.ts';
import { presets } from '../../runs/scenarios/presets.ts';

export const presetTimelines: readonly (readonly TimedAction[])[] = presets.map(({ timeline }) => timeline);
