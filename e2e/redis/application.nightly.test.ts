// [Y2] [Y3] [Y7] [C100] [C101] The application's jobs end alike in the simulation, and with ioredis on real servers.
// Boundary: needs redis-server 7.0. It compares outcomes, not times or counts, since the machine may be busy.
import { failOver, testCases, untilRole, works } from './jobs/cases.ts';
import type { Case } from './jobs/cases.ts';
import { ORDERS_KEY } from './jobs/programs.ts';
import { CACHE } from './jobs/trial.ts';
import type { Setup, Trial } from './jobs/trial.ts';

const world = 'sentinel replicas=1 down-after-milliseconds=3000 failover-timeout=5000 save=no';
const site: Setup = { world, app: 'cache', rate: 5 * CACHE.databaseRate, retries: false, discovery: 'auto' };
const shop: Setup = { world, app: 'orders', rate: 5, retries: true, discovery: 'auto' };

async function restartEmpty(trial: Trial) {
  const lowRate = CACHE.databaseRate / 4;
  await trial.kill('n1');
  const { failed } = trial.requests();
  await trial.until('pages fail', async () => trial.requests().failed > failed + site.rate);
  await trial.restart('n1');
  const worksAbove = await works(trial, site.rate);
  trial.setRate(lowRate);
  const worksBelow = await works(trial, lowRate);
  // Pages also load while the client has no Redis at all.
  const keys = await trial.ask('n1', 'DBSIZE');
  return { worksAbove, worksBelow, refills: keys.type === 'integer' && keys.value > 0 };
}

async function failOverCache(trial: Trial) {
  const { failed } = trial.requests();
  await failOver(trial);
  return { pagesFailed: trial.requests().failed > failed, works: await works(trial, site.rate) };
}

async function bringOldMasterBack(trial: Trial) {
  await failOver(trial);
  await trial.restart('n1');
  await untilRole(trial, 'n1', 'slave');
  return { works: await works(trial, shop.rate) };
}

async function killMaster(trial: Trial) {
  await failOver(trial);
  const isWorking = await works(trial, shop.rate);
  const { doubled, placedAnyway } = await trial.orders('n2');
  return { works: isWorking, doubles: doubled > 0, placesFailedOrders: placedAnyway > 0 };
}

async function loseRepliesAndKill(trial: Trial) {
  trial.loseReplies();
  await trial.until('the replica has unconfirmed orders', async () => {
    const length = await trial.ask('n2', 'LLEN', ORDERS_KEY);
    return length.type === 'integer' && length.value >= trial.requests().succeeded + 3;
  });
  return killMaster(trial);
}

const cases: readonly Case[] = [
  [
    'a cache that comes back empty stays down above the rate of the database, and recovers below it',
    { ...site, world: 'standalone save=no', discovery: 'fixed' },
    restartEmpty,
    { worksAbove: false, worksBelow: true, refills: true },
  ],
  ['a cache recovers after a quick failover', site, failOverCache, { pagesFailed: true, works: true }],
  ['a client that asks the sentinels recovers', shop, bringOldMasterBack, { works: true }],
  ['a fixed address does not recover', { ...shop, discovery: 'fixed' }, bringOldMasterBack, { works: false }],
  [
    'a kill between two orders doubles none',
    shop,
    killMaster,
    { works: true, doubles: false, placesFailedOrders: false },
  ],
  [
    'an order whose reply is lost is placed twice by a client that resends',
    shop,
    loseRepliesAndKill,
    { works: true, doubles: true, placesFailedOrders: false },
  ],
  [
    'without resending, that order fails, and is placed anyway',
    { ...shop, retries: false },
    loseRepliesAndKill,
    { works: true, doubles: false, placesFailedOrders: true },
  ],
];

testCases(cases);
