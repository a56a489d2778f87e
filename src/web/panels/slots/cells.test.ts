// The slot map of a cluster that is not well.
import { expect, test } from 'vitest';
import type { ServerView } from '../../store';
import { mapped, openMoves } from './cells';

test('slots without owner are listed, and the keys of a dead owner are not counted as none', () => {
  const nodes = [
    { name: 'n1', process: 'up' },
    { name: 'n2', process: 'dead' },
  ] as ServerView[];
  const runs = [
    { first: 0, last: 9, owner: 'n1' },
    { first: 10, last: 11, owner: null },
    { first: 12, last: 16_383, owner: 'n2' },
  ];
  const { owners, unowned } = mapped({ kind: 'slots', at: 0, runs, keys: [3, 2], open: [] }, nodes);
  expect(owners.map(({ keys }) => keys)).toEqual([2, null]);
  expect(unowned).toEqual({ ranges: '10-11', count: 2 });
});

test('a move is listed once, also if only its target has marked it', () => {
  const importing = { slot: 5, at: 'n2', how: 'importing', peer: 'n1' } as const;
  const migrating = { slot: 5, at: 'n1', how: 'migrating', peer: 'n2' } as const;
  for (const open of [[importing], [migrating, importing]])
    expect(openMoves(open)).toEqual([[5, 'n1', 'n2']]);
});
