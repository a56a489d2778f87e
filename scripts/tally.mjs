// Brings the reports of the test runners into one form, so that `npm test` can end with one sum.
import { basename, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { root } from './install.mjs';

/**
 * @typedef {object} Tally
 * @property {number} passed
 * @property {number} failed
 * @property {number} skipped
 * @property {number} [retried] passed only at a second try, which tests against real servers may have
 * @property {string[]} [failures] names what failed
 * @property {JudgedRun[]} [tolerated] the runs that may have findings: see e2e/judges/policy.ts
 * @property {{ name: string, ms: number, hasFailed: boolean }[]} [files]
 * @property {{ area: string, ms: number }[]} [times] together, the time that has passed
 */

/** @typedef {{ judge: string, findings: string[] }} JudgedRun */
/** @typedef {{ status: string, fullName?: string, failureMessages?: string[], meta?: { judge?: string, tolerated?: string[] } }} VitestTest */
/** @typedef {{ name: string, status: string, message?: string, startTime: number, endTime: number, assertionResults: VitestTest[] }} VitestFile */
/** @typedef {{ status: string, results: { duration: number, error?: { message?: string } }[] }} PlaywrightTest */
/** @typedef {{ title?: string, specs?: { title: string, tests: PlaywrightTest[] }[], suites?: PlaywrightSuite[] }} PlaywrightSuite */

/** @type {Tally} */
export const onePassed = { passed: 1, failed: 0, skipped: 0 };
/** @type {Tally} */
export const oneFailed = { passed: 0, failed: 1, skipped: 0 };
/** @type {Tally} */
export const oneSkipped = { passed: 0, failed: 0, skipped: 1 };

/**
 * @param {Tally[]} tallies
 * @returns {Tally}
 */
export function sum(tallies) {
  /** @param {'passed' | 'failed' | 'skipped' | 'retried'} key */
  const total = (key) => tallies.reduce((count, tally) => count + (tally[key] ?? 0), 0);
  return {
    passed: total('passed'),
    failed: total('failed'),
    skipped: total('skipped'),
    retried: total('retried'),
    failures: tallies.flatMap(({ failures }) => failures ?? []),
    tolerated: tallies.flatMap(({ tolerated }) => tolerated ?? []),
    files: tallies.flatMap(({ files }) => files ?? []),
    times: tallies.flatMap(({ times }) => times ?? []),
  };
}

/**
 * In continuous integration, a skip is a failure.
 * @param {Tally} tally
 * @returns {Tally}
 */
export const withoutSkips = (tally) =>
  tally.skipped === 0
    ? tally
    : sum([
        { ...tally, skipped: 0 },
        {
          passed: 0,
          failed: tally.skipped,
          skipped: 0,
          failures: ['tests were skipped; the output says what to install'],
        },
      ]);

/**
 * Puts the step before each failure. A step that names none stands for them itself.
 * @param {string} step
 * @param {Tally} tally
 */
export function inStep(step, tally) {
  const named = (tally.failures ?? []).map((name) => `${step}: ${name}`);
  return { ...tally, failures: named.length === 0 && tally.failed > 0 ? [step] : named };
}

/** @param {Tally} tally */
export function slowest({ files = [] }) {
  const lines = files
    .toSorted((a, b) => b.ms - a.ms)
    .slice(0, 10)
    .map(({ name, ms }) => `${(ms / 1000).toFixed(1).padStart(7)} s  ${name}\n`);
  return lines.length > 0 ? `\nThe slowest files:\n${lines.join('')}` : '';
}

/** The night fails if more of one judge's runs have tolerated findings. */
const TOLERATED_PERCENT = 1;

/** @param {Tally} tally */
const sharesByJudge = ({ tolerated = [] }) =>
  [...new Set(tolerated.map(({ judge }) => judge))].map((judge) => {
    const runs = tolerated.filter((run) => run.judge === judge);
    const affected = runs.filter(({ findings }) => findings.length > 0).length;
    return { judge, runs, affected, percent: (100 * affected) / runs.length };
  });

/** @param {Tally} tally */
const toleratedLines = (tally) =>
  sharesByJudge(tally).flatMap(({ judge, runs, affected, percent }) => [
    ...runs.flatMap(({ findings }) => findings.map((finding) => `FOUND ${finding}`)),
    `${judge}: ${affected} of ${runs.length} runs outside the profile plain have minor findings (${percent.toFixed(1)} %); more than ${TOLERATED_PERCENT} % fail`,
  ]);

/**
 * The end of a run, which may be all that is kept of a long log.
 * @param {Tally} tally
 */
export const summary = (tally) =>
  [
    ...toleratedLines(tally),
    ...(tally.failures ?? []).map((name) => `FAILED ${name}`),
    closingLine(tally),
  ].join('\n');

/**
 * @param {string} file
 * @param {string | undefined} title
 * @param {string | undefined} message
 */
const failure = (file, title, message) =>
  [
    file,
    title,
    stripVTControlCharacters(message ?? '')
      .split('\n', 1)[0]
      ?.slice(0, 200),
  ]
    .filter(Boolean)
    .join(' › ');

/** @param {Tally} tally */
export const closingLine = ({ passed, failed, skipped, retried }) =>
  `${passed} passed${retried ? ` (${retried} at a second try)` : ''}, ${failed} failed, ${skipped} skipped`;

/**
 * A test file that could not be loaded has no tests to count and counts as one failure.
 * @param {VitestFile} file
 * @returns {Tally}
 */
function fromVitestFile({ name, status, message, startTime, endTime, assertionResults }) {
  const passed = assertionResults.filter((test) => test.status === 'passed');
  const failed = assertionResults.filter((test) => test.status === 'failed');
  const failures = failed.map((test) => failure(basename(name), test.fullName, test.failureMessages?.[0]));
  const hasFailed = status === 'failed';
  if (hasFailed && failed.length === 0) failures.push(failure(basename(name), undefined, message));
  const tolerated = assertionResults.flatMap(({ meta }) =>
    meta?.tolerated ? [{ judge: meta.judge ?? '', findings: meta.tolerated }] : [],
  );
  return {
    passed: passed.length,
    failed: failures.length,
    skipped: hasFailed && failed.length === 0 ? 0 : assertionResults.length - passed.length - failed.length,
    retried: passed.filter((test) => test.failureMessages?.length).length,
    failures,
    tolerated,
    files: [
      {
        name: relative(root, name).replaceAll('\\', '/'),
        ms: endTime - startTime,
        hasFailed: failures.length > 0,
      },
    ],
  };
}

/** @param {{ testResults: VitestFile[] }} report */
export function fromVitest({ testResults }) {
  const tallies = testResults.map(fromVitestFile);
  const failing = sharesByJudge(sum(tallies)).flatMap(({ judge, percent }) =>
    percent > TOLERATED_PERCENT ? judge : [],
  );
  const marked = tallies.map((tally) =>
    tally.tolerated?.some(({ judge }) => failing.includes(judge))
      ? { ...tally, files: (tally.files ?? []).map((file) => ({ ...file, hasFailed: true })) }
      : tally,
  );
  const failures = failing.map((judge) => ({
    ...oneFailed,
    failures: [`too many runs of ${judge} have findings`],
  }));
  return sum([...marked, ...failures]);
}

/** @type {(suite: PlaywrightSuite) => (PlaywrightTest & { title: string })[]} */
const testsIn = ({ specs = [], suites = [] }) => [
  ...specs.flatMap(({ title, tests }) => tests.map((test) => ({ ...test, title }))),
  ...suites.flatMap(testsIn),
];

/**
 * A browser test that passed only when tried again has failed.
 * @param {PlaywrightSuite} file
 * @returns {Tally}
 */
function fromPlaywrightFile(file) {
  const name = file.title ?? '';
  const tests = testsIn(file);
  const failed = tests.filter(({ status }) => status !== 'expected' && status !== 'skipped');
  const skipped = tests.filter(({ status }) => status === 'skipped').length;
  const ms = tests.flatMap(({ results }) => results).reduce((total, { duration }) => total + duration, 0);
  return {
    passed: tests.length - failed.length - skipped,
    failed: failed.length,
    skipped,
    failures: failed.map(({ title, results }) => failure(name, title, results[0]?.error?.message)),
    files: [{ name: `e2e/browser/${name}`, ms, hasFailed: failed.length > 0 }],
  };
}

/** @param {PlaywrightSuite} report */
export const fromPlaywright = ({ suites = [] }) => sum(suites.map(fromPlaywrightFile));

/**
 * What a runner's report and exit code say together: a runner that crashed, left no report or ran nothing has
 * failed, whatever it counted.
 * @param {Tally | null} counted
 * @param {number | null} exitCode
 * @returns {Tally}
 */
export function verdict(counted, exitCode) {
  if (!counted || counted.passed + counted.failed + counted.skipped === 0) return oneFailed;
  if (exitCode !== 0 && counted.failed === 0) return { ...counted, failed: 1 };
  return counted;
}
