// The shortest way to two compared worlds with their faults.
import { parseConfig } from '../../../src/engine/index.ts';
import type { Config } from '../../../src/engine/index.ts';
import { printLink } from '../../../src/runs/share/codec.ts';
import type { RunStart } from '../../../src/runs/scenarios/compared.ts';
import { RULES } from '../../../src/runs/share/rules.ts';
import type { SharedRun } from '../../../src/runs/share/run.ts';

const pausedRun = ({ config, seed, timeline, from }: RunStart): SharedRun => ({
  rules: RULES,
  config: parseConfig(config) as Config,
  seed,
  timeline,
  at: from,
  hash: null,
  view: { playing: false, speed: 1, director: true, selection: null, panels: [] },
});

/** An address that shows both worlds paused at their `from`. */
export const linkToComparison = async (a: RunStart, b: RunStart): Promise<string> =>
  `?autoplay=no#${await printLink({ ...pausedRun(a), beside: pausedRun(b) })}`;
