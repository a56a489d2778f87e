// The judge of the forecast: fixed seeds before a merge, and new ones each night.
import { expect, test } from 'vitest';
import { sweep } from '../../../scripts/seeds.ts';
import { runForClaims } from '../runs/randomRun.ts';
import { checkForecast } from './checkForecast.ts';

test.for(['plain', 'uneven', 'versions'] as const)(
  'the forecast comes true, and is mostly sure: %s',
  (profile) => {
    const reached = new Map<string, number>();
    const findings = sweep(100, 16).flatMap((seed) => checkForecast(runForClaims(seed, profile), reached));
    const count = (kind: string): number => reached.get(kind) ?? 0;
    expect(findings).toEqual([]);
    expect(count('takeover') + count('none')).toBeGreaterThan(count('unsure'));
    for (const kind of ['takeover', 'none', 'timed', 'keepsWrites'])
      expect(count(kind), kind).toBeGreaterThan(0);
  },
);
