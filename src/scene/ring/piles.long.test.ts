// On a phone, too, a pile stands by its own shard and says what it counts.
import { assert, expect, test } from 'vitest';
import { stage as en } from '../../i18n/en/stage';
import { stage as ko } from '../../i18n/ko/stage';
import { gapTo } from '../diagram/geometry';
import { inputAfter, sceneOn } from '../diagram/testdata/played';

const sum = (counts: readonly number[]): number => counts.reduce((all, count) => all + count, 0);

const halfUpgraded = inputAfter(
  'cluster masters=3 replicas=1 rate=100 reads=50% seed=7',
  'run until=3s',
  'kill n4',
  'restart n4 version=valkey-9.1',
  'run for=9s',
  'node n4 CLUSTER FAILOVER',
  'run for=4500ms',
  'kill n1',
  'restart n1',
  'run for=14s',
  'kill n4',
  'run for=15s',
);

test.for([
  ['en', en],
  ['ko', ko],
] as const)('the piles of one shard stay on its side of a small ring: %s', ([, texts]) => {
  for (const height of [170, 185, 200, 260]) {
    const { layout, data } = sceneOn({ ...halfUpgraded, texts }, { width: 390, height });
    const piles = data?.piles ?? [];
    for (const { box } of piles)
      expect.soft((box.left + box.right) / 2, `${height} px`).toBeGreaterThan(layout.geometry.x); // n1 and n4 are on the right
    const counts = piles.flatMap(({ kind, lines }) =>
      kind === 'atRisk' ? Number(/\b\d+/.exec(lines.join(' '))) : [],
    );
    expect.soft(sum(counts)).toBe(217 + 104);
    if (texts === ko) for (const { lines } of piles) expect.soft(lines.join()).toContain('쓰기');
  }
});

test.for([1, 2, 3])('on a phone, the lost writes of n%i stand beside it, and off the ring', (i) => {
  const lost = inputAfter(
    'cluster masters=3 replicas=1 rate=100 reads=0% cluster-node-timeout=2000 seed=7',
    'run until=1s',
    `cut n${i} | n${i + 3}`,
    'run for=2s',
    `kill n${i}`,
    'run for=6s',
  );
  for (const texts of [en, ko])
    for (const height of [295, 310, 325]) {
      const { layout, data, nodes } = sceneOn({ ...lost, texts }, { width: 390, height });
      const { x, y, ring } = layout.geometry;
      const box = data?.piles.find(({ kind }) => kind === 'lost')?.box;
      assert(box);
      expect(gapTo(box, { x, y, r: ring })).toBeGreaterThan(0);
      expect(nodes.toSorted((a, b) => gapTo(box, a) - gapTo(box, b))[0]?.name).toBe(`n${i}`);
    }
});

const loss = (master: string, replica: string) => [
  `cut ${master} | ${replica}`,
  'run for=1s',
  `kill ${master}`,
  'heal',
  'run for=5s',
  `restart ${master}`,
  'run for=7s',
];

test.for([
  ['one shard', [...loss('n1', 'n4'), ...loss('n4', 'n1')]],
  ['two shards', [...loss('n1', 'n4'), ...loss('n2', 'n5'), ...loss('n4', 'n1')]],
] as const)('the piles on a small ring add up to all lost writes: %s', ([, lines]) => {
  const input = inputAfter(
    'cluster rate=100 reads=0% cluster-node-timeout=2000 seed=7',
    'run until=1s',
    ...lines,
  );
  const lost = input.data?.lost.map(({ writes }) => writes) ?? [];
  expect(lost.length).toBeGreaterThan(1);
  for (const texts of [en, ko])
    for (const height of [170, 185, 200, 215, 230, 260, 310]) {
      const piles = sceneOn({ ...input, texts }, { width: 390, height }).data?.piles ?? [];
      const shown = piles.map((pile) => Number(/\b\d+/.exec(pile.lines.join(' '))));
      expect.soft(sum(shown), `${height} px`).toBe(sum(lost));
    }
});
