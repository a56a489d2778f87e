// Brings the reports of the test runners into one form, so that `npm test` can end with one sum.
import { basename } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

/** @typedef {{ passed: number, failed: number, skipped: number, failures?: string[] }} Tally `failures` names what failed */

/** @typedef {{ status: string, fullName?: string, failureMessages?: string[] }} VitestTest */
/** @typedef {{ name: string, status: string, message?: string, assertionResults: VitestTest[] }} VitestFile */
/** @typedef {{ status: string, results: { error?: { message?: string } }[] }} PlaywrightTest */
/** @typedef {{ specs?: { file: string, title: string, tests: PlaywrightTest[] }[], suites?: PlaywrightSuite[] }} PlaywrightSuite */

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
  const counts = tallies.reduce(
    (a, b) => ({
      passed: a.passed + b.passed,
      failed: a.failed + b.failed,
      skipped: a.skipped + b.skipped,
    }),
    { passed: 0, failed: 0, skipped: 0 },
  );
  return withFailures(
    counts,
    tallies.flatMap(({ failures }) => failures ?? []),
  );
}

/**
 * @param {Tally} tally
 * @param {string[]} failures
 * @returns {Tally}
 */
const withFailures = (tally, failures) => (failures.length > 0 ? { ...tally, failures } : tally);

/**
 * Puts the step before each failure. A step that names none stands for them itself.
 * @param {string} step
 * @param {Tally} tally
 */
export function inStep(step, tally) {
  const named = (tally.failures ?? []).map((name) => `${step}: ${name}`);
  return withFailures(tally, named.length === 0 && tally.failed > 0 ? [step] : named);
}

/**
 * The end of a run, which may be all that is kept of a long log.
 * @param {Tally} tally
 */
export const summary = (tally) =>
  [...(tally.failures ?? []).map((name) => `FAILED ${name}`), closingLine(tally)].join('\n');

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
export const closingLine = ({ passed, failed, skipped }) =>
  `${passed} passed, ${failed} failed, ${skipped} skipped`;

/**
 * A test file that could not be loaded has no tests to count and counts as one failure.
 * @param {{ testResults: VitestFile[] }} report
 * @returns {Tally}
 */
export function fromVitest(report) {
  return sum(
    report.testResults.map(({ name, status, message, assertionResults }) => {
      const passed = assertionResults.filter((test) => test.status === 'passed').length;
      const failures = assertionResults
        .filter((test) => test.status === 'failed')
        .map((test) => failure(basename(name), test.fullName, test.failureMessages?.[0]));
      const failed = failures.length;
      if (status === 'failed' && failed === 0)
        return { passed, failed: 1, skipped: 0, failures: [failure(basename(name), undefined, message)] };
      return { passed, failed, skipped: assertionResults.length - passed - failed, failures };
    }),
  );
}

/**
 * @param {PlaywrightSuite} suite
 * @returns {string[]}
 */
const failuresOf = ({ specs = [], suites = [] }) => [
  ...specs.flatMap(({ file, title, tests }) =>
    tests
      .filter(({ status }) => status === 'unexpected' || status === 'flaky')
      .map(({ results }) => failure(file, title, results[0]?.error?.message)),
  ),
  ...suites.flatMap(failuresOf),
];

/**
 * A test that passed only when tried again is not a passing test.
 * @param {PlaywrightSuite & { stats: { expected: number, unexpected: number, flaky: number, skipped: number } }} report
 * @returns {Tally}
 */
export function fromPlaywright(report) {
  const { expected, unexpected, flaky, skipped } = report.stats;
  return withFailures({ passed: expected, failed: unexpected + flaky, skipped }, failuresOf(report));
}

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
