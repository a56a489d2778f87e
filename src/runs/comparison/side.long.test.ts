// Under another seed, the quicker side stops early, and still has the costs of a run to the end.
import { expect, test } from 'vitest';
import { clientsOf, create, totalsIn } from '../../engine/index.ts';
import type { Action, Instant } from '../../engine/index.ts';
import type { ComparedRun } from './result.ts';
import { createSide } from './side.ts';
import { SECOND, cluster, kill, runOf, sentinel } from './testdata/runs.ts';
import type { Fields } from './testdata/runs.ts';
import { TICK_US } from './trial.ts';

const UNTIL = 20 * SECOND;
const quickCluster = { ...cluster, 'cluster-node-timeout': 2000 };
const quickSentinel = { ...sentinel, 'down-after-milliseconds': 2000 };
const freeze: Action = { type: 'freeze', id: 'n1' };

function wholeCostsOf({ config, seed, timeline }: ComparedRun) {
  const simulation = create(config, seed);
  for (const { at, action } of timeline) {
    simulation.runUntil(at);
    simulation.act(action);
  }
  simulation.runUntil(UNTIL as Instant);
  const { unserved: outage, writesLost, writesAtRisk, keysLost } = totalsIn(simulation.state);
  const failed = clientsOf(simulation.state).reduce((sum, { errors }) => sum + errors, 0);
  return { failed, outage, writesLost, writesAtRisk, keysLost };
}

/** Plays one side, and returns its costs, those of a whole run, and the instant (µs) at which it has stopped. */
function repeat(world: Fields, fault: Action, seed: number) {
  const run = { ...runOf(world, [1, fault]), seed };
  const side = createSide(run, 'none', null);
  for (let at = TICK_US; at <= UNTIL; at += TICK_US) side.tickTo(at);
  return { costs: side.result().costs, whole: wholeCostsOf(run), stoppedAt: side.now() };
}

test.for<[string, Fields, Action]>([
  ['a killed master of a cluster', quickCluster, kill('n1')],
  ['a frozen master of a cluster', quickCluster, freeze],
  ['a killed master with sentinels', quickSentinel, kill('n1')],
])('after %s, a side stops early with the costs of the whole run', ([, world, fault]) => {
  const { costs, whole, stoppedAt } = repeat(world, fault, 1);
  expect(costs).toMatchObject(whole);
  expect(stoppedAt).toBeLessThan(UNTIL - 5 * SECOND);
});

test.for<[string, Fields]>([
  ['sends few requests', { ...quickCluster, rate: 1 }],
  ['reads from replicas', { ...quickSentinel, rate: 2, 'read-from': 'replica' }],
  ['has a short timeout', { ...quickCluster, rate: 1, latency: 1000, jitter: 4000, 'client-timeout': 8000 }],
])('the late failures of a client that %s are counted', ([, world]) => {
  for (const seed of [1, 2, 3]) {
    const { costs, whole } = repeat(world, freeze, seed);
    expect(costs).toMatchObject(whole);
  }
});
