// The scenarios about an application: a cache in front of a database, and orders.
import type { Duration } from '../../engine/record.ts';
import { at, killOnly, step } from './scenario.ts';
import type { Scenario, ScenarioWorld } from './scenario.ts';

/** Returns a site with twice the traffic that its database can answer. After an error, it asks the database at once. */
const cachedSite = (config: ScenarioWorld['config']): ScenarioWorld => ({
  config: { app: 'cache', rate: 200, 'client-retry': false, parameters: { save: '' }, ...config },
  seed: 7,
  timeline: [],
  from: at(3),
});

const watchedPair = { deployment: 'sentinel', masters: 1, replicas: 1 } as const;

const shop = (config: ScenarioWorld['config']): ScenarioWorld => ({
  config: { ...watchedPair, 'down-after-milliseconds': 3000, app: 'orders', preload: 0, ...config },
  seed: 7,
  timeline: [],
  from: at(3.5),
});

export const applicationScenarios = {
  cache: {
    topic: 'cache',
    isMain: true,
    showsProblemOnCard: true,
    view: 'shards',
    figureView: 'shards',
    guide: {
      steps: [step('kill', 'n1'), step('restart', 'n1'), step('lessTraffic')],
      next: 'cache-sentinel',
    },
    world: cachedSite({ deployment: 'standalone', masters: 1, replicas: 0 }),
  },
  'cache-sentinel': {
    topic: 'cache',
    view: 'shards',
    figureView: 'shards',
    guide: { ...killOnly('n1'), next: 'cache-cluster' },
    world: cachedSite({ ...watchedPair, 'down-after-milliseconds': 5000 }),
  },
  'cache-cluster': {
    topic: 'cache',
    view: 'shards',
    figureView: 'shards',
    guide: killOnly('n1'),
    world: cachedSite({ masters: 3, replicas: 1 }),
  },
  // The client waits as long as Lettuce does. It outwaits a person and the failover, and then sends its open orders again.
  orders: {
    topic: 'app',
    isMain: true,
    view: 'flow',
    figureView: 'flow',
    guide: { steps: [step('loseReplies', 'n1'), step('kill', 'n1')], next: 'fixed-address' },
    world: shop({ rate: 1, 'client-timeout': 60_000_000 as Duration }),
  },
  'fixed-address': {
    topic: 'app',
    view: 'shards',
    figureView: 'shards',
    guide: { steps: [step('kill', 'n1'), step('restart', 'n1'), step('followMaster')] },
    world: shop({ rate: 20, 'client-discovery': 'fixed' }),
  },
} satisfies Record<string, Scenario>;
