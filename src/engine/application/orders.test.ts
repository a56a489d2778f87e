// Orders, and the client's settings that decide their fate in a failover.
import { describe, expect, test } from 'vitest';
import type { Action } from '../index.ts';
import { workloadIn } from '../client/observe.ts';
import { MAX_ORDERS } from './orders.ts';
import { kill, restart, sentinel, workload, world } from './testdata/play.ts';

const shop = { app: 'orders', rate: 10 };
const deafClient: Action = { type: 'cut', from: ['n1'], to: ['w1'], oneWay: true };

function ordersOf(run: ReturnType<typeof world>) {
  const app = run.app();
  if (app?.job !== 'orders') throw new Error('no orders');
  return app.orders;
}

test('[Y4] each master of a cluster gets one list', () => {
  const run = world(shop).play(3);
  expect(run.simulation.survey().nodes.map(({ keys }) => keys)).toEqual([1, 1, 1, 1, 1, 1]);
  expect(run.totals()).toMatchObject({ requests: 30, failed: 0, ordersConfirmed: 30, ordersLost: 0 });
});

test('[Y4] with order-lists=one, one master of a cluster gets all orders', () => {
  const run = world({ ...shop, 'order-lists': 'one' }).play(3);
  const holders = run.simulation.survey().nodes.filter(({ keys }) => keys > 0);
  expect(holders.map(({ role, keys }) => `${role} ${keys}`)).toEqual(['master 1', 'replica 1']);
  expect(run.totals()).toMatchObject({ requests: 30, failed: 0, ordersConfirmed: 30, ordersLost: 0 });
  run.play(kill(holders[0]?.name ?? ''), 20);
  expect(
    run.simulation
      .survey()
      .nodes.filter(({ role, keys, process }) => role === 'master' && keys > 0 && process !== 'dead'),
  ).toHaveLength(1);
  expect(run.app()?.recent.failed).toBe(0);
});

test('[Y5] the application stops at the limit, and says so', () => {
  const run = world({ ...shop, deployment: 'standalone' }).play(0.3);
  const orders = workloadIn(run.simulation.state)?.application?.orders;
  Object.assign(orders ?? {}, { placed: MAX_ORDERS - 1 });
  while (run.noted('ordersStopped').length === 0) run.simulation.step();
  expect(orders?.placed).toBe(MAX_ORDERS);
});

describe('[Y7] in a failover', () => {
  const patient = { ...shop, ...sentinel, 'client-timeout': 10_000_000 };

  test('a kill alone neither loses nor doubles an order, and a patient client fails none', () => {
    const run = world(patient).play(2, kill('n1'), 12);
    expect(run.totals()).toMatchObject({ ordersConfirmed: 120, failed: 0, ordersLost: 0, ordersDoubled: 0 });
  });

  test('an order whose OK is lost is placed twice by a client that retries', () => {
    const run = world(patient).play(2, deafClient, 2.1, kill('n1'), 12);
    expect(ordersOf(run)).toMatchObject({ failed: 0, doubled: { count: 1, latest: [21] } });
    expect(run.noted('ordersDoubled')).toMatchObject([{ orders: 1, latest: 21 }]);
  });

  test('[C100] without retries, that order fails, and is placed anyway', () => {
    const run = world({ ...patient, 'client-retry': false }).play(2, deafClient, 2.1, kill('n1'), 12);
    expect(ordersOf(run)).toMatchObject({ doubled: { count: 0 }, placedAnyway: { latest: [21] } });
  });

  test('orders that only the old master had are lost with it', () => {
    const cut: Action = { type: 'cut', from: ['n1'], to: ['n2'], oneWay: false };
    const run = world(patient).play(2, cut, 2.5);
    expect(run.totals()?.ordersLost).toBe(0);
    expect(ordersOf(run.play({ type: 'unplug', id: 'n1' }, 12)).lost).toMatchObject({ latest: [23, 24, 25] });
    expect(run.noted('ordersLost')).toMatchObject([{ orders: 5, latest: 25 }]);
  });
});

describe('the settings of the client', () => {
  test('[C100] without retries, requests fail at once, but not during the first search', () => {
    const run = world({ ...shop, ...sentinel, rate: 1000, 'client-retry': false }).play(1);
    expect(run.totals()?.failed).toBe(0);
    expect(run.play(kill('n1'), 1.5).totals()?.failed).toBeGreaterThan(495);
    expect(run.play(8).app()?.recent.failed).toBe(0);
  });

  test('[C101] a fixed address stays with the old master, until the client may ask the sentinels', () => {
    const run = world({ ...shop, ...sentinel, 'client-discovery': 'fixed' });
    run.play(2, kill('n1'), 8, restart('n1'), 30);
    expect(run.client()).toMatchObject({ master: 'n1', app: { recent: { succeeded: 0 } } });
    expect(run.client()?.errorsBy['READONLY']).toBeGreaterThan(0);
    expect(run.simulation.service().since).not.toBeNull();
    run.play(workload({ clientDiscovery: 'auto' }), 33);
    expect(run.client()).toMatchObject({ master: 'n2', app: { recent: { failed: 0 } } });
  });

  test('[C101] in a cluster, only a MOVED corrects a fixed slot table', () => {
    const run = world({ rate: 30, 'client-discovery': 'fixed', 'client-retry': false });
    run.play(1, kill('n1'), 15);
    expect([run.noted('promoted').length, run.noted('slotTableUpdated').length]).toEqual([1, 0]);
    expect(run.simulation.isServed()).toBe(false);
    expect(run.play(restart('n1'), 20).noted('slotTableUpdated')).toHaveLength(1);
  });

  test('[C102] a shorter timeout ends the requests that wait', () => {
    const run = world({ deployment: 'standalone', rate: 10, 'client-timeout': 60_000_000 });
    expect(run.play(1, { type: 'freeze', id: 'n1' }, 5).client()?.errors).toBe(0);
    expect(run.play(workload({ clientTimeout: 1_000_000 }), 5.001).client()?.errors).toBe(30);
    expect(run.simulation.config['client-timeout']).toBe(1_000_000);
  });
});
