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
  oneFailed,
  onePassed,
  oneSkipped,
  sum,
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
/** @typedef {Record<string, () => Tally | Promise<Tally>>} Steps */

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

/** @param {string} project */
function vitest(project) {
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
  const code = node(['node_modules/vitest/vitest.mjs', 'run', '--project', project, ...reporters]);
  return verdict(readTally(report, fromVitest), code);
}

/** @param {string[]} args */
function oracle(...args) {
  const code = node(['scripts/run-ts.mjs', 'e2e/redis/main.ts', ...args, '--quiet', '--report', report]);
  return verdict(readTally(report), code);
}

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

const prettier = ['node_modules/prettier/bin/prettier.cjs', '--check', '--cache', '--log-level', 'warn', '.'];

/** Waits for the format check, which begins beside the steps before it. */
let formatted = async () => node(prettier);

/** @type {Steps} */
const quick = {
  types: () =>
    sum(['.', 'src/engine'].map((project) => check('node_modules/typescript/bin/tsc', '-p', project))),
  lint: () => check('node_modules/oxlint/bin/oxlint', '--type-aware', '--deny-warnings'),
  build,
  format: async () => ((await formatted()) === 0 ? onePassed : oneFailed),
  unit: () => vitest('unit'),
  recordings: () =>
    sum(['redis-7.0', ...newerVersions].map((version) => oracle('--recorded', '--server', version))),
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
    ? oracle('--live', '--server', version, ...onNewer.split(' '))
    : skip(needsServer(version));

/** @type {Steps} */
const long = {
  build,
  oracle: () => (findRedis() ? oracle('--live') : skip(NEEDS_REDIS)),
  versions: () => sum(newerVersions.map(sampleOn)),
  bridge: () => (isLinux ? oracle('--bridge', ...overBridge.split(' ')) : skip(NEEDS_LINUX)),
  integration: () => vitest('long'),
  browser: () => playwright('--grep'),
};

/**
 * @param {string} name
 * @param {Steps[string]} step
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
  return tally;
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
  if (size === 'quick' && names.length === 0)
    formatted = inBackground(prettier, join(reports, `format-${process.pid}.log`));
  const tallies = [];
  for (const [name, step] of Object.entries(steps))
    if (names.length === 0 || names.includes(name)) tallies.push(await runStep(name, step));
  writeFileSync(totalFile(size), JSON.stringify(sum(tallies)));
  return sum(tallies);
}

const total = process.argv.includes('--sum')
  ? sum(['quick', 'long'].map((size) => readTally(totalFile(size)) ?? oneFailed))
  : await runSteps(process.argv.slice(2));
process.exitCode = total.failed > 0 ? 1 : 0;
console.log(`\n${closingLine(total)}`);
