// The cache in front of a database: nothing here is scripted, it all follows from the queue.
import { describe, expect, test } from 'vitest';
import { kill, restart, sentinel, workload, world } from './testdata/play.ts';

const site = { app: 'cache', rate: 200, preload: 1000, 'client-retry': false };
const inMemory = { ...site, deployment: 'standalone', parameters: { save: '' } };

function databaseOf(run: ReturnType<typeof world>) {
  const app = run.app();
  if (app?.job !== 'cache') throw new Error('no cache');
  return app.database;
}

test('[Y2] a healthy cache asks the database only for keys that have expired, from the first second on', () => {
  const run = world(inMemory);
  for (const second of [10, 70, 130]) expect(databaseOf(run.play(second)).queriesPerSecond).toBeLessThan(25);
  expect(run.totals()).toMatchObject({ requests: 26_000, failed: 0 });
  expect((run.totals()?.databaseQueries ?? 0) / 130).toBeCloseTo(15, -0.5);
});

describe('[Y3] when Redis is away for a while', () => {
  test('a server that comes back empty cannot refill, until the traffic falls', () => {
    const run = world(inMemory).play(5, kill('n1'), 10, restart('n1'), 100);
    expect(run.app()?.recent.succeeded).toBe(0);
    expect(databaseOf(run)).toMatchObject({ queriesPerSecond: 200, load: 2, capacity: 200 });
    expect(run.simulation.survey().nodes[0]?.keys).toBe(0);
    run.play(workload({ rate: 80 }), 130, workload({ rate: 200 }), 150);
    expect(run.app()).toMatchObject({ recent: { failed: 0 }, failing: { isOver: true } });
  });

  test.each([
    ['a restart from disk', { ...inMemory, parameters: { appendonly: 'yes' } }, [10, restart('n1')]],
    ['a quick failover', { ...site, ...sentinel, 'down-after-milliseconds': 5000 }, []],
  ])('[Y6] after %s, the site is back within seconds', (_, config, steps) => {
    const run = world(config).play(5, kill('n1'), ...steps, 30);
    const notes = run.noted('databaseOverloaded', 'appFailing', 'databaseRecovered', 'appRecovered');
    expect(notes.map(({ type }) => type)).toEqual([
      'databaseOverloaded',
      'appFailing',
      'databaseRecovered',
      'appRecovered',
    ]);
    expect(notes.at(-1)).toMatchObject({ failed: run.totals()?.failed });
    expect(notes.at(-1)?.at).toBeLessThan(17_000_000);
  });

  test('after a slow failover, too many keys have expired', () => {
    const run = world({ ...site, ...sentinel, 'down-after-milliseconds': 30_000 }).play(5, kill('n1'), 120);
    expect(run.client()?.master).toBe('n2');
    expect(run.app()?.recent.succeeded).toBe(0);
  });

  test('[Y8] with one of three masters dead, the database bears a third of the reads', () => {
    const run = world(site).play(5, kill('n1'), 9);
    expect(databaseOf(run).load).toBeCloseTo(0.75, 0.5);
    expect(run.app()).toMatchObject({ failing: null, lookups: { n2: {}, n3: {} } });
    expect(run.play(30).app()?.recent.failed).toBe(0);
  });
});

test('[Y8] visitors count as turned away only once the database has been overloaded', () => {
  const run = world(inMemory).play(2, workload({ rate: 100 }), 3);
  expect(run.app()).toMatchObject({ turnedAway: 0 });
  run.play(workload({ rate: 200 }), 5, kill('n1'), 10);
  expect(run.app()).toMatchObject({ turnedAway: 0 });
  run.play(restart('n1'), workload({ rate: 80 }), 30);
  expect(run.app()).toMatchObject({ turnedAway: 0.6, database: { overload: { isOver: true } } });
  expect(run.play(workload({ rate: 300 }), 31).app()).toMatchObject({ turnedAway: 0 });
});

test('[Y3] the example of Bronson et al.: a load that was fine stays down, and recovers below the rate of the database', () => {
  const keys = { keys: 15_000, preload: 15_000 };
  const run = world({ ...inMemory, ...keys, rate: 3000, 'database-rate': 300 }).play(10);
  expect(run.totals()?.failed).toBe(0);
  expect(databaseOf(run).queriesPerSecond).toBeLessThan(300);
  run.play({ type: 'command', id: 'n1', argv: ['FLUSHALL'] }, 40);
  expect(databaseOf(run).load).toBeGreaterThan(9);
  run.play(workload({ rate: 350 }), 120);
  expect(run.app()?.recent.succeeded).toBe(0);
  run.play(workload({ rate: 250 }), 140);
  expect(run.app()?.recent.failed).toBe(0);
});

test('[Y2] a GET beyond the unanswered ones goes to the database, which is not among them', () => {
  const config = { ...inMemory, rate: 10_000, 'client-timeout': 20_000_000, 'database-rate': 100_000 };
  const run = world(config).play(1, { type: 'freeze', id: 'n1' }, 14);
  expect(run.totals()?.failed).toBe(0);
  expect(databaseOf(run).queriesPerSecond).toBe(10_000);
  expect(run.app()?.waiting).toBeGreaterThan(90_000);
});

test('[Y1] the job changes in a running world, and the totals go on', () => {
  const run = world({ rate: 50 }).play(1);
  expect([run.totals(), run.app()]).toEqual([undefined, undefined]);
  run.play(workload({ app: 'cache' }), 2, workload({ app: 'orders' }), 3, workload({ app: 'none' }), 4);
  expect(run.totals()).toMatchObject({ requests: 100, failed: 0, ordersConfirmed: 50 });
  expect(run.app()).toBeUndefined();
});
