// On a phone, too, a label counts the endangered and lost writes of its server.
import { expect, test } from 'vitest';
import { stage as en } from '../../i18n/en/stage';
import { stage as ko } from '../../i18n/ko/stage';
import { inputAfter, pileAt, sceneOn } from '../testdata/afterTranscript';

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
] as const)('both servers of a shard say how many writes are at risk: %s', ([, texts]) => {
  const scene = sceneOn({ ...halfUpgraded, texts }, { width: 390, height: 310 });
  expect(halfUpgraded.data?.atRisk).toHaveLength(2);
  for (const { name, writes } of halfUpgraded.data?.atRisk ?? [])
    expect(pileAt(scene, name)).toContain(`${writes}`);
});

test.for([1, 2, 3])('on a phone, the lost writes of n%i are a line of its label', (i) => {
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
      const scene = sceneOn({ ...lost, texts }, { width: 390, height });
      expect(pileAt(scene, `n${i}`)).toContain(`${lost.data?.lost[0]?.writes}`);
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
] as const)('each server on a small ring counts its own lost writes: %s', ([, lines]) => {
  const input = inputAfter(
    'cluster rate=100 reads=0% cluster-node-timeout=2000 seed=7',
    'run until=1s',
    ...lines,
  );
  const lost = input.data?.lost ?? [];
  expect(lost.length).toBeGreaterThan(1);
  for (const texts of [en, ko])
    for (const height of [260, 310]) {
      const scene = sceneOn({ ...input, texts }, { width: 390, height });
      for (const { name, writes } of lost)
        expect.soft(pileAt(scene, name), `${name}, ${height} px`).toContain(`${writes}`);
    }
});
