// A server joins, is emptied and leaves as planned: the page follows, and nothing looks like a fault.
import { expect, test } from 'vitest';
import { toneOfSummary } from '../../../src/scene/story/tone';
import { chaptersOn } from './chapters';
import { judged } from './judged';

const drained = [
  'cluster seed=1',
  'server n1 10.0.1.1:6379 slots=1-5460',
  'server n2 10.0.1.2:6379 slots=5461-10922',
  'server n3 10.0.1.3:6379 slots=10923-16383',
  'server n4 10.0.1.4:6379 slots=0',
  'operator rebalance n1 --cluster-weight n4=0',
  'run for=3s',
];
const redIn = (...lines: string[]): string[] =>
  chaptersOn(judged(...lines, 'run for=2s').screen).flatMap(({ summary }) =>
    toneOfSummary(summary) === 'failed' ? summary.type : [],
  );

test('the error of redis-cli about an emptied master is told as harmless', () => {
  const { story } = judged(...drained);
  expect(story).toContain('Its error is harmless');
  expect(story).toContain('All slots of n4 have moved');
  expect(story).not.toContain('before it had finished');
});

test('only a planned removal is not red', () => {
  expect(redIn(...drained, 'operator del-node n1 n4', 'run for=2s', 'node n4 SHUTDOWN')).toEqual([]);
  expect(redIn(...drained, 'node n4 SHUTDOWN')).toContain('ended');
  expect(redIn(...drained, 'node n4 CLUSTER RESET')).toContain('reset');
});
