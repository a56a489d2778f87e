// Measures the processor time for the design board's scorecard, on one warm engine: its first box, and all boxes.
import { boxesOf } from '../../../design/faults.ts';
import { designOf } from '../../../design/world.ts';
import { parseConfig } from '../../../engine/index.ts';
import type { Config } from '../../../engine/index.ts';
import { countOrders } from '../../../runs/comparison/countOrders.ts';
import { sum } from '../../../runs/lists.ts';
import { median } from './measure.ts';
import type { Report } from './measure.ts';

/** The median hides the first seed, which warms the engine. */
const SEEDS = [1, 2, 3];

const designs: Readonly<Record<string, Partial<Config>>> = {
  'sentinel-2-servers': { deployment: 'sentinel', replicas: 1, 'down-after-milliseconds': 3000 },
  'cluster-9-servers': { deployment: 'cluster', replicas: 2, 'cluster-node-timeout': 3000 },
};

function processorMs(work: () => unknown): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

export function measureScorecards(report: Report): void {
  for (const [name, fields] of Object.entries(designs)) {
    const config = parseConfig({ ...fields, parameters: { appendonly: 'yes' } }) as Config;
    const times = SEEDS.map((seed) =>
      boxesOf(designOf({ config, seed })).map(({ run }) => processorMs(() => countOrders(run))),
    );
    report(`scorecard-${name}-first-box`, median(times.map(([first = NaN]) => first)), 'ms');
    report(`scorecard-${name}-all-boxes`, median(times.map(sum)), 'ms');
  }
}
