import { expect, test } from 'vitest';
import { glossary as en } from './en/glossary';
import { glossary as ko } from './ko/glossary';
import { meaningsOf } from './meanings';

test('the election is explained by the rule of the version, and of each in a mixed cluster', () => {
  expect(meaningsOf(en.election, ['redis-7.0', 'redis-8.8'])).toEqual([
    expect.stringContaining('waits 500 ms'),
  ]);
  expect(meaningsOf(en.election, ['valkey-9.1'])).toEqual([expect.stringContaining('asks at once')]);
  expect(meaningsOf(en.election, ['redis-7.0', 'valkey-9.1'])).toEqual([
    expect.stringMatching(/^Redis 7\.0: .*waits 500 ms/),
    expect.stringMatching(/^Valkey 9\.1: .*asks at once/),
  ]);
});

test('both languages have the same variants', () => {
  const varied = (glossary: typeof en): string[] =>
    Object.entries(glossary).flatMap(([term, { variant }]) =>
      variant ? [`${term} ${variant.trait} ${JSON.stringify(variant.is)}`] : [],
    );
  expect(varied(ko)).toEqual(varied(en));
});
