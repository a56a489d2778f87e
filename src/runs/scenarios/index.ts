// The table of scenarios. Its keys are the values of `?scenario=`, and lists show the scenarios in its order.
import { applicationScenarios } from './application.ts';
import { clusterScenarios } from './cluster.ts';
import { loadScenarios } from './load.ts';
import { at, noSteps } from './scenario.ts';
import type { Scenario } from './scenario.ts';
import { slotlessScenarios } from './slotless.ts';

const rows = {
  ...slotlessScenarios,
  ...clusterScenarios,
  ...loadScenarios,
  ...applicationScenarios,
  lab: {
    topic: 'growth',
    view: null,
    guide: noSteps,
    world: { config: { lab: true }, seed: 7, timeline: [], from: at(0) },
  },
} satisfies Record<string, Scenario>;

export type PresetName = keyof typeof rows;

export const scenarios: Readonly<Record<PresetName, Scenario>> = rows;
export const scenarioNames = Object.keys(rows) as readonly PresetName[];

/**
 * Returns the scenario with this name, or null. The name may be any text, since it can come from a URL or
 * from storage.
 */
export const scenarioNamed = (name: string | null | undefined): Scenario | null =>
  name && Object.hasOwn(scenarios, name) ? scenarios[name as PresetName] : null;

/** Whether this scenario is an empty machine, on which a person starts the servers from a shell. */
export const isLabScenario = (name: string | null): boolean => scenarioNamed(name)?.world.config.lab === true;
