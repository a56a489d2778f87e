// `npm test`: installs what is missing, runs every check and every runner even after a failure, and ends with one
// line that sums them. `npm test -- types unit` runs only the steps named.
import { spawn } from 'node:child_process';
import { readFileSync, rmSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { findOrInstallChromium, howToInstall } from './chromium.mjs';
import { ensureInstalled, root } from './install.mjs';
import { installRedis } from './redis.mjs';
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

/** @typedef {import('./tally.mjs').Tally} Tally */

const reports = join(root, 'node_modules/.cache/hashslot/reports');
const program = {
  tsc: 'node_modules/typescript/bin/tsc',
  oxlint: 'node_modules/oxlint/bin/oxlint',
  prettier: 'node_modules/prettier/bin/prettier.cjs',
  vitest: 'node_modules/vitest/vitest.mjs',
  playwright: 'node_modules/@playwright/test/cli.js',
  build: 'scripts/build.mjs',
  oracle: 'scripts/run-ts.mjs',
};

/**
 * Who gets a core first. Whatever has a clock of its own (real servers, the bridge, the browser) may not wait for steps that only
 * compute. `leftOver` takes what all others leave.
 */
const priorities = { clock: 0, computes: 10, leftOver: 19 };

/** @typedef {{ readonly code: number | null; readonly output: string }} Ended */

/**
 * Prints the output as it comes, or holds it until the end: of two steps at a time, only one may print.
 * @param {keyof typeof program} name
 * @param {readonly string[]} args
 * @param {{ priority: keyof typeof priorities, env?: NodeJS.ProcessEnv, isHeld?: boolean }} how
 * @returns {Promise<Ended>}
 */
function run(name, args, { priority, env = {}, isHeld = false }) {
  const nice = ['nice', '-n', `${priorities[priority]}`];
  const [command = '', ...words] = [
    ...(process.platform === 'win32' ? [] : nice),
    process.execPath,
    join(root, program[name]),
    ...args,
  ];
  const child = spawn(command, words, {
    cwd: root,
    stdio: isHeld ? ['ignore', 'pipe', 'pipe'] : 'inherit',
    env: { ...process.env, ...env },
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (bytes) => (output += bytes));
  return new Promise((resolve) => {
    child.on('error', (error) => resolve({ code: null, output: `${error}\n` }));
    child.on('close', (code) => resolve({ code, output }));
  });
}

/** @param {boolean} ok */
const check = (ok) => (ok ? onePassed : oneFailed);

/**
 * @template T
 * @param {string} file
 * @param {(report: T) => Tally} count
 */
function counted(file, count) {
  try {
    return count(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    return null;
  }
}

async function types() {
  const both = [
    ['-p', '.'],
    ['-p', 'src/engine'],
  ].map((args) => run('tsc', args, { priority: 'computes' }));
  return check((await Promise.all(both)).every(({ code }) => code === 0));
}

async function lint() {
  const args = ['--type-aware', '--deny-warnings'];
  return check((await run('oxlint', args, { priority: 'computes' })).code === 0);
}

async function unit() {
  const file = join(reports, 'vitest.json');
  const args = ['run', '--reporter=default', '--reporter=json', `--outputFile.json=${file}`];
  const { code } = await run('vitest', args, { priority: 'computes' });
  return verdict(counted(file, fromVitest), code);
}

const oracleReport = join(reports, 'oracle.json');
const bridgeReport = join(reports, 'bridge.json');

/** A few scenarios of each kind are also run over TCP: only a few, since they run in real time. */
const overBridge =
  'redirects strings multi resp3 scan pubsub operator operator-create operator-mended operator-uncovered sentinel-commands'.split(
    ' ',
  );

/**
 * @param {string} report
 * @param {readonly string[]} args
 */
const runOracle = (report, args) =>
  run('oracle', ['e2e/redis/main.ts', ...args, '--quiet', '--report', report], {
    priority: 'clock',
    isHeld: true,
  });

/**
 * @param {string} report
 * @param {Ended | undefined} ended
 */
function told(report, ended) {
  process.stdout.write(ended?.output ?? '');
  return verdict(
    counted(report, (/** @type {Tally} */ tally) => tally),
    ended?.code ?? null,
  );
}

let built = true;

async function build() {
  built = (await run('build', [], { priority: 'computes' })).code === 0;
  return check(built);
}

async function browser() {
  if (!built) {
    console.log('not run: there is no build to look at');
    return oneFailed;
  }
  const chromium = await findOrInstallChromium();
  if (!chromium) {
    console.log(howToInstall);
    return process.env.CI ? oneFailed : oneSkipped;
  }
  const file = join(reports, 'playwright.json');
  const args = ['test', '--config', 'e2e/playwright.config.ts', '--reporter=list,json'];
  const env = { CHROMIUM: chromium, PLAYWRIGHT_JSON_OUTPUT_NAME: file };
  const { code } = await run('playwright', args, { priority: 'clock', env });
  return verdict(counted(file, fromPlaywright), code);
}

/**
 * Begun before all steps, to run beside them. Real servers mostly wait, and so does the bridge, which follows them. In the oracle,
 * each scenario is a test, and says itself whether it asked a running server or its recording.
 * @type {{ oracle?: Promise<Ended>, bridge?: Promise<Ended>, format?: Promise<Ended> }}
 */
const beside = {};

async function format() {
  const ended = await beside.format;
  process.stdout.write(ended?.output ?? '');
  return check(ended?.code === 0);
}

/** @type {Record<string, () => Tally | Promise<Tally>>} */
const steps = {
  types,
  lint,
  build,
  unit,
  oracle: async () => told(oracleReport, await beside.oracle),
  bridge: async () => told(bridgeReport, await beside.bridge),
  browser,
  format,
};

const asked = process.argv.slice(2);
const unknown = asked.filter((name) => !(name in steps));
if (unknown.length > 0) {
  console.error(`no step named ${unknown.join(', ')}; there are ${Object.keys(steps).join(', ')}`);
  process.exit(2);
}

ensureInstalled();
rmSync(reports, { recursive: true, force: true });
mkdirSync(reports, { recursive: true });

const isAsked = (/** @type {string} */ name) => asked.length === 0 || asked.includes(name);
if (process.env.CI && (isAsked('oracle') || isAsked('bridge'))) installRedis();
if (isAsked('oracle')) beside.oracle = runOracle(oracleReport, []);
if (isAsked('bridge'))
  beside.bridge = Promise.resolve(beside.oracle).then(() =>
    runOracle(bridgeReport, ['--bridge', ...overBridge]),
  );
if (isAsked('format')) {
  const args = ['--check', '--cache', '--log-level', 'warn', '.'];
  beside.format = run('prettier', args, { priority: 'leftOver', isHeld: true });
}

/** @type {Tally[]} */
const tallies = [];
for (const [name, step] of Object.entries(steps)) {
  if (!isAsked(name)) continue;
  console.log(`\n── ${name} ──`);
  const began = Date.now();
  try {
    tallies.push(await step());
  } catch (error) {
    console.error(error);
    tallies.push(oneFailed);
  }
  const last = tallies.at(-1);
  const seconds = Math.round((Date.now() - began) / 1000);
  if (last) console.log(`${name}: ${closingLine(last)} (${seconds} s)`);
}

const total = sum(tallies);
process.exitCode = total.failed > 0 ? 1 : 0;
console.log(`\n${closingLine(total)}`);
