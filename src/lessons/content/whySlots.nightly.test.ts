// The lesson on slots moves three ranges atomically, which is quick. They are those that redis-cli's rebalance moves.
import { expect, test } from 'vitest';
import { checkLesson } from '../play/check';
import text from '../en/slots.md?raw';
import { parseLesson } from '../format/parse';

test('redis-cli --cluster rebalance moves as many keys as the lesson says', () => {
  const rebalanced = text.replace(
    /node n4 CLUSTER MIGRATION[^`]+/,
    'operator rebalance n1 --cluster-use-empty-masters\n',
  );
  const lesson = parseLesson(rebalanced);
  expect(rebalanced).not.toBe(text);
  expect('parts' in lesson && checkLesson(lesson, 7)).toEqual([]);
});
