// The scenarios about load and memory.
import type { Action, Duration } from '../../engine/record.ts';
import { at, killAndRestart, step } from './scenario.ts';
import type { Scenario, ScenarioWorld } from './scenario.ts';

type Workload = Extract<Action, { readonly type: 'workload' }>;

const standalone = { deployment: 'standalone', masters: 1, replicas: 0 } as const;

/**
 * The config of slow servers: each answers 100 requests a second, so that a viewer can follow them. A new
 * replica is synced without delay.
 */
const slowServers = {
  version: 'redis-8.8',
  'command-time': 10_000 as Duration,
  connections: 4,
  parameters: { 'repl-diskless-sync-delay': '0' },
} as const;

/** Returns a world that is healthy at first, until its workload changes after six seconds. */
const risingLoad = (config: ScenarioWorld['config'], change: Omit<Workload, 'type'>): ScenarioWorld => ({
  config: { ...slowServers, ...config },
  seed: 7,
  timeline: [{ at: at(6), action: { type: 'workload', ...change } }],
  from: at(2),
});

export const loadScenarios = {
  'too-busy': {
    topic: 'load',
    isMain: true,
    view: 'shards',
    figureView: 'shards',
    guide: { steps: [step('faster', 'n1')], next: 'too-big' },
    world: risingLoad({ ...standalone, rate: 60, reads: 0.8 }, { rate: 140 }),
  },
  // The 360 keys need about twice the memory that the server has.
  'too-big': {
    topic: 'load',
    view: 'shards',
    figureView: 'shards',
    guide: { steps: [step('larger', 'n1')] },
    world: risingLoad(
      {
        ...standalone,
        rate: 60,
        reads: 0.2,
        keys: 90,
        preload: 90,
        'value-size': 32_000,
        parameters: { ...slowServers.parameters, maxmemory: '7mb', 'maxmemory-policy': 'allkeys-lru' },
      },
      { keys: 360 },
    ),
  },
  'scale-out': {
    topic: 'growth',
    isMain: true,
    view: 'shards',
    figureView: 'shards',
    guide: { steps: [step('scaleOut', 'n1')] },
    world: risingLoad({ masters: 3, replicas: 0, rate: 180, reads: 0.5 }, { rate: 330 }),
  },
  // The hot key alone is too much for one server.
  'hot-key': {
    topic: 'load',
    view: 'shards',
    figureView: 'shards',
    guide: { steps: [step('readReplicas', 'n2')] },
    world: risingLoad({ masters: 3, replicas: 1, rate: 210, reads: 0.9 }, { distribution: 'hot' }),
  },
  // The append-only file lets a person's keys outlive each kill.
  grow: {
    topic: 'growth',
    view: 'shards',
    figureView: 'shards',
    prefersKeyField: true,
    guide: { ...killAndRestart('n1'), goal: 'cluster', suggestsGrowth: true, ignoresFollowedKey: true },
    world: {
      config: {
        ...slowServers,
        ...standalone,
        rate: 30,
        reads: 0.5,
        parameters: { ...slowServers.parameters, appendonly: 'yes' },
      },
      seed: 7,
      timeline: [],
      from: at(2),
    },
  },
} satisfies Record<string, Scenario>;
