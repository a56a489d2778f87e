import { expect, test } from 'vitest';
import { exampleNames, readExample } from '../../gallery/examples.ts';
import { exampleLineRewriter } from './exampleTerms.ts';

test.each(['en', 'ko'] as const)('the examples in %s follow the terminology, and back', (language) => {
  const lines = exampleNames.flatMap((name) => readExample(name, language).transcript.split('\n'));
  const rewritten = lines.map(exampleLineRewriter('primary'));
  expect(rewritten.filter((line) => /".*(?:master|마스터).*"/i.test(line))).toEqual([]);
  expect(rewritten).toContain('server r1 master=m1');
  expect(rewritten.map(exampleLineRewriter(null))).toEqual(lines);
});

test('a headline that the writer has changed stays', () => {
  const rewrite = exampleLineRewriter('primary');
  expect(rewrite('mark dead "A master dies"')).toBe('mark dead "A primary dies"');
  expect(rewrite('mark dead "My master dies"')).toBe('mark dead "My master dies"');
});
