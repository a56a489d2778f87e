// A figure counts keys only if its run can have any.
import { expect, test } from 'vitest';
import { stillAfter } from './testdata/still.ts';

const world = ['cluster masters=3 replicas=1', 'run for=1s'];

test.for(['flow', 'shards', 'ring'] as const)('%s counts no keys in a run that never has one', (view) => {
  expect(stillAfter([...world, 'kill n4', 'run for=1s'], { view }).alt).not.toContain('0 keys');
});

test('an empty server has its count before the first write, and after the last key is gone', () => {
  const lines = [...world, 'client c1 SET a 1', 'client c1 DEL a', 'run for=1s'];
  expect(stillAfter(lines, { view: 'shards', at: 500_000 }).alt).toContain('0 keys');
  expect(stillAfter(lines, { view: 'shards' }).alt).toContain('0 keys');
});
