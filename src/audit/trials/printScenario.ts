// A scenario as a transcript. Boundary: text only, so the page can print one without loading the engine.
import type { Scenario } from '../verdict';
import { printWorld } from '../../runs/transcript/world';

export const printScenario = ({ config, lines }: Scenario, seed = 1): string =>
  [printWorld({ config, seed }), ...lines, ''].join('\n');
