// What each test command runs. A suite is a list of stages, and the steps of a stage run side by side.
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './install.mjs';
import { NEEDS_LINUX, findServer, isLinux, needsServer, newerVersions } from './redis.mjs';
import { build, format, inTurn, lint, oracle, playwright, screens, skip, types, vitest } from './runners.mjs';

/** @typedef {Record<string, import('./runners.mjs').Step>[]} Suite */

/** @param {string} version */
export const recordings = (version) => oracle('--recorded', '--server', version);

/** @type {Suite} */
export const quick = [
  { types, lint: lint(), format },
  { build: build('--pages'), recordings: recordings('redis-7.0') },
  { unit: vitest('--project=unit') },
  { browser: playwright('--grep=@quick') },
];

/** @type {Suite} */
export const long = [
  { build: build(), ...Object.fromEntries(newerVersions.map((version) => [version, recordings(version)])) },
  { unit: vitest('--project=long') },
  { browser: playwright('--grep-invert=@quick|@nightly') },
  { screens: screens('sample') },
];

/** Every file with tests, from the root. */
export const testFiles = () =>
  ['src', 'scripts', 'e2e']
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map(
        (name) => `${folder}/${name.replaceAll('\\', '/')}`,
      ),
    )
    .filter((path) =>
      /^src\/.*\.test\.ts$|^scripts\/.*\.test\.ts$|^e2e\/.*\.test\.ts$|^e2e\/browser\/.*\.spec\.ts$/.test(
        path,
      ),
    );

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
  /** @type {(ending: string, pattern?: RegExp) => string[]} */
  const having = (ending, pattern = /^/) =>
    files.filter((file) => file.endsWith(ending) && pattern.test(readFileSync(join(root, file), 'utf8')));
  const integration = having('.nightly.test.ts');
  const sweeps = having('.test.ts', RANDOM).filter((file) => !integration.includes(file));
  const journeys = having('.spec.ts', /@nightly/);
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
    journeys.length > 0 && { browser: playwright('--grep=@nightly', ...journeys) },
    paths.length === 0 && { screens: screens() },
  ];
  return stages.filter((stage) => stage !== false);
}
