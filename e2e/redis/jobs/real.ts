// A trial with ioredis and real servers. The application reaches n1 through a proxy.
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import type { Reply } from '../../../src/runs/rediscli/index.ts';
import { openConnection } from '../connection.ts';
import { withDeployment } from '../deployment.ts';
import type { Deployment } from '../deployment.ts';
import { until } from '../formation.ts';
import { kill, start } from '../server.ts';
import type { Server } from '../server.ts';
import { ORDERS_KEY, servePages, takeOrders } from './programs.ts';
import type { Program } from './programs.ts';
import { startProxy } from './proxy.ts';
import { CLIENT_TIMEOUT_MS, PATIENCE_MS } from './trial.ts';
import type { Setup, TrialRunner } from './trial.ts';

const TICK_MS = 10;

function createClient(
  { retries, discovery }: Setup,
  real: Deployment,
  proxy: { host: string; port: number },
) {
  const { ip, port } = real.named('n1');
  const sentinels = [...real.processes.values()]
    .filter(({ sentinel }) => sentinel)
    .map((sentinel) => ({ host: sentinel.ip, port: sentinel.port }));
  return new Redis({
    ...(discovery === 'auto' ? { sentinels, name: 'mymaster', natMap: { [`${ip}:${port}`]: proxy } } : proxy),
    lazyConnect: true,
    commandTimeout: CLIENT_TIMEOUT_MS,
    maxRetriesPerRequest: retries ? null : 0,
    enableOfflineQueue: retries,
    autoResendUnfulfilledCommands: retries,
  }).on('error', () => {}); // a command that fails rejects, too
}

/** Starts `rate` requests a second, whatever happens to earlier ones. A late timer catches up. */
function startTraffic(program: Program, rate: number) {
  const traffic = {
    rate,
    succeeded: new Set<number>(),
    failed: new Set<number>(),
    stop: () => clearInterval(timer),
  };
  let dueAt = performance.now();
  let started = 0;
  async function request(number: number): Promise<void> {
    if (await program(number)) traffic.succeeded.add(number);
    else traffic.failed.add(number);
  }
  const timer: NodeJS.Timeout = setInterval(() => {
    for (; dueAt <= performance.now(); dueAt += 1000 / traffic.rate) void request((started += 1));
  }, TICK_MS);
  return traffic;
}

/** Tries again after a closed connection, since a sentinel disconnects the clients of a server whose role it changes. */
async function ask(server: Server, argv: readonly string[], retries = 3): Promise<Reply> {
  const connection = openConnection(server, () => {});
  const reply = await connection.ask(argv, PATIENCE_MS);
  connection.close();
  if (reply === 'unreachable' && retries > 0) return ask(server, argv, retries - 1);
  if (typeof reply === 'string') throw new Error(`${argv.join(' ')}: ${reply}`);
  return reply;
}

async function countOrders(master: Server, { succeeded, failed }: ReturnType<typeof startTraffic>) {
  const confirmed = [...succeeded]; // later ones may miss the list that is read now
  const reply = await ask(master, ['LRANGE', ORDERS_KEY, '0', '-1']);
  if (reply.type !== 'array') throw new Error('the master has no list');
  const list = (reply.items ?? []).map((item) => Number(item.type === 'bulk' && item.value));
  return {
    doubled: new Set(list.filter((order, at) => list.indexOf(order) < at)).size,
    placedAnyway: [...failed].filter((order) => list.includes(order)).length,
    lost: confirmed.filter((order) => !list.includes(order)).length,
  };
}

export const runReal: TrialRunner = (setup, use) =>
  withDeployment(setup, async (real) => {
    const proxy = await startProxy(real.named('n1'));
    const redis = createClient(setup, real, proxy.address);
    try {
      await redis.connect();
      const program = setup.app === 'cache' ? await servePages(redis) : takeOrders(redis);
      const traffic = startTraffic(program, setup.rate);
      return await use({
        until: (what, holds) => until(what, holds, PATIENCE_MS),
        pass: (ms) => sleep(ms),
        ask: (server, ...argv) => ask(real.named(server), argv),
        kill: (server) => kill(real.named(server)),
        restart: (server) => start(real.named(server)),
        loseReplies: proxy.dropReplies,
        setRate: (rate) => void (traffic.rate = rate),
        requests: () => ({ succeeded: traffic.succeeded.size, failed: traffic.failed.size }),
        orders: (master) => countOrders(real.named(master), traffic),
      }).finally(traffic.stop);
    } finally {
      redis.disconnect();
      proxy.close();
    }
  });
