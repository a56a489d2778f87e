// What each test command runs. A suite is a list of stages, and the steps of a stage run side by side.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isUnitFile, testFiles } from './areas.mjs';
import { root } from './install.mjs';
import { NEEDS_LINUX, findServer, isLinux, needsServer, newerVersions } from './redis.mjs';
import { build, format, inTurn, lint, oracle, playwright, screens, skip, types, vitest } from './runners.mjs';

/** @typedef {Record<string, import('./runners.mjs').Step>[]} Suite */

/** @param {string} version */
export const recordings = (version) => oracle('--recorded', '--server', version);

/** @type {(files: readonly string[], ending: string, pattern?: RegExp) => string[]} */
const filesWith = (files, ending, pattern = /^/) =>
  files.filter((file) => file.endsWith(ending) && pattern.test(readFileSync(join(root, file), 'utf8')));

/** Names its files, since Playwright would otherwise compile all journeys to find the tag. */
export const quickJourneys = playwright('--grep=@quick', ...filesWith(testFiles(), '.spec.ts', /@quick/));

/** @type {Suite} */
export const quick = [
  { types, build: build('--pages'), recordings: recordings('redis-7.0') },
  { unit: vitest('--project=unit') },
  { browser: quickJourneys },
];

const checks = { lint: lint(), format, 'newer-recordings': inTurn(...newerVersions.map(recordings)) };

/** @type {Suite} all that a merge needs besides the quick tests */
export const long = [
  { build: build(), ...checks },
  { unit: vitest('--project=long') },
  { browser: playwright('--grep-invert=@quick|@nightly') },
  { screens: screens('sample') },
];

/**
 * All that a merge needs of one area, with its quick tests.
 * @param {import('./areas.mjs').Area} area
 * @param {string} shard a part of the journeys, such as 1/2. The first part has the other steps, too.
 * @returns {Suite}
 */
export function ofArea({ tests, steps, needsBuild }, shard = '1/1') {
  /** @type {Suite} */
  const stages = [
    { build: build(), types, recordings: recordings('redis-7.0'), ...checks },
    { unit: vitest(...testFiles().filter((file) => isUnitFile(file) && tests.test(file))) },
    { browser: playwright('--grep-invert=@nightly', `--shard=${shard}`) },
    { screens: screens('sample') },
  ];
  const names = shard.startsWith('1/') ? ['unit', ...steps] : ['browser'];
  return only(stages, needsBuild ? ['build', ...names] : names);
}

/** @type {(suite: Suite, steps: readonly string[]) => Suite} */
export const only = (suite, steps) =>
  suite.map((stage) => Object.fromEntries(Object.entries(stage).filter(([name]) => steps.includes(name))));

/** @type {Readonly<Record<string, readonly string[]>>} the jobs of the night, and their steps */
export const nightlyJobs = {
  sweeps: ['build', 'sweeps'],
  servers: ['build', 'integration', 'oracle', 'bridge'],
  browsers: ['build', 'other-browsers', 'browser', 'screens'],
};

/** Property tests and sweeps run again at night, with other seeds. */
const RANDOM = /from '(?:fast-check|[./]+(?:scripts)?\/seeds)'/;

/** A fixed sample, since they run in real time. `npm run oracle -- --bridge` runs all. */
const overBridge =
  'redirects strings multi resp3 scan pubsub operator operator-create operator-mended operator-uncovered sentinel-commands';

/** A fixed sample for each newer server. `npm run oracle -- --server VERSION` runs all. */
const onNewer = 'new-clients auth redirects setslot failover takeover replication sentinel-commands';

/**
 * @param {Parameters<typeof findServer>[0]} version
 * @param {string[]} names
 */
const live = (version, ...names) =>
  findServer(version) ? oracle('--live', '--server', version, ...names) : skip(needsServer(version));

/**
 * Real servers need the processor on time, so each step has a stage of its own.
 * @param {readonly string[]} paths only the tests in these files or folders
 * @returns {Suite}
 */
export function nightly(paths) {
  const files = testFiles().filter(
    (file) => paths.length === 0 || paths.some((path) => file.startsWith(path)),
  );
  const onlyAtNight = filesWith(files, '.nightly.test.ts');
  const inBrowsers = onlyAtNight.filter((file) => file.startsWith('e2e/crossBrowser/'));
  const integration = onlyAtNight.filter((file) => !inBrowsers.includes(file));
  const sweeps = filesWith(files, '.test.ts', RANDOM).filter(isUnitFile);
  const journeys = filesWith(files, '.spec.ts', /@nightly/);
  /** @type {(Suite[number] | false)[]} */
  const stages = [
    { build: build() },
    sweeps.length > 0 && { sweeps: vitest(...sweeps) },
    integration.length > 0 && { integration: vitest(...integration) },
    paths.length === 0 && {
      oracle: inTurn(
        live('redis-7.0'),
        ...newerVersions.map((version) => live(version, ...onNewer.split(' '))),
      ),
    },
    paths.length === 0 && {
      bridge: isLinux ? oracle('--bridge', ...overBridge.split(' ')) : skip(NEEDS_LINUX),
    },
    inBrowsers.length > 0 && { 'other-browsers': vitest(...inBrowsers) },
    journeys.length > 0 && { browser: playwright('--grep=@nightly', ...journeys) },
    paths.length === 0 && { screens: screens() },
  ];
  return stages.filter((stage) => stage !== false);
}
