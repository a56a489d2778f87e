// `npm test`, and with `--suite` the other test commands: runs the steps of a suite, and ends with one line that sums them.
// `npm test -- types unit` runs only the steps named. `--sum` prints the sum of the last quick and the last long tests.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { changed } from './changed.mjs';
import { ensureInstalled } from './install.mjs';
import { readTally, reports } from './runners.mjs';
import { long, nightly, quick } from './suites.mjs';
import { closingLine, inStep, oneFailed, slowest, sum, summary, withoutSkips } from './tally.mjs';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    suite: { type: 'string', default: 'quick' },
    seed: { type: 'string' },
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

function chosenStages() {
  const paths = positionals.filter((word) => /[/\\]/.test(word)).map((path) => path.replaceAll('\\', '/'));
  const names = positionals.filter((word) => !/[/\\]/.test(word));
  if (paths.length > 0 && values.suite !== 'nightly')
    refuse(`to run these tests: npx vitest run ${paths.join(' ')}`);
  const suites = { quick: () => quick, long: () => long, nightly: () => nightly(paths), changed };
  const stages = new Map(Object.entries(suites)).get(values.suite)?.() ?? refuse(`no suite ${values.suite}`);
  const known = stages.flatMap(Object.keys);
  if (paths.length > 0 && known.length === 1) refuse(`${paths.join(' ')} has no nightly tests`);
  const unknown = names.filter((name) => !known.includes(name));
  if (unknown.length > 0) refuse(`no step named ${unknown.join(', ')}; there are ${known.join(', ')}`);
  const wanted = names.includes('browser') || names.includes('screens') ? [...names, 'build'] : names;
  return stages.map((stage) =>
    Object.entries(stage).filter(([name]) => names.length === 0 || wanted.includes(name)),
  );
}

/**
 * @param {string} name
 * @param {import('./runners.mjs').Step} step
 * @param {boolean} isAlone
 */
async function runStep(name, step, isAlone) {
  const [began, heading] = [Date.now(), `\n── ${name} ──\n`];
  const output = isAlone ? null : [heading];
  if (isAlone) process.stdout.write(heading);
  const counted = await step(output).catch((error) => (console.error(error), oneFailed));
  const tally = process.env.CI ? withoutSkips(counted) : counted;
  console.log(
    `${output?.join('') ?? ''}${name}: ${closingLine(tally)} (${Math.round((Date.now() - began) / 1000)} s)`,
  );
  return { tally: inStep(name, tally), isFatal: tally.failed > 0 && FATAL.has(name) };
}

/** @param {string} suite */
const totalFile = (suite) => join(reports, `${suite}.json`);

async function runSuite() {
  ensureInstalled();
  mkdirSync(reports, { recursive: true });
  rmSync(totalFile(values.suite), { force: true });
  const tallies = [];
  for (const stage of chosenStages()) {
    const ended = await Promise.all(stage.map(([name, step]) => runStep(name, step, stage.length === 1)));
    tallies.push(...ended.map(({ tally }) => tally));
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
console.log(slowest(total));
if (values.suite === 'nightly' && total.failed > 0)
  console.log(`To repeat it: npm run test:nightly -- ${['--seed', seed, ...repeat].join(' ')}\n`);
console.log(summary(total));
