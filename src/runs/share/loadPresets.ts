// The scenarios about load and memory. Boundary: figures only, as in presets.ts.
import type { Action, Duration } from '../../engine/record';
import { at } from './preset';
import type { Preset, PresetName } from './preset';

type Workload = Extract<Action, { readonly type: 'workload' }>;

const alone = { deployment: 'standalone', masters: 1, replicas: 0 } as const;

/** Each server answers 100 requests a second, so that an eye can follow them. A new replica is copied at once. */
const slowed = {
  version: 'redis-8.8',
  'command-time': 10_000 as Duration,
  connections: 4,
  parameters: { 'repl-diskless-sync-delay': '0' },
} as const;

/** All is well at first. Then the workload changes. */
const rush = (name: PresetName, config: Preset['config'], change: Omit<Workload, 'type'>): Preset => ({
  name,
  config: { ...slowed, ...config },
  seed: 7,
  timeline: [{ at: at(6), action: { type: 'workload', ...change } }],
  from: at(2),
});

export const loadPresets: readonly Preset[] = [
  rush('too-busy', { ...alone, rate: 60, reads: 0.8 }, { rate: 140 }),
  rush(
    'too-big', // its 360 keys need about twice the memory that it has
    {
      ...alone,
      rate: 60,
      reads: 0.2,
      keys: 90,
      preload: 90,
      'value-size': 32_000,
      parameters: { ...slowed.parameters, maxmemory: '7mb', 'maxmemory-policy': 'allkeys-lru' },
    },
    { keys: 360 },
  ),
  rush('scale-out', { masters: 3, replicas: 0, rate: 180, reads: 0.5 }, { rate: 330 }),
  // The hot key alone is too much for one server.
  rush('hot-key', { masters: 3, replicas: 1, rate: 210, reads: 0.9 }, { distribution: 'hot' }),
  {
    name: 'grow', // with an append-only file, a person's keys outlive each kill
    config: {
      ...slowed,
      ...alone,
      rate: 30,
      reads: 0.5,
      parameters: { ...slowed.parameters, appendonly: 'yes' },
    },
    seed: 7,
    timeline: [],
    from: at(2),
  },
];
