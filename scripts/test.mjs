// `npm test`, and with `--suite` the other test commands: runs the steps of a suite, and ends with one line that sums them.
// `npm test -- types unit` runs only the steps named, and `npm run test:long -- page --shard 1/2` one area.
// `--sum` prints the sum of the last quick and the last long tests.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { areas } from './areas.mjs';
import { changed } from './changed.mjs';
import { ensureInstalled } from './install.mjs';
import { minutesLine, splitByArea } from './minutes.mjs';
import { readTally, reports } from './runners.mjs';
import { long, nightly, nightlyJobs, ofArea, only, quick } from './suites.mjs';
import { closingLine, inStep, oneFailed, slowest, sum, summary, withoutSkips } from './tally.mjs';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    suite: { type: 'string', default: 'quick' },
    seed: { type: 'string' },
    shard: { type: 'string' },
    sum: { type: 'boolean' },
  },
});

/** After a failure of one of these, the later stages would only report its consequences. */
const FATAL = new Set(['types', 'build']);

/** @type {(message: string) => never} */
function refuse(message) {
  console.error(message);
  process.exit(2);
}

async function chosenStages() {
  const paths = positionals.filter((word) => /[/\\]/.test(word)).map((path) => path.replaceAll('\\', '/'));
  const area = values.suite === 'long' ? areas.find(({ name }) => name === positionals[0]) : undefined;
  const names = positionals.slice(area ? 1 : 0).filter((word) => !/[/\\]/.test(word));
  if (values.shard && !area?.steps.includes('browser')) refuse('--shard divides only the area page');
  if (paths.length > 0 && values.suite !== 'nightly')
    refuse(`to run these tests: npx vitest run ${paths.join(' ')}`);
  const suites = {
    quick: () => quick,
    long: () => (area ? ofArea(area, values.shard) : long),
    nightly: () => nightly(paths),
    changed,
  };
  const stages =
    (await new Map(Object.entries(suites)).get(values.suite)?.()) ?? refuse(`no suite ${values.suite}`);
  const known = stages.flatMap(Object.keys);
  if (paths.length > 0 && known.length === 1) refuse(`${paths.join(' ')} has no nightly tests`);
  if (names.length === 0) return stages;
  const jobs = values.suite === 'nightly' ? nightlyJobs : {};
  const unknown = names.filter((name) => !known.includes(name) && !(name in jobs));
  const groups =
    values.suite === 'long' ? `one of the areas ${areas.map(({ name }) => name).join(', ')}, or ` : '';
  if (unknown.length > 0)
    refuse(
      `expected ${groups}${[...new Set([...Object.keys(jobs), ...known])].join(', ')}; not ${unknown.join(', ')}`,
    );
  const steps = names.flatMap((name) => jobs[name] ?? name);
  return only(stages, steps.some((name) => /browser|screens/.test(name)) ? [...steps, 'build'] : steps);
}

/**
 * @param {string} name
 * @param {import('./runners.mjs').Step} step
 * @param {boolean} isAlone
 */
async function runStep(name, step, isAlone) {
  const began = Date.now();
  const heading = `\n── ${name} ──\n`;
  const output = isAlone ? null : [heading];
  if (isAlone) process.stdout.write(heading);
  const counted = await step(output).catch((error) => (console.error(error), oneFailed));
  const tally = process.env.CI ? withoutSkips(counted) : counted;
  console.log(
    `${output?.join('') ?? ''}${name}: ${closingLine(tally)} (${Math.round((Date.now() - began) / 1000)} s)`,
  );
  return {
    name,
    ms: Date.now() - began,
    tally: inStep(name, tally),
    isFatal: tally.failed > 0 && FATAL.has(name),
  };
}

/** @param {string} suite */
const totalFile = (suite) => join(reports, `${suite}.json`);

async function runSuite() {
  ensureInstalled();
  mkdirSync(reports, { recursive: true });
  rmSync(totalFile(values.suite), { force: true });
  const tallies = [];
  for (const stage of (await chosenStages()).map((steps) => Object.entries(steps))) {
    const ended = await Promise.all(stage.map(([name, step]) => runStep(name, step, stage.length === 1)));
    tallies.push({ ...sum(ended.map(({ tally }) => tally)), times: splitByArea(ended) });
    if (ended.some(({ isFatal }) => isFatal)) break;
  }
  writeFileSync(totalFile(values.suite), JSON.stringify(sum(tallies)));
  return sum(tallies);
}

// scripts/seeds.ts reads it. The date is written as 261231.
const seed = values.seed ?? new Date().toISOString().slice(2, 10).replaceAll('-', '');
if (!/^\d{1,6}$/.test(seed)) refuse(`--seed: expected up to six digits, not ${seed}`);
if (values.suite === 'nightly') process.env.NIGHTLY_SEED = seed;
else delete process.env.NIGHTLY_SEED;

const total = values.sum
  ? sum(['quick', 'long'].map((suite) => readTally(totalFile(suite)) ?? oneFailed))
  : await runSuite();
process.exitCode = total.failed > 0 ? 1 : 0;
const repeat = (total.files ?? []).filter(({ hasFailed }) => hasFailed).map(({ name }) => name);
console.log(`${slowest(total)}\n${minutesLine(total)}`);
if (values.suite === 'nightly' && total.failed > 0)
  console.log(`To repeat it: npm run test:nightly -- ${['--seed', seed, ...repeat].join(' ')}\n`);
console.log(summary(total));
