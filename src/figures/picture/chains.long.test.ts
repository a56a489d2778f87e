// A replica's label names the server that it copies, if that is not the master.
import { expect, test } from 'vitest';
import { catalogue as en } from '../../i18n/en/index.ts';
import { catalogue as ko } from '../../i18n/ko/index.ts';
import { stillAfter } from './testdata/still.ts';

const chain = (first: string, second: string): string[] => [
  'replication',
  'server M',
  `server ${first} master=M`,
  `server ${second} master=${first}`,
  'run for=1s',
];

test.for(['flow', 'shards', 'ring'] as const)(
  'in %s, only a replica of a replica names its master',
  (view) => {
    const { alt } = stillAfter(chain('R1', 'R2'), { view });
    expect(alt).toMatch(/R2: replica of R1/);
    expect(alt).toMatch(/R1: replica[,.]/);
    expect(stillAfter(chain('R1', 'R2'), { view, words: ko }).alt).toMatch(/R2: R1의 레플리카/);
    expect(stillAfter(chain('middle', 'bottom'), { view, words: en }).alt).toMatch(
      /bottom, replica of middle/,
    );
  },
);

test('a replica of a second master names it', () => {
  const lines = [...chain('R1', 'R2'), 'node R1 REPLICAOF NO ONE', 'run for=2s'];
  expect(stillAfter(lines, { view: 'flow' }).alt).toMatch(/R2: replica of R1/);
});
