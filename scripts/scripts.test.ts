// The parts of the scripts that could report success by mistake.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { siteAddress } from './articles.mjs';
import { isCurrent, root } from './install.mjs';
import {
  closingLine,
  fromPlaywright,
  fromVitest,
  inStep,
  oneFailed,
  sum,
  summary,
  verdict,
} from './tally.mjs';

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
  test('counts a test file that cannot be loaded as a failure', () => {
    const assertionResults = [{ status: 'passed' }, { status: 'pending' }];
    const loaded = { name: 'a.test.ts', status: 'passed', assertionResults };
    const broken = { name: 'b.test.ts', status: 'failed', message: 'no module', assertionResults: [] };
    expect(summary(fromVitest({ testResults: [loaded, broken] }))).toBe(
      'FAILED b.test.ts › no module\n1 passed, 1 failed, 1 skipped',
    );
  });
  test('counts a browser test that passed at the second try as a failure', () => {
    const stats = { expected: 2, unexpected: 0, flaky: 1, skipped: 0 };
    expect(fromPlaywright({ stats })).toEqual({ passed: 2, failed: 1, skipped: 0 });
  });
  test('names each failure before the last line', () => {
    const failed = { status: 'failed', fullName: 'adds', failureMessages: ['expected 2\n at add'] };
    const unit = fromVitest({
      testResults: [{ name: 'a.test.ts', status: 'failed', assertionResults: [failed] }],
    });
    const tests = [{ status: 'unexpected', results: [{ error: { message: '\u001B[31mTimeout' } }] }];
    const browser = fromPlaywright({
      stats: { expected: 0, unexpected: 1, flaky: 0, skipped: 0 },
      suites: [{ suites: [{ specs: [{ file: 'b.spec.ts', title: 'opens', tests }] }] }],
    });
    const steps = [
      inStep('types', passing),
      inStep('lint', oneFailed),
      inStep('unit', unit),
      inStep('browser', browser),
    ];
    expect(summary(sum(steps)).split('\n')).toEqual([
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

test('the lock names versions and checksums, but no registry', () => {
  expect(readFileSync(join(root, 'package-lock.json'), 'utf8')).not.toContain('"resolved"');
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
