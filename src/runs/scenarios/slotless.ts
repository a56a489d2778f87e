// The scenarios without a cluster: one server, replication and Sentinel.
import type { Duration, TimedAction } from '../../engine/record.ts';
import { at, commandAt, killAndRestart, killOnly, noSteps, step } from './scenario.ts';
import type { Guide, Scenario, ScenarioWorld } from './scenario.ts';

/** Returns a world with one master and 100 requests a second. By default, it opens after one second. */
const oneMaster = (
  config: ScenarioWorld['config'],
  timeline: readonly TimedAction[] = [],
  from = at(1),
): ScenarioWorld => ({ config: { masters: 1, rate: 100, ...config }, seed: 7, timeline, from });

const standalone = { deployment: 'standalone', replicas: 0, reads: 0.5 } as const;
const replication = { deployment: 'replication', replicas: 2 } as const;
const sentinel = { deployment: 'sentinel', replicas: 2, 'down-after-milliseconds': 5000 } as const;
/** A workload that writes the keys a, b, c and so on, one each second. */
const lettersAsKeys = { rate: 1, reads: 0, keys: 26, distribution: 'alphabet', preload: 0 } as const;
/** The same with a2, b2 and so on after z, so that no write replaces an earlier one while a person watches. */
const newLetters = { ...lettersAsKeys, keys: 1000 } as const;
/** Sentinels with a client that outwaits their failover. A failed write would leave a gap that looks like a loss. */
const watchedLetters = { ...sentinel, ...newLetters, 'client-timeout': 10_000_000 as Duration } as const;
/** For an outage of any length: a write fails before the next is due, which then takes its letter. */
const gaplessLetters = {
  ...newLetters,
  distribution: 'gapless',
  'client-timeout': 400_000 as Duration,
} as const;
const minReplicas = { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '3' };

/** Puts the master with the clients on one side, and the sentinels and replicas on the other. */
const cutOffMaster: TimedAction = {
  at: at(4),
  action: { type: 'cut', from: ['n1', 'w1'], to: ['n2', 'n3', 's1', 's2', 's3'], oneWay: false },
};

/** Returns the actions that cut the link between n1 and n2 for a span of seconds. */
const linkOutage = (from: number, until: number): readonly TimedAction[] => [
  { at: at(from), action: { type: 'cut', from: ['n1'], to: ['n2'], oneWay: false } },
  { at: at(until), action: { type: 'heal' } },
];

const manualFailover: Guide = {
  steps: [step('kill', 'n1'), step('promote', 'n2'), step('repoint', 'n2')],
};

export const slotlessScenarios = {
  alone: {
    topic: 'persistence',
    view: 'flow',
    guide: killAndRestart('n1'),
    world: oneMaster({ ...standalone, parameters: { save: '', appendonly: 'no' } }),
  },
  // When it opens, the server has saved once.
  'alone-rdb': {
    topic: 'persistence',
    view: 'flow',
    guide: killAndRestart('n1'),
    world: oneMaster({ ...standalone, parameters: { save: '5 1', appendonly: 'no' } }, [], at(7)),
  },
  'alone-aof': {
    topic: 'persistence',
    view: 'flow',
    guide: killAndRestart('n1'),
    world: oneMaster({ ...standalone, parameters: { save: '', appendonly: 'yes' } }),
  },
  replicas: {
    topic: 'replication',
    view: 'flow',
    guide: manualFailover,
    world: oneMaster({ ...replication, reads: 0.5 }),
  },
  // n3 gets its data two seconds late.
  'stale-reads': {
    topic: 'replication',
    view: 'flow',
    guide: manualFailover,
    world: oneMaster(
      { ...replication, reads: 0.5, 'read-from': 'any' },
      [{ at: at(1), action: { type: 'link', from: 'n1', to: 'n3', latency: 2_000_000 as Duration } }],
      at(5),
    ),
  },
  chain: {
    topic: 'replication',
    view: 'flow',
    guide: { steps: [step('kill', 'n2'), step('follow', 'n3')] },
    world: oneMaster(
      { ...replication, replicas: 4 },
      [
        commandAt(0.5, 'n3', 'REPLICAOF', '127.0.0.1', '7001'),
        commandAt(0.5, 'n4', 'REPLICAOF', '127.0.0.1', '7002'),
      ],
      at(3),
    ),
  },
  'min-replicas': {
    topic: 'loss',
    view: 'flow',
    guide: killAndRestart('n2'),
    world: oneMaster({ ...replication, replicas: 1, reads: 0.5, parameters: minReplicas }),
  },
  // The smallest backlog is freed in blocks, and holds three to seven of these writes.
  'catching-up': {
    topic: 'replication',
    view: 'flow',
    guide: noSteps,
    world: oneMaster(
      {
        ...replication,
        ...lettersAsKeys,
        replicas: 1,
        'value-size': 5000,
        'repl-ping-replica-period': 1,
        parameters: { 'repl-backlog-size': '16384', 'repl-timeout': '2', 'repl-diskless-sync-delay': '0' },
      },
      [...linkOutage(2.7, 5.7), ...linkOutage(9.7, 17.7)],
    ),
  },
  sentinel: {
    topic: 'sentinel',
    view: 'flow',
    guide: killOnly('n1'),
    world: oneMaster({ ...sentinel, sentinels: 3, quorum: 2 }),
  },
  // Each side has a client, and there are so few writes that each has a tile of its own.
  'two-masters': {
    topic: 'partition',
    isMain: true,
    view: 'flow',
    figureView: 'flow',
    guide: noSteps,
    world: oneMaster(
      { ...sentinel, ...lettersAsKeys, replicas: 1, 'down-after-milliseconds': 2000 },
      [
        { at: at(3.5), action: { type: 'cut', from: ['n1', 'w1'], to: ['*'], oneWay: false } },
        commandAt(7.6, 'c1', 'SET', 'x', '1'),
        commandAt(9.2, 'c1', 'SET', 'y', '2'),
      ],
      at(2),
    ),
  },
  'split-brain': {
    topic: 'partition',
    view: 'flow',
    guide: { steps: [step('healAll')] },
    world: oneMaster({ ...sentinel, reads: 0.5 }, [cutOffMaster], at(3)),
  },
  'split-brain-limited': {
    topic: 'partition',
    view: 'flow',
    guide: { steps: [step('healAll')] },
    world: oneMaster({ ...sentinel, reads: 0.5, parameters: minReplicas }, [cutOffMaster], at(3)),
  },
  // One of two sentinels is no majority, whatever the quorum.
  'too-few-sentinels': {
    topic: 'sentinel',
    view: 'flow',
    guide: { steps: [step('kill', 'n1'), step('restart', 's2')] },
    world: oneMaster(
      { ...sentinel, sentinels: 2, quorum: 1 },
      [{ at: at(2), action: { type: 'kill', id: 's2' } }],
      at(3),
    ),
  },
  'sentinel-zones': {
    topic: 'sentinel',
    view: 'flow',
    guide: killAndRestart('z1'),
    world: oneMaster({ ...sentinel, sentinels: 3, quorum: 2, zones: 3 }),
  },
  // What n1 has sent still arrives after its death. The link is slower than any failover, so some of it is too late.
  'lost-writes': {
    topic: 'loss',
    isMain: true,
    view: 'flow',
    figureView: 'flow',
    guide: killOnly('n1'),
    world: oneMaster(
      { ...watchedLetters, replicas: 1, 'down-after-milliseconds': 1000 },
      [{ at: at(0.5), action: { type: 'link', from: 'n1', to: 'n2', latency: 3_000_000 as Duration } }],
      at(5.7),
    ),
  },
  // With this seed, a write closely follows each save of the first minute, so the file is seldom complete.
  snapshot: {
    topic: 'persistence',
    isMain: true,
    view: 'flow',
    figureView: 'flow',
    guide: killAndRestart('n1'),
    world: {
      ...oneMaster(
        { ...standalone, ...gaplessLetters, parameters: { save: '5 1', appendonly: 'no' } },
        [],
        at(7.7),
      ),
      seed: 727,
    },
  },
  'promote-replica': {
    topic: 'replication',
    isMain: true,
    view: 'flow',
    figureView: 'flow',
    guide: { steps: [step('kill', 'n1'), step('promote', 'n2'), step('repoint', 'n2')] },
    world: oneMaster({ ...replication, ...gaplessLetters, replicas: 1 }, [], at(3.5)),
  },
  'sentinel-failover': {
    topic: 'sentinel',
    isMain: true,
    view: 'flow',
    figureView: 'flow',
    guide: killOnly('n1'),
    world: oneMaster({ ...watchedLetters, 'down-after-milliseconds': 3000 }, [], at(3.5)),
  },
} satisfies Record<string, Scenario>;
