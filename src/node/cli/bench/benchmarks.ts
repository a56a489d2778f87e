// All benchmarks. Prints one measurement a line: `name value unit`, or JSON.
import { presetFor, presets } from '../../../runs/scenarios/presets.ts';
import { measureAudit } from './audit.ts';
import { measureComparisons } from './comparison.ts';
import { median } from './measure.ts';
import type { Report } from './measure.ts';
import { measureBridge, measureBrowser } from './external.ts';
import type { Measurement } from './external.ts';
import { measureMemory } from './memory.ts';
import { HOUR_US, growth, slowestSeek } from './rewind.ts';
import { busyCache } from './runs.ts';
import { measureScorecards } from './scorecard.ts';
import { JOB, measureSpeed, rateOf } from './speed.ts';
import { storySeconds } from './tempo.ts';
import { visit } from './waits.ts';

const STORIES = 50; // seeds; enough for a steady median

function measureRewind(report: Report): void {
  const firstPage = presetFor('three-masters').config;
  report('seek-6-nodes', slowestSeek(firstPage), 'ms');
  report('seek-6-nodes-one-hour', slowestSeek(firstPage, HOUR_US), 'ms');
  report('seek-100-nodes', slowestSeek({ masters: 50, replicas: 1 }), 'ms');
  report('growth-one-hour-6-nodes', growth(firstPage), 'ratio');
}

function measureDirector(report: Report): void {
  const stories = Array.from({ length: STORIES }, (_, i) => storySeconds(i + 1));
  report('director-story-median', median(stories), 's');
  report('director-story-longest', Math.max(...stories), 's');
}

function measureWaits(report: Report): void {
  let longest = 0;
  for (const preset of presets) {
    const { waits } = visit(preset);
    const own = Math.max(0, ...waits.map(({ seconds }) => seconds));
    longest = Math.max(longest, own);
    report(`wait-${preset.name}`, own, 's');
  }
  report('wait-longest', longest, 's');
  report('heal-to-loss', visit(presetFor('split-brain')).untilLoss, 's');
}

function reportAll(what: string, measured: readonly Measurement[] | string, report: Report): void {
  if (typeof measured === 'string') process.stderr.write(`the ${what} was not measured: ${measured}\n`);
  else for (const { name, value, unit } of measured) report(name, value, unit);
}

export const benchmarks: Readonly<Record<string, (report: Report, against?: string) => void>> = {
  speed: measureSpeed,
  memory: measureMemory,
  rewind: measureRewind,
  cache: (report) => report('growth-one-hour-cache', growth(busyCache.config), 'ratio'),
  director: measureDirector,
  waits: measureWaits,
  audit: measureAudit,
  comparison: measureComparisons,
  scorecard: measureScorecards,
  bridge: (report) => reportAll('bridge', measureBridge(), report),
  page: (report) => reportAll('page', measureBrowser(), report),
};

interface BenchOptions {
  readonly json?: boolean;
  /** Names of benchmarks; none means all. */
  readonly only?: readonly string[];
  /** The path of another version's built `hashslot/engine`. */
  readonly against?: string;
}

export async function bench({ json, only = [], against }: BenchOptions): Promise<number> {
  const report: Report = (name, exact, unit) => {
    const value = Number(exact.toPrecision(4));
    process.stdout.write(json ? `${JSON.stringify({ name, value, unit })}\n` : `${name} ${value} ${unit}\n`);
  };
  const job = process.env[JOB];
  if (job) process.stdout.write(`${await rateOf(job)}`);
  else
    for (const name of only.length > 0 ? only : Object.keys(benchmarks)) benchmarks[name]?.(report, against);
  return 0;
}
