// A figure's words are whole sentences, and do not blame its reader for what the transcript did.
import { expect, test } from 'vitest';
import { stillAfter } from './testdata/still.ts';

test.for([
  ['heal', 'The network is whole again'],
  ['repoint n2', 'The clients are pointed at n2'],
] as const)('a sequence diagram tells %s without "you"', ([action, label]) => {
  const lines = ['replication rate=10', 'run for=1s', 'cut n1 | n2', 'run for=1s', action, 'run for=1s'];
  const { mermaid } = stillAfter(lines, { view: 'sequence' });
  expect(mermaid).toContain(label);
  expect(mermaid).not.toMatch(/ s: You /);
});

test('a reply ends with a full stop if another sentence follows', () => {
  const lines = [
    'cluster masters=3 replicas=1 seed=7',
    'cut n1 | n2 n3 n4 n5 n6',
    'client c1 SET bar 1',
    'run until=promoted',
    'heal',
    'run for=2s',
    'client c2 GET bar',
  ];
  expect(stillAfter(lines, { view: 'ring', bare: false }).alt).toContain('Answer: (nil). 1 acknowledged');
});
