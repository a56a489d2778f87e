// The fixed runs that are timed, in Node and in the page's worker. docs/benchmarks.md lists them.
import type { Config } from '../../../engine';

export interface FixedRun {
  readonly name: string;
  readonly config: Readonly<Partial<Config>>;
  /** Simulated seconds, all of which are timed. */
  readonly seconds: number;
  /** n1 is killed at the start. */
  readonly kills?: true;
}

export const SEED = 7;

const large = { replicas: 1, 'cluster-node-timeout': 15_000 };

export const fixedRuns: readonly FixedRun[] = [
  { name: '6-nodes', config: { masters: 3, replicas: 1, rate: 100 }, seconds: 3600 },
  { name: '100-nodes', config: { masters: 50, replicas: 1 }, seconds: 300 },
  { name: '300-nodes', config: { masters: 150, ...large }, seconds: 120 },
  { name: '1000-nodes', config: { masters: 500, ...large }, seconds: 60 },
  { name: '1000-nodes-after-kill', config: { masters: 500, ...large }, seconds: 30, kills: true },
];
