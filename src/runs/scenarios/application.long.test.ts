// The scenarios about an application tell their story, however long a person waits before the first press.
import { expect, test } from 'vitest';
import { create } from '../../engine/index.ts';
import type { Action, Instant } from '../../engine/record.ts';
import { presetFor } from './presets.ts';
import type { PresetName } from './index.ts';

/** Waits in seconds. The last one is longer than the TTL of the preloaded keys. */
const waits = [0, 4.3, 21.7, 66.1];

const kill: Action = { type: 'kill', id: 'n1' };
const restart: Action = { type: 'restart', id: 'n1' };

/** Opens a scenario, and returns a function that acts, lets seconds pass, and counts the results in them. */
function open(name: PresetName, wait: number) {
  const { config, seed, from } = presetFor(name);
  const simulation = create(config, seed);
  const totals = () => simulation.survey().totals.app;
  simulation.runUntil(Math.round(from + wait * 1e6) as Instant);
  expect(totals()).toMatchObject({ failed: 0, ordersLost: 0, ordersDoubled: 0 });
  return (seconds: number, action?: Action) => {
    const before = totals();
    if (action) expect(simulation.act(action)).toBeNull();
    simulation.runUntil((simulation.now + seconds * 1e6) as Instant);
    const after = totals();
    if (!before || !after) throw new Error(`${name} has no application`);
    return { ...after, failed: after.failed - before.failed, requests: after.requests - before.requests };
  };
}

test.for(waits)('each deployment of the cache does better than the one before, after %s s', (wait) => {
  const alone = open('cache', wait);
  const failedAlone = alone(2, kill).failed + alone(18, restart).failed;
  const stillDown = alone(5);
  expect(stillDown.failed / stillDown.requests).toBeGreaterThan(0.95);
  alone(12, { type: 'workload', rate: 80 });
  expect(alone(3).failed).toBe(0);

  const [withSentinels = NaN, inCluster = NaN] = (['cache-sentinel', 'cache-cluster'] as const).map(
    (name) => {
      const play = open(name, wait);
      const { failed } = play(20, kill);
      expect(play(5).failed).toBe(0);
      return failed;
    },
  );
  expect(withSentinels).toBeLessThan(failedAlone / 2);
  expect(inCluster).toBeLessThan(withSentinels / 5);
});

test('with the sentinels’ default of 30 s, the site of cache-sentinel stays down', () => {
  const { config, seed, from } = presetFor('cache-sentinel');
  const simulation = create({ ...config, 'down-after-milliseconds': 30_000 }, seed);
  simulation.runUntil(from as Instant);
  simulation.act(kill);
  simulation.runUntil((from + 90e6) as Instant);
  expect(simulation.survey().clients[0]).toMatchObject({ master: 'n2', app: { recent: { succeeded: 0 } } });
});

test.for(waits)('orders doubles an order only if its reply is lost, after %s s', (wait) => {
  expect(open('orders', wait)(15, kill)).toMatchObject({ failed: 0, ordersDoubled: 0, ordersLost: 0 });
  for (const pause of [1, 6, 30]) {
    const play = open('orders', wait);
    play(pause, { type: 'cut', from: ['n1'], to: ['w1'], oneWay: true });
    expect(play(15, kill).ordersDoubled).toBeGreaterThan(0);
  }
});

test.for(waits)('fixed-address fails until its client follows the sentinels, after %s s', (wait) => {
  const play = open('fixed-address', wait);
  play(8, kill);
  play(20, restart);
  const stillDown = play(5);
  expect(stillDown.failed / stillDown.requests).toBeGreaterThan(0.95);
  play(2, { type: 'workload', clientDiscovery: 'auto' });
  expect(play(5).failed).toBe(0);
});
