// `npm test` and `npm run test:long`: runs every step, also after a failure, and ends with one line that sums them.
// `npm test -- types unit` runs only the steps named. `--sum` prints the sum of the last quick and the last long tests.
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inBackground } from './background.mjs';
import { findOrInstallChromium, howToInstall } from './chromium.mjs';
import { ensureInstalled, root } from './install.mjs';
import {
  closingLine,
  fromPlaywright,
  fromVitest,
  inStep,
  oneFailed,
  onePassed,
  oneSkipped,
  sum,
  summary,
  verdict,
} from './tally.mjs';
import {
  NEEDS_LINUX,
  NEEDS_REDIS,
  findRedis,
  findServer,
  isLinux,
  needsServer,
  newerVersions,
} from './redis.mjs';

/** @typedef {import('./tally.mjs').Tally} Tally */
/** @typedef {{ args: (report: string) => string[], tally: (report: string, code: number | null) => Tally }} Job */
/** @typedef {{ startsWith: string, jobs: Job[] }} BackgroundStep only computes, on the processor time that other steps leave */
/** @typedef {Record<string, (() => Tally | Promise<Tally>) | BackgroundStep>} Steps */

const reports = join(root, 'node_modules/.cache/hashslot/reports');
const report = join(reports, `step-${process.pid}.json`);

/**
 * Runs a script with this Node, so that no shell and no .cmd file is needed. Returns its exit code.
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} [env]
 */
const node = (args, env) =>
  spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit', env: { ...process.env, ...env } }).status;

/** @param {string[]} args a program that counts as one test */
const check = (...args) => (node(args) === 0 ? onePassed : oneFailed);

/**
 * @template Report
 * @param {string} file
 * @param {(report: Report) => Tally} [count]
 * @returns {Tally | null}
 */
function readTally(file, count) {
  try {
    const found = JSON.parse(readFileSync(file, 'utf8'));
    return count ? count(found) : found;
  } catch {
    return null;
  }
}

const vitestRun = ['node_modules/vitest/vitest.mjs', 'run', '--reporter=default', '--reporter=json'];

/** @type {(project: string, ...args: string[]) => Job} */
const vitest = (project, ...args) => ({
  args: (file) => [...vitestRun, '--project', project, ...args, `--outputFile.json=${file}`],
  tally: (file, code) => verdict(readTally(file, fromVitest), code),
});

/** @type {(...args: string[]) => Job} */
const oracle = (...args) => ({
  args: (file) => ['scripts/run-ts.mjs', 'e2e/redis/main.ts', ...args, '--quiet', '--report', file],
  tally: (file, code) => verdict(readTally(file), code),
});

/** @param {Job} job */
const run = (job) => job.tally(report, node(job.args(report)));

/** @param {string} reason */
function skip(reason) {
  console.log(`skipped: ${reason}`);
  return oneSkipped;
}

let isBuilt = true;

function build() {
  isBuilt = node(['scripts/build.mjs']) === 0;
  return isBuilt ? onePassed : oneFailed;
}

/** @param {'--grep' | '--grep-invert'} which tests with the tag for long ones, or without it */
async function playwright(which) {
  if (!isBuilt) return skip('the build has failed');
  const chromium = await findOrInstallChromium();
  if (!chromium && process.env.CI) throw new Error(howToInstall);
  if (!chromium) return skip(howToInstall);
  const args = ['test', '--config', 'e2e/playwright.config.ts', '--reporter=list,json', which, '@long'];
  const env = { CHROMIUM: chromium, PLAYWRIGHT_JSON_OUTPUT_NAME: report };
  const code = node(['node_modules/@playwright/test/cli.js', ...args], env);
  return verdict(readTally(report, fromPlaywright), code);
}

/** @type {Job} */
const prettier = {
  args: () => ['node_modules/oxfmt/bin/oxfmt', '--check'],
  tally: (_, code) => (code === 0 ? onePassed : oneFailed),
};

/** @type {Steps} */
const quick = {
  types: () =>
    sum(['.', 'src/engine'].map((project) => check('node_modules/typescript/bin/tsc', '-p', project))),
  lint: () => check('node_modules/oxlint/bin/oxlint', '--type-aware', '--deny-warnings'),
  build,
  unit: () => run(vitest('unit')),
  format: { startsWith: 'types', jobs: [prettier] },
  recordings: {
    startsWith: 'types',
    jobs: ['redis-7.0', ...newerVersions].map((version) => oracle('--recorded', '--server', version)),
  },
  browser: () => playwright('--grep-invert'),
};

/** A fixed sample, since they run in real time. `npm run oracle -- --bridge` runs all. */
const overBridge =
  'redirects strings multi resp3 scan pubsub operator operator-create operator-mended operator-uncovered sentinel-commands';

/** A fixed sample for each newer server. `npm run oracle -- --server VERSION` runs all. */
const onNewer = 'new-clients auth redirects setslot failover takeover replication sentinel-commands';

/** @param {(typeof newerVersions)[number]} version */
const sampleOn = (version) =>
  findServer(version)
    ? run(oracle('--live', '--server', version, ...onNewer.split(' ')))
    : skip(needsServer(version));

/** The folders whose long tests wait for no server, program or clock. */
const sweeps = ['e2e/judges/', 'e2e/redis/timing/', 'src/lessons/', 'src/runs/'];

/** @type {Steps} */
const long = {
  build,
  oracle: () => (findRedis() ? run(oracle('--live')) : skip(NEEDS_REDIS)),
  versions: () => sum(newerVersions.map(sampleOn)),
  bridge: () => (isLinux ? run(oracle('--bridge', ...overBridge.split(' '))) : skip(NEEDS_LINUX)),
  integration: () => run(vitest('long', ...sweeps.map((folder) => `--exclude=${folder}**`))),
  sweeps: { startsWith: 'integration', jobs: [vitest('long', '--testTimeout=1800000', ...sweeps)] },
  browser: () => playwright('--grep'),
};

/**
 * Starts the jobs of a step. The result waits for them.
 * @param {string} name
 * @param {BackgroundStep} step
 */
function start(name, { jobs }) {
  const results = jobs.map((job, index) => {
    const file = join(reports, `${name}-${index}-${process.pid}.json`);
    const exited = inBackground(job.args(file), `${file}.log`);
    return async () => {
      const tally = job.tally(file, await exited());
      rmSync(file, { force: true });
      return tally;
    };
  });
  return async () => sum(await Promise.all(results.map((result) => result())));
}

/**
 * @param {string} name
 * @param {() => Tally | Promise<Tally>} step
 */
async function runStep(name, step) {
  console.log(`\n── ${name} ──`);
  const began = Date.now();
  let tally = oneFailed;
  try {
    tally = await step();
  } catch (error) {
    console.error(error);
  }
  rmSync(report, { force: true });
  console.log(`${name}: ${closingLine(tally)} (${Math.round((Date.now() - began) / 1000)} s)`);
  return inStep(name, tally);
}

/** @param {string} size */
const totalFile = (size) => join(reports, `${size}.json`);

/** @param {string[]} args */
async function runSteps(args) {
  const size = args.includes('--long') ? 'long' : 'quick';
  const steps = { quick, long }[size];
  const names = args.filter((name) => name !== '--long');
  const unknown = names.filter((name) => !Object.hasOwn(steps, name));
  if (unknown.length > 0) {
    console.error(`no step named ${unknown.join(', ')}; there are ${Object.keys(steps).join(', ')}`);
    process.exit(2);
  }
  ensureInstalled();
  mkdirSync(reports, { recursive: true });
  rmSync(totalFile(size), { force: true });
  const chosen = Object.entries(steps).filter(([name]) => names.length === 0 || names.includes(name));
  /** @type {Map<string, () => Promise<Tally>>} */
  const started = new Map();
  const tallies = [];
  for (const [name, step] of chosen) {
    for (const [other, later] of chosen)
      if ('jobs' in later && later.startsWith === name) started.set(other, start(other, later));
    tallies.push(await runStep(name, 'jobs' in step ? (started.get(name) ?? start(name, step)) : step));
  }
  writeFileSync(totalFile(size), JSON.stringify(sum(tallies)));
  return sum(tallies);
}

const total = process.argv.includes('--sum')
  ? sum(['quick', 'long'].map((size) => readTally(totalFile(size)) ?? oneFailed))
  : await runSteps(process.argv.slice(2));
process.exitCode = total.failed > 0 ? 1 : 0;
console.log(`\n${summary(total)}`);
