import { expect, test } from 'vitest';
import { create } from '../create';
import type { ServerProcess } from '../server';
import type { Simulation } from '../simulation';

const versionsIn = ({ state }: Simulation): string[] =>
  state.processes.map((process) => (process.state as ServerProcess).server.version);

const master = { name: 'n1', slots: [[0, 16_383]] };

test("[U1] servers and sentinels have the world's version, unless their line names another", () => {
  const servers = [{ name: 'n1' }, { name: 'n2', master: 'n1', version: 'redis-7.0' }, { name: 's1' }];
  const run = create({ deployment: 'sentinel', version: 'valkey-9.1', quorum: 1, servers }, 1);
  expect(versionsIn(run)).toEqual(['valkey-9.1', 'redis-7.0', 'valkey-9.1']);
});

test('[U2] a restart changes the version, and the next restart keeps it', () => {
  const run = create({ masters: 1 }, 1);
  run.act({ type: 'kill', id: 'n2' });
  run.act({ type: 'restart', id: 'n2', version: 'redis-8.8' });
  run.act({ type: 'kill', id: 'n2' });
  run.act({ type: 'restart', id: 'n2', disk: false });
  expect(versionsIn(run)).toEqual(['redis-7.0', 'redis-8.8']);
});

test('[U3] Redis 8 and Valkey are refused in one cluster: at the start, at a restart, and as a new node', () => {
  const servers = [master, { name: 'n2', master: 'n1', version: 'valkey-9.1' }];
  expect(() => create({ version: 'redis-8.8', servers }, 1)).toThrow('Redis 8 and Valkey in one cluster');
  const run = create({ servers }, 1);
  run.act({ type: 'kill', id: 'n1' });
  expect(run.act({ type: 'restart', id: 'n1', version: 'redis-8.8' })?.why).toBe('mixedProducts');
  expect(run.act({ type: 'add', version: 'redis-8.8' })?.why).toBe('mixedProducts');
  expect(run.act({ type: 'add', version: 'valkey-9.1' })).toBeNull();
});
