// What one run comes to, seen from outside: the same as the page finds out, to the microsecond.
import { expect, test } from 'vitest';
import { create, isConfigError, parseConfig } from '../../engine';
import type { Action, Instant } from '../../engine';
import { observe, observed } from './observe';
import type { Observer, Result } from './observe';
import { LOST_AT, runTrial } from './trial';

const SECOND = 1_000_000;

/** Lives through the actions, each at its second, and ten more seconds of a cluster with a node timeout of one second. */
function lived(actions: readonly (readonly [second: number, Action])[], given: object = {}): Result {
  const config = parseConfig({ 'cluster-node-timeout': 1000, ...given });
  if (isConfigError(config)) throw new Error(config.field);
  const held: { observer: Observer | null } = { observer: null };
  const simulation = create(config, 5, { listener: { note: (note) => held.observer?.hear(note) } });
  const observer = observe(simulation);
  held.observer = observer;
  const seen = observed(simulation, observer, () => false);
  for (const [second, action] of actions) {
    seen.runUntil((second * SECOND) as Instant);
    seen.act(action);
  }
  seen.runUntil((seen.now + 10 * SECOND) as Instant);
  return observer.result();
}

test('a lost master: the outage is that of the page, and all agree when the last one has heard of the new master', () => {
  const config = parseConfig({ 'cluster-node-timeout': 1000 });
  if (isConfigError(config)) throw new Error(config.field);
  const ofPage = runTrial({ config, lost: ['n1'] }, 5);
  const result = lived([[LOST_AT / SECOND, { type: 'kill', id: 'n1' }]]);
  expect(result).toMatchObject(ofPage);
  expect(result.elected).toEqual(['n4']);
  expect(result.agreement).toBeGreaterThanOrEqual(result.outage ?? Infinity);
});

test('a lost replica: nobody thinks differently of who serves what', () => {
  expect(lived([[3, { type: 'kill', id: 'n4' }]])).toMatchObject({ outage: 0, agreement: 0, elected: [] });
});

test('a master that is cut off serves on in its own eyes until the cut is healed', () => {
  const cut: Action = { type: 'cut', from: ['n1'], to: ['n2', 'n3', 'n4', 'n5', 'n6'], oneWay: false };
  expect(lived([[3, cut]]).agreement).toBeNull();
  const healed = lived([
    [3, cut],
    [13, { type: 'heal' }],
  ]);
  expect(healed.agreement).toBeGreaterThan(10 * SECOND);
});

test('a lost master without a replica: neither service nor agreement come back', () => {
  const result = lived([[3, { type: 'kill', id: 'n1' }]], { replicas: 0 });
  expect(result).toMatchObject({ outage: null, agreement: null, elected: [] });
});

test('sentinels agree when each of them follows the master that serves', () => {
  const world = { deployment: 'sentinel', 'down-after-milliseconds': 1000 };
  const { outage, agreement, elected } = lived([[3, { type: 'kill', id: 'n1' }]], world);
  expect(elected).toHaveLength(1);
  expect(agreement).toBeGreaterThan(outage ?? Infinity);
});
