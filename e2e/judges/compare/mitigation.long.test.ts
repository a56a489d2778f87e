// The setting that is offered after an incident, and the result of its replay.
import { describe, expect, test } from 'vitest';
import type { Action, Duration } from '../../../src/engine/index.ts';
import type { MitigationKind } from '../../../src/i18n/texts/story/mitigation.ts';
import type { PresetName } from '../../../src/runs/scenarios/presets.ts';
import { comparisonForChange } from '../../../src/offers/mitigation/changedSettings.ts';
import { hasWaitFallenShort, isLossUnpreventable } from '../../../src/offers/mitigation/mitigation.ts';
import { eraseFiles } from '../../../src/offers/menus/settings.ts';
import { mitigatedRun } from '../../../src/offers/mitigation/mitigationReplay.ts';
import type { Mitigation } from '../../../src/offers/mitigation/mitigation.ts';
import { suggestMitigation } from '../../../src/offers/mitigation/suggestion.ts';
import { nextActions } from '../../../src/offers/suggestions/nextActions.ts';
import type { NextActionState, StoryPlace } from '../../../src/offers/suggestions/nextActions.ts';
import { heal, kill, restart, say } from '../../../src/story/testdata/playPreset.ts';
import { play, playIncident } from './mitigationRuns.ts';
import type { Steps } from './mitigationRuns.ts';
import { checkResult } from './resultClaim.ts';

const cut = (from: string, ...to: string[]): Action => ({ type: 'cut', from: [from], to, oneWay: false });
const unplug = (id: string): Action => ({ type: 'unplug', id });
const set = (pairs: string): Action => say('*', `CONFIG SET ${pairs}`);
const slowLink: Action = { type: 'link', from: 'n1', to: 'n4', latency: 4_000_000 as Duration };
const emptyRestart: Action = { type: 'restart', id: 'n1', disk: false };
const nothingOnDisk = [eraseFiles('*'), set('save  appendonly no'), say('*', 'CONFIG REWRITE')];
const cutOffReplica = [2, cut('n1', 'n4'), 7, kill('n1'), 20];
const failover = [2, kill('n1'), 14];

type Incident = readonly [title: string, PresetName, Steps, MitigationKind | null];

// prettier-ignore
const incidents: readonly Incident[] = [
  ['a cut-off replica', 'three-masters', cutOffReplica, 'minReplicas'],
  ['a master in the minority', 'partition', [15, heal, 25], 'minReplicas'],
  ['a split brain', 'two-masters', [12, heal, 40], 'minReplicas'],
  ['a setting that the user turned off', 'sentinel', [1, set('min-replicas-to-write 0'), 2, cut('n1', 'n2', 'n3'), 7, kill('n1'), 20], 'minReplicas'],
  ['a long maximum lag', 'split-brain-limited', [15, heal, 40], 'maxLag'],
  ['a restart without a file', 'alone', [3, kill('n1'), 4, restart('n1'), 6], 'appendOnly'],
  ['a file that the user turned off', 'alone-aof', [2, set('appendonly no'), 2, say('*', 'CONFIG REWRITE'), 4, kill('n1'), 5, restart('n1'), 7], 'appendOnly'],
  ['the setting "nothing on disk"', 'alone-rdb', [7, ...nothingOnDisk, 9, kill('n1'), 10, restart('n1'), 12], 'appendOnly'],
  ['files that were deleted while the master was dead', 'sentinel', [2, kill('n1'), 2.2, ...nothingOnDisk, 2.5, restart('n1'), 14], 'appendOnly'],
  ['a master that restarts before its failover', 'sentinel', [2, kill('n1'), 2.5, restart('n1'), 14], 'appendOnly'],
  ['a power cut with a file', 'alone-aof', [3.5, unplug('n1'), 4, restart('n1'), 6], 'fsyncAlways'],
  ['a failover in a cluster', 'three-masters', failover, 'shorterTimeout'],
  ['a failover by sentinels', 'sentinel', failover, 'shorterTimeout'],
  ['the topic on restarts', 'snapshot', [9, kill('n1'), 10, restart('n1'), 12], 'appendOnly'],
  ['the topic on Sentinel', 'sentinel-failover', [5, kill('n1'), 17], 'shorterTimeout'],
  ['the topic on lost writes, whose replica counts as good', 'lost-writes', [7, kill('n1'), 12], null],
  ['a failover that outlasts a slow link', 'three-masters', [2, slowLink, 8, kill('n1'), 22], 'shorterTimeout'],
  ['a lagging replica, which still counts as good', 'lagging-replica', [6, kill('n1'), 19], null],
  ['a cut just before the kill', 'three-masters', [2, cut('n1', 'n4'), 2.9, kill('n1'), 16], null],
  ['a failover that waited for a sentinel', 'too-few-sentinels', [4.3, kill('n1'), 11.3, restart('s2'), 20], null],
  ['an outage that goes on', 'alone', [3, kill('n1'), 4], null],
  ['writes that are only at risk', 'partition', [15], null],
  ['a wiped disk', 'alone', [3, kill('n1'), 4, emptyRestart, 6], null],
  ['a restart without a loss', 'alone-aof', [3, kill('n1'), 4, restart('n1'), 6], null],
  ['a timeout that is short already', 'three-masters', [1, set('cluster-node-timeout 1000'), ...failover], null],
  ['a file that was turned on since', 'alone', [3, kill('n1'), 4, restart('n1'), 5, set('appendonly yes'), 6], null],
];

test.each(incidents)('the choice after %s', (_, preset, steps, kind) => {
  expect(playIncident(preset, steps).mitigation?.kind ?? null).toBe(kind);
});

const otherAnswers: Readonly<Record<string, string>> = {
  // A master whose replica stays cut off goes on refusing writes.
  'a cut-off replica': 'With the new setting, service has not recovered by the end',
  // Its timeout falls only from 3 s to 2 s, and no request fails on either side.
  'the topic on Sentinel': 'No clear difference in failed requests or lost data',
};

describe.each([1, 2, 7])('with seed %i, the result holds', (seed) => {
  test.each(incidents.filter((incident) => incident[3]))('after %s', (name, preset, steps) => {
    const { inputs, mitigation } = playIncident(preset, steps, seed);
    if (!mitigation) return expect(seed).not.toBe(7); // another seed may lose nothing, or take longer
    const replay = { ...inputs, ...mitigatedRun(inputs, mitigation) };
    const { sentence, caveat } = checkResult([inputs, replay], mitigation.since ?? mitigation.from);
    expect(caveat).toMatch(/^With B, /);
    const helps = mitigation.isForLoss
      ? /^With the new setting, (?:no|fewer) [^,]* lost/
      : /^With the new setting, .*(?:(?:no|fewer) requests? fail|outage is shorter)/;
    if (seed === 7) expect(sentence).toMatch(otherAnswers[name] ?? helps);
  });
});

describe('the page', () => {
  function offered(
    steps: Steps,
    change: Partial<StoryPlace & NextActionState & { tried: Mitigation | null }> = {},
  ) {
    const { context, run, incident, mitigation } = playIncident('three-masters', steps);
    const flags = { keyView: null, isWaiting: false, isServed: false, isOver: false };
    const state = { context, preset: 'three-masters', notes: run.shown, ...flags, ...change };
    const story = { hasBegun: true, isAtRest: true, isScriptAhead: false };
    const suggested = suggestMitigation(state, incident, change.tried ?? null);
    const buttons = nextActions(state, {
      place: 'story',
      ...story,
      mitigation: suggested,
      ...change,
    });
    return {
      mitigation,
      types: buttons?.map(({ type }) => type),
      main: buttons?.filter((button) => 'isPrimary' in button && button.isPrimary).map(({ type }) => type),
    };
  }
  test('makes it the only main button after a loss, and not after an outage', () => {
    expect(offered(cutOffReplica).main).toEqual(['mitigation']);
    expect(offered(failover)).toMatchObject({
      main: ['offer'],
      types: expect.arrayContaining(['mitigation']),
    });
  });
  test('offers none outside the playground, in a served run, or once it was tried', () => {
    const tried = offered(cutOffReplica).mitigation;
    for (const change of [{ mitigation: null }, { isServed: true }, { tried }])
      expect(offered(cutOffReplica, change).types).not.toContain('mitigation');
  });
  test('says that no setting helps only after a loss for which it offers none', () => {
    const says = (preset: PresetName, steps: Steps): boolean => {
      const { context, run, incident } = playIncident(preset, steps);
      return isLossUnpreventable(context, run.shown, incident);
    };
    expect(says('lagging-replica', [5, { type: 'kill', id: 'n1' }, 20])).toBe(true);
    expect(says('lost-writes', [7, kill('n1'), 12])).toBe(true);
    expect(says('lagging-replica', [20])).toBe(false);
    expect(says('three-masters', cutOffReplica)).toBe(false);
    expect(says('three-masters', failover)).toBe(false);
  });
  test('knows whether the user’s own WAIT has come back short', () => {
    const isShort = (line: string): boolean => {
      const say = (words: string) => ({ type: 'command', id: 'c1', argv: words.split(' ') }) as const;
      const steps = [2, say('SET b 1'), 3, say(line), 5];
      return hasWaitFallenShort(playIncident('three-masters', steps).run.shown);
    };
    expect(['wait 2 100', 'WAIT 1 100', 'EXISTS 2'].map(isShort)).toEqual([true, false, false]);
  });
});

describe('the comparison with the run before a change of settings', () => {
  const short = [set('cluster-node-timeout 1000'), say('*', 'CONFIG REWRITE')];
  const comparisonAfter = (steps: Steps) => {
    const { inputs, run } = playIncident('three-masters', steps);
    return { inputs, change: comparisonForChange(run.shown, 'three-masters', inputs.config) };
  };
  test.each([
    ['after the fault', [...failover, ...short, 15], 'withChange'],
    ['before the fault', [1, ...short, ...failover], 'withoutChange'],
    [
      'before a restart that repeats it',
      [1, ...short, 2, kill('n5'), 3, restart('n5'), ...short, 9, kill('n1'), 22],
      'withoutChange',
    ],
  ] as const)('%s, only the side with the shorter timeout fails over sooner', (_, steps, kind) => {
    const { inputs, change } = comparisonAfter(steps);
    expect(change?.kind).toBe(kind);
    const other = { ...inputs, ...mitigatedRun(inputs, change ?? expect.unreachable()) };
    const [own = 0, replayed = 0] = [inputs, other].map(
      (each) => play(each, 30e6).notes.find(({ type }) => type === 'promoted')?.at,
    );
    expect(kind === 'withChange' ? own - replayed : replayed - own).toBeGreaterThan(2e6);
  });
  test('has the old value, unless an earlier command has changed it', () => {
    const longer = [...failover, set('cluster-node-timeout 9000'), 15];
    expect(comparisonAfter(longer).change?.current).toEqual({ 'cluster-node-timeout': '5000' });
    expect(comparisonAfter([0.5, ...short, ...longer]).change?.current).toEqual({});
  });
  test('is offered without a fault only for a setting that matters without one', () => {
    expect(comparisonAfter(failover).change).toBeNull();
    expect(comparisonAfter([1, ...short, 2]).change).toBeNull();
    expect(comparisonAfter([1, set('maxmemory 2mb'), 2]).change?.kind).toBe('withoutChange');
  });
});
