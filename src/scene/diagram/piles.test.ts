// On a phone, too, a pile stands by its own shard and says what it counts.
import { expect, test } from 'vitest';
import { stage as en } from '../../i18n/en/stage';
import { stage as ko } from '../../i18n/ko/stage';
import { gapTo } from './geometry';
import { inputAfter, sceneOn } from './testdata/played';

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
    expect.soft(counts.reduce((sum, count) => sum + count, 0)).toBe(217 + 104);
    if (texts === ko) for (const { lines } of piles) expect.soft(lines.join()).toContain('쓰기');
  }
});

// Beside n3 there is no room, so its pile stands on the track.
test.for([1, 2])('on a phone, the lost writes of n%i stand beside the ring and its track', (i) => {
  const lost = inputAfter(
    'cluster masters=3 replicas=1 rate=100 reads=0% cluster-node-timeout=2000 seed=7',
    'run until=1s',
    `cut n${i} | n${i + 3}`,
    'run for=2s',
    `kill n${i}`,
    'run for=6s',
  );
  const { layout, data } = sceneOn({ ...lost, texts: en }, { width: 390, height: 325 });
  const { x, y, road, lane } = layout.geometry;
  const pile = data?.piles.find(({ kind }) => kind === 'lost');
  expect(pile && gapTo(pile.box, { x, y, r: road + lane })).toBeGreaterThan(0);
});
