import { expect, test } from 'vitest';
import { countOrders } from '../runs/comparison/countOrders.ts';
import { isMistake } from '../runs/transcript/index.ts';
import { causesOfWorst } from './causes.ts';
import { boxesOf } from './faults.ts';
import type { Fault } from './faults.ts';
import { worstOf } from './scorecard.ts';
import { parseDesign } from './text.ts';

/** Scores a cluster with two masters in z1. */
function scored(settings: string, rows: readonly Fault[]) {
  const parsed = parseDesign(`cluster appendonly=yes seed=7 ${settings}
server n1 zone=z1 slots=0-5460
server n2 zone=z1 slots=5461-10922
server n3 zone=z3 slots=10923-16383
server n4 zone=z2 master=n1
server n5 zone=z3 master=n2
server n6 zone=z1 master=n3`);
  if (isMistake(parsed)) throw new Error(parsed.message);
  const boxes = boxesOf(parsed.design, rows).map((box) => ({ ...box, result: countOrders(box.run) }));
  return { worst: worstOf(boxes), causes: causesOfWorst(parsed.design, boxes) };
}

test('a long outage is worse than a split that loses a few more orders', () => {
  expect(scored('', ['power', 'split'])).toMatchObject({
    worst: { fault: 'power', zone: 'z1' },
    causes: ['tooFewMasters'],
  });
});

test('the zone with the majority fails over in a split, so its orders fail for lack of replicas', () => {
  expect(scored('min-replicas-to-write=1 min-replicas-max-lag=2', ['split'])).toMatchObject({
    worst: { zone: 'z1' },
    causes: ['tooFewReplicasInCluster'],
  });
});
