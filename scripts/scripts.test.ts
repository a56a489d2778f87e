// The parts of the scripts that could report success by mistake.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { siteAddress } from './articles.mjs';
import { isSource } from './cache.mjs';
import { isCurrent, root } from './install.mjs';
import {
  closingLine,
  fromPlaywright,
  fromVitest,
  inStep,
  oneFailed,
  slowest,
  sum,
  summary,
  verdict,
  withoutSkips,
} from './tally.mjs';
import type { VitestTest } from './tally.mjs';

describe('the sum of a test run', () => {
  const passing = { passed: 3, failed: 0, skipped: 1 };

  test('trusts a runner when its count and its exit code agree', () => {
    expect(verdict(passing, 0)).toEqual(passing);
  });
  test('counts a runner that exits badly without a failing test as a failure', () => {
    expect(verdict(passing, 1)).toEqual({ ...passing, failed: 1 });
  });
  test('counts a crash without a report, or a run of nothing, as a failure', () => {
    expect(verdict(null, 0)).toEqual(oneFailed);
    expect(verdict({ passed: 0, failed: 0, skipped: 0 }, 0)).toEqual(oneFailed);
  });
  const file = (name: string, status: string, assertionResults: VitestTest[], ms = 1000) => ({
    name: join(root, name),
    status,
    message: 'no module',
    startTime: 0,
    endTime: ms,
    assertionResults,
  });
  const journey = (status: string, message?: string) => ({
    suites: [
      {
        title: 'b.spec.ts',
        specs: [{ title: 'opens', tests: [{ status, results: [{ duration: 5000, error: { message } }] }] }],
      },
    ],
  });

  test('counts a test file that cannot be loaded as a failure', () => {
    const loaded = file('a.test.ts', 'passed', [{ status: 'passed' }, { status: 'pending' }]);
    expect(summary(fromVitest({ testResults: [loaded, file('b.test.ts', 'failed', [])] }))).toBe(
      'FAILED b.test.ts › no module\n1 passed, 1 failed, 1 skipped',
    );
  });
  test('counts a browser test that passed at the second try as a failure', () => {
    expect(closingLine(fromPlaywright(journey('flaky')))).toBe('0 passed, 1 failed, 0 skipped');
  });
  test('shows a second try against real servers', () => {
    const retried = file('a.test.ts', 'passed', [{ status: 'passed', failureMessages: ['too late'] }]);
    expect(closingLine(sum([passing, fromVitest({ testResults: [retried] })]))).toBe(
      '4 passed (1 at a second try), 0 failed, 1 skipped',
    );
  });
  test('counts a skip as a failure in continuous integration', () => {
    expect(closingLine(withoutSkips(passing))).toBe('3 passed, 1 failed, 0 skipped');
  });
  test('names the slowest files, and each failure before the last line', () => {
    const failed = { status: 'failed', fullName: 'adds', failureMessages: ['expected 2\n at add'] };
    const total = sum([
      inStep('types', passing),
      inStep('lint', oneFailed),
      inStep('unit', fromVitest({ testResults: [file('a.test.ts', 'failed', [failed])] })),
      inStep('browser', fromPlaywright(journey('unexpected', '\u001B[31mTimeout'))),
    ]);
    expect(slowest(total)).toMatch(/5.0 s  e2e.browser.b.spec.ts\n +1.0 s  a.test.ts/);
    expect(summary(total).split('\n')).toEqual([
      'FAILED lint',
      'FAILED unit: a.test.ts › adds › expected 2',
      'FAILED browser: b.spec.ts › opens › Timeout',
      '3 passed, 3 failed, 1 skipped',
    ]);
  });
  test('ends in one line', () => {
    expect(closingLine(sum([passing, oneFailed]))).toBe('3 passed, 1 failed, 1 skipped');
  });
});

test('tests and their data are no reason to build again', () => {
  const paths = ['src/a.ts', 'src/a.long.test.ts', 'e2e/a.spec.ts', 'src/testdata/a.ts', 'src/en/a.md'];
  expect(paths.filter(isSource)).toEqual(['src/a.ts', 'src/en/a.md']);
});

describe('installed packages', () => {
  const lock = {
    '': {},
    'node_modules/a': { version: '1.0.0' },
    'node_modules/b': { version: '2.0.0', optional: true },
  };

  test('are current without the optional ones of other platforms', () => {
    expect(isCurrent(lock, { 'node_modules/a': { version: '1.0.0' } })).toBe(true);
  });
  test('are stale when one is missing, of another version, or nothing is known', () => {
    expect(isCurrent(lock, {})).toBe(false);
    expect(isCurrent(lock, { 'node_modules/a': { version: '1.0.1' } })).toBe(false);
    expect(isCurrent(lock, null)).toBe(false);
  });
});

test('npm start -- --help prints its usage, and ends', () => {
  const options = { cwd: root, encoding: 'utf8', timeout: 20_000 } as const;
  expect(execFileSync(process.execPath, ['scripts/start.mjs', '--help'], options)).toMatch(
    /^usage: npm start/,
  );
});

test('the lock names versions and checksums, but no registry', () => {
  expect(readFileSync(join(root, 'package-lock.json'), 'utf8')).not.toMatch(/"resolved": "(?!scripts\/)/);
});

test('no dependency has an install script', () => {
  const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')) as {
    packages: Record<string, { hasInstallScript?: boolean }>;
  };
  delete packages['node_modules/fsevents']; // some registries mark it, but it comes prebuilt
  expect(Object.keys(packages).filter((path) => packages[path]?.hasInstallScript)).toEqual([]);
});

describe('the address of the site', () => {
  test('is a folder, or not known', () => {
    expect(siteAddress('https://your.site/hashslot')).toBe('https://your.site/hashslot/');
    expect(siteAddress('https://your.site/hashslot/?a#b')).toBe('https://your.site/hashslot/');
    expect(siteAddress('')).toBeNull();
  });
  test.each(['your.site', 'ftp://your.site/', 'https://'])('is not %s', (address) => {
    expect(() => siteAddress(address)).toThrow(`SITE=${address} is no address`);
  });
});
