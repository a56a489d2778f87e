// Random runs have no presets, so each preset's first paragraph is checked here, at the instant at which the page opens it.
import { expect, test } from 'vitest';
import { catalogue as en } from '../../../../src/i18n/en/index.ts';
import { presets, withKeyNames } from '../../../../src/runs/scenarios/presets.ts';
import { copyRun } from '../../../../src/runs/transcript/index.ts';
import { create } from '../../../../src/engine/index.ts';
import type { Instant, TimedAction } from '../../../../src/engine/index.ts';
import { screenAfter } from '../labels/screenAfter.ts';
import { opening } from './index.ts';

function said(lines: string, preset: string | null = null, actions: readonly TimedAction[] = []): string[] {
  const { look, run } = screenAfter(lines);
  return opening
    .statements({ run, look: { ...look, run: { ...look.run, preset }, strip: { ...look.strip, actions } } })
    .map((each) => each.check() ?? each.checkInFork?.() ?? each.kind);
}

const usual = {
  alone: 'standalone',
  replicas: 'replication',
  'promote-replica': 'oneReplica',
  sentinel: 'sentinel',
  'sentinel-failover': 'sentinel',
  'three-masters': 'cluster',
};

const inPlayground = presets.map((preset) => withKeyNames(preset));

test.each(inPlayground)('$name opens with a true paragraph', ({ name, config, seed, timeline, from }) => {
  const whole = create(config, seed).config;
  const lines = copyRun(
    { config: whole, seed, timeline: timeline.filter(({ at }) => at <= from), end: from as Instant },
    name,
  );
  const kind = en.scenarios[name].opening ? name : new Map(Object.entries(usual)).get(name);
  expect(said(lines, name, timeline)).toEqual(kind ? [kind] : []);
});

test('a world without its script announces no cut', () => {
  expect(said('cluster seed=7; run until=1s', 'partition')).toEqual(['anyCluster']);
});

test.each([
  ['cluster masters=1 replicas=1', 'anyCluster'],
  ['cluster masters=3 replicas=0', 'anyCluster'],
  ['sentinel sentinels=3 quorum=1', 'lowQuorum'],
  ['sentinel sentinels=1 quorum=1', 'oneSentinel'],
  ['replication replicas=1', 'oneReplica'],
  ['replication replicas=0', 'standalone'],
])('%s opens as %s', (world, kind) => {
  expect(said(`${world} seed=7; run until=1s`)).toEqual([kind]);
});
