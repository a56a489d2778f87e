// The programs that check the project, each as a step that ends with a tally. They run with this Node, so no shell is needed.
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { cache } from './cache.mjs';
import { findOrInstallChromium, howToInstall } from './chromium.mjs';
import { root } from './install.mjs';
import { fromPlaywright, fromVitest, oneFailed, onePassed, oneSkipped, sum, verdict } from './tally.mjs';

/** @typedef {import('./tally.mjs').Tally} Tally */
/** @typedef {string[] | null} Output collects what a step prints beside others; with null it is shown at once */
/** @typedef {(output: Output) => Promise<Tally>} Step */

export const reports = join(cache, 'reports');

/**
 * Returns the exit code.
 * @param {Output} output
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} [env]
 */
async function node(output, args, env) {
  const stdio = output ? 'pipe' : 'inherit';
  const child = spawn(process.execPath, args, { cwd: root, stdio, env: { ...process.env, ...env } });
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (text) => output?.push(text));
  await once(child, 'close');
  return child.exitCode;
}

/**
 * @template Report
 * @param {string} file
 * @param {(report: Report) => Tally} [count]
 * @returns {Tally | null}
 */
export function readTally(file, count) {
  try {
    const found = JSON.parse(readFileSync(file, 'utf8'));
    return count ? count(found) : found;
  } catch {
    return null;
  }
}

/**
 * Runs a program that writes a report.
 * @template Report
 * @param {(file: string) => Promise<number | null>} run
 * @param {(report: Report) => Tally} [count]
 */
async function reporting(run, count) {
  const file = join(reports, `${randomUUID()}.json`);
  const code = await run(file);
  const tally = verdict(readTally(file, count), code);
  rmSync(file, { force: true });
  return tally;
}

/** @type {(...args: string[]) => Step} a program that counts as one test */
const check =
  (...args) =>
  async (output) =>
    (await node(output, args)) === 0 ? onePassed : oneFailed;

/** @type {(...steps: Step[]) => Step} */
export const inTurn =
  (...steps) =>
  async (output) => {
    const tallies = [];
    for (const step of steps) tallies.push(await step(output));
    return sum(tallies);
  };

/** @type {(reason: string) => Step} */
export const skip = (reason) => async () => {
  console.log(`skipped: ${reason}`);
  return oneSkipped;
};

/** Each checker repeats some work of the others, so more checkers than cores are slower. */
const checkers = String(Math.min(4, availableParallelism()));

export const types = inTurn(
  ...['.', 'src/engine'].map((project) =>
    check('node_modules/typescript/bin/tsc', '-p', project, '--checkers', checkers),
  ),
);

/** @param {string[]} files */
export const lint = (...files) =>
  check('node_modules/oxlint/bin/oxlint', '--type-aware', '--deny-warnings', ...files);

export const format = check('node_modules/oxfmt/bin/oxfmt', '--check');

/** @param {string[]} flags */
export const build = (...flags) => check('scripts/build.mjs', '--if-changed', ...flags);

/** @type {(...args: string[]) => Step} */
export const vitest =
  (...args) =>
  (output) => {
    const run = ['node_modules/vitest/vitest.mjs', 'run', '--reporter=default', '--reporter=json', ...args];
    return reporting((file) => node(output, [...run, `--outputFile.json=${file}`]), fromVitest);
  };

/** @type {(...args: string[]) => Step} */
export const oracle =
  (...args) =>
  (output) =>
    reporting((file) =>
      node(output, ['scripts/run-ts.mjs', 'e2e/redis/main.ts', ...args, '--quiet', '--report', file]),
    );

/** @type {(...names: string[]) => Step} */
export const screens =
  (...names) =>
  async (output) => {
    const CHROMIUM = await findOrInstallChromium();
    if (!CHROMIUM) return skip(howToInstall)(output);
    const run = ['scripts/run-ts.mjs', 'e2e/screens/main.ts', ...names, '--no-sheets'];
    return reporting((file) => node(output, [...run, '--report', file], { CHROMIUM }));
  };

/** @type {(...args: string[]) => Step} */
export const playwright =
  (...args) =>
  async (output) => {
    const CHROMIUM = await findOrInstallChromium();
    if (!CHROMIUM) return skip(howToInstall)(output);
    const run = ['node_modules/@playwright/test/cli.js', 'test', '--config', 'e2e/playwright.config.ts'];
    const words = [...run, '--reporter=list,json', ...args];
    return reporting(
      (file) => node(output, words, { CHROMIUM, PLAYWRIGHT_JSON_OUTPUT_NAME: file }),
      fromPlaywright,
    );
  };
