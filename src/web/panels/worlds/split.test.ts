import { expect, test } from 'vitest';
import { create } from '../../../engine';
import type { Config, Duration, Instant } from '../../../engine';
import { isServer } from '../../../scene/diagram/servers';
import { begin, say } from '../../../scene/story/testdata/played';
import { splitOf } from './split';

test('the cluster has the servers as they were scaled up, the present workload and the preload', () => {
  const single = begin('too-big');
  single.run(7);
  single.act({ type: 'cpu', id: 'n1', commandTime: 5000 as Duration });
  single.act(say('n1', 'CONFIG SET maxmemory 24mb'));
  single.act({ type: 'workload', rate: 90 });
  single.run(7.1);
  const { run, notes, nodes } = single.look();
  const [server] = nodes.filter(isServer);
  const { config, seed } = splitOf({ ...run, seed: 7 }, notes, server ?? expect.unreachable());
  const cluster = create(config as Partial<Config>, seed);
  const masters = cluster.survey().nodes;
  const same = { version: 'redis-8.8', commandTime: 5000, maxmemory: 24 << 20, role: 'master' };
  expect(masters).toMatchObject([same, same, same]);
  expect(masters.reduce((sum, { keys }) => sum + keys, 0)).toBe(run.config.preload);
  cluster.runUntil(100_000 as Instant);
  expect(cluster.survey().clients[0]?.workload).toMatchObject({ rate: 90, keys: 360, reads: 0.2 });
});
