// The words of the chooser in "Sentinel or Cluster?". Boundary: types only.
import type { Config } from '../../../engine/config.ts';
import type { DesignFault } from '../../../runs/scenarios/designChoices.ts';

/** A phone shows the options without their labels, so each must make sense alone. */
export interface DesignsTexts {
  readonly app: string;
  readonly apps: Readonly<Record<Config['app'], string>>;
  readonly fault: string;
  faults(cutSeconds: number): Readonly<Record<DesignFault, string>>;
}
