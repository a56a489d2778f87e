// Two surprises of the design board's scorecard, in the simulation and with ioredis on real servers.
// Boundary: needs redis-server 7.0. It compares outcomes, not times or counts, since the machine may be busy.
import { formatReply } from '../../src/runs/rediscli/index.ts';
import { failOver, testCases, untilRole, works } from './jobs/cases.ts';
import type { Setup, Trial } from './jobs/trial.ts';

const shop = (settings: string, retries: boolean): Setup => ({
  world: `sentinel replicas=1 failover-timeout=5000 appendonly=yes ${settings}`,
  app: 'orders',
  rate: 20,
  retries,
  discovery: 'auto',
});

/** The restart races with the failover, so not every crash loses orders. */
const MAX_CRASHES = 10;
const CRASH_MS = 1000;
/** Long enough for a failover that has begun, and for the sentinels to allow the next one. */
const AFTERMATH_MS = 10_000;

const isMaster = async (trial: Trial, server: string): Promise<boolean> =>
  formatReply(await trial.ask(server, 'ROLE')).includes('"master"');

/** Crashes the master and a sentinel, as in the scorecard's first zone, until orders are lost. */
async function crashZone(trial: Trial) {
  let [master, replica] = ['n1', 'n2'];
  for (let crash = 0; crash < MAX_CRASHES; crash++) {
    await Promise.all([master, 's1'].map((name) => trial.kill(name)));
    await trial.pass(CRASH_MS);
    await Promise.all([master, 's1'].map((name) => trial.restart(name)));
    await trial.pass(AFTERMATH_MS);
    if (!(await isMaster(trial, replica))) continue;
    [master, replica] = [replica, master];
    await untilRole(trial, replica, 'slave');
    await trial.until('the old master has its copy', async () =>
      formatReply(await trial.ask(replica, 'ROLE')).includes('"connected"'),
    );
    // Replication alone may lose the last order.
    if ((await trial.orders(master)).lost > 1) return { losesOrders: true };
  }
  return { losesOrders: false };
}

async function failOverGuarded(trial: Trial) {
  await failOver(trial);
  const reply = formatReply(await trial.ask('n2', 'SET', 'key', 'value'));
  const worksAlone = await works(trial, 5);
  await trial.restart('n1');
  await untilRole(trial, 'n1', 'slave');
  return { refuses: reply.includes('NOREPLICAS'), worksAlone, worksWithReplica: await works(trial, 20) };
}

testCases([
  [
    'a very short timeout loses orders in a crash',
    shop('down-after-milliseconds=500', true),
    crashZone,
    { losesOrders: true },
  ],
  [
    'the guard with one replica refuses writes after a failover',
    shop('down-after-milliseconds=3000 min-replicas-to-write=1 min-replicas-max-lag=2', false),
    failOverGuarded,
    { refuses: true, worksAlone: false, worksWithReplica: true },
  ],
]);
