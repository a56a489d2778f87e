// An evicted key is no lost write, however its server loses the rest.
import { expect, test } from 'vitest';
import { create } from '..';
import type { ServerProcess } from '../server';
import type { Instant } from '../kernel/time';
import { promises } from './promises';
import { watched } from './testdata/watched';

/** Both keys are in slot 3300, which n1 owns. Only the first has an expiry, and is evicted. */
function afterEviction(config: Parameters<typeof watched>[1]) {
  const run = watched(create, config, 2);
  const order = (id: string, line: string): void => {
    run.act({ type: 'command', id, argv: line.split(' ') });
    run.forAnother(0.1);
  };
  run.until(1.5);
  order('c1', 'SET {b}evicted x EX 1000');
  order('c1', 'SET {b}kept x');
  order('n1', 'CONFIG SET maxmemory 1 maxmemory-policy volatile-lru');
  return { run, order, lost: () => run.said('writeLost').map(({ key }) => key) };
}

test('[W3] [K26] when the only server dies', () => {
  const { run, lost } = afterEviction({ deployment: 'standalone', parameters: { save: '' } });
  run.act({ type: 'kill', id: 'n1' });
  expect(lost()).toEqual(['{b}kept']);
});

test('[W3] [K26] when another master takes the slot', () => {
  const { run, order, lost } = afterEviction({ replicas: 0, parameters: { save: '' } });
  run.act({ type: 'command', id: 'n2', argv: ['CLUSTER', 'DELSLOTS', '3300'] });
  run.act({ type: 'command', id: 'n2', argv: ['CLUSTER', 'ADDSLOTS', '3300'] });
  order('n2', 'CLUSTER BUMPEPOCH');
  run.forAnother(6);
  expect(lost()).toEqual(['{b}kept']);
});

test.each(['allkeys-lru', 'allkeys-lfu', 'allkeys-random'])(
  '[K26] a full cache with %s fails over, and a checkpoint replays it',
  (policy) => {
    const parameters = { maxmemory: '1665000', 'maxmemory-policy': policy, 'repl-backlog-size': '16kb' };
    const types: string[] = [];
    const simulation = create({ rate: 400, 'cluster-node-timeout': 2000, parameters }, 2, {
      listener: { note: ({ type }) => void types.push(type) },
      checkers: promises,
    });
    simulation.runUntil(4_000_000 as Instant);
    const checkpoint = simulation.checkpoint();
    const goOn = (): string => {
      simulation.act({ type: 'kill', id: 'n1' });
      simulation.runUntil(14_000_000 as Instant);
      return simulation.hash();
    };
    const hash = goOn();
    const evicted = simulation.state.processes.map(
      ({ state }) => (state as Partial<ServerProcess>).server?.statistics.evictedKeys ?? 0,
    );
    expect(Math.min(...evicted.slice(1, 4))).toBeGreaterThan(0);
    expect(types).toContain('promoted');
    expect(types).not.toContain('writeLost');
    expect(simulation.violations()).toEqual([]);
    simulation.restore(checkpoint);
    expect(goOn()).toBe(hash);
  },
);
