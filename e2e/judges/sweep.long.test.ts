// A fixed sample of the sweeps over words and service, after the seeds of the quick tests.
import { expect, test } from 'vitest';
import { checkClaims } from './checkClaims';
import { claimJudges } from './claims';
import { initialKeysJudge } from './claims/initialKeys';
import { keyJudge } from './claims/key';
import { keyRun } from './keyRun';
import { checkService } from './probes';
import { randomRun, runForClaims } from './randomRun';
import { checkSequence } from './sequence/checkSequence';

test.each(Array.from({ length: 28 }, (_, index) => 17 + index))(
  'words and service are true: seed %i',
  (seed) => {
    expect(checkClaims(randomRun(seed), claimJudges)).toEqual([]);
    expect(checkService(seed).findings).toEqual([]);
  },
);

test.each([11, 16, 23, 30, 100_004, 200_003, 300_002])('the sequence diagram is true: seed %i', (seed) => {
  expect(checkSequence(runForClaims(seed))).toEqual([]);
});

// All judges together take several seconds for such a seed, so each seed gets one.
test.each([
  [200_025, 'ahead'],
  [200_029, 'gestures'],
  [300_013, 'labels'],
])('words are true in the lab and with data: seed %i, %s', (seed, name) => {
  const judges = claimJudges.filter((judge) => judge.name === name);
  expect(judges).toHaveLength(1);
  const reached = new Map<string, number>();
  expect(checkClaims(runForClaims(seed), judges, reached)).toEqual([]);
  expect(reached.size).toBeGreaterThan(0);
});

test.each([300_008, 300_016])('[W12] lost initial keys are counted and told: seed %i', (seed) => {
  const run = runForClaims(seed);
  expect(checkClaims(run, [initialKeysJudge])).toEqual([]);
  expect(run.simulation.survey().totals.keysLost).toBeGreaterThan(0);
});

test('the followed key is told truly in a full cache', () => {
  const reached = new Map<string, number>();
  for (const seed of [400_006, 400_011, 400_012, 400_014])
    expect(checkClaims(keyRun(seed), [keyJudge], reached)).toEqual([]);
  expect([...reached.keys()]).toContain('key/chapter evicted');
});

test('the followed key is told truly in the lab', () => {
  expect(checkClaims(keyRun(200_019), [keyJudge])).toEqual([]);
});
