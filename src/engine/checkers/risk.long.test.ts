// Writes at risk are counted while something is wrong and may still turn out either way. Then they are lost or safe.
import { describe, expect, test } from 'vitest';
import { create } from '../index.ts';
import type { Action } from '../record.ts';
import type { Simulation } from '../simulation.ts';

interface RiskCounts {
  readonly atRisk: number;
  readonly lost: number;
}

const until = (simulation: Simulation, seconds: number): RiskCounts => {
  simulation.runUntil((seconds * 1_000_000) as never);
  const { writesAtRisk, writesLost } = simulation.survey().totals;
  return { atRisk: writesAtRisk, lost: writesLost };
};
const act = (simulation: Simulation, ...actions: readonly Action[]): void => {
  for (const action of actions) expect(simulation.act(action)).toBe(null);
};
const nothing: RiskCounts = { atRisk: 0, lost: 0 };

describe('[W11] in a cluster', () => {
  const config = { 'cluster-node-timeout': 2000, rate: 50, reads: 0 };
  const others = ['n2', 'n3', 'n4', 'n5', 'n6'];

  test('writes that a master acknowledges alone are at risk from the cut on, and lost when it has copied its successor', () => {
    const simulation = create(config, 7);
    expect(until(simulation, 2)).toEqual(nothing);
    act(simulation, { type: 'cut', from: ['n1'], to: others, oneWay: false });
    const early = until(simulation, 2.5);
    expect(early).toMatchObject({ lost: 0 });
    expect(early.atRisk).toBeGreaterThan(0);
    const { atRisk } = until(simulation, 8);
    expect(atRisk).toBeGreaterThan(early.atRisk);
    act(simulation, { type: 'heal' });
    expect(until(simulation, 10)).toEqual({ atRisk, lost: 0 });
    expect(until(simulation, 20)).toEqual({ atRisk: 0, lost: atRisk });
  });

  test('a write in flight from a dead master is at risk only until it arrives', () => {
    const simulation = create({ 'cluster-node-timeout': 2000 }, 7);
    act(simulation, { type: 'link', from: 'n1', to: 'n4', latency: 1_000_000 as never });
    for (const [i, key] of ['{b}first', '{b}second'].entries()) {
      until(simulation, 1.2 + 0.5 * i);
      act(simulation, { type: 'command', id: 'c1', argv: ['SET', key, 'x'] });
    }
    until(simulation, 1.8);
    act(simulation, { type: 'kill', id: 'n1' });
    expect([2.1, 2.3, 2.8].map((seconds) => until(simulation, seconds).atRisk)).toEqual([2, 1, 0]);
  });

  test('a cut that heals in time saves them', () => {
    const simulation = create(config, 7);
    until(simulation, 2);
    act(simulation, { type: 'cut', from: ['n1'], to: others, oneWay: false });
    expect(until(simulation, 3).atRisk).toBeGreaterThan(0);
    act(simulation, { type: 'heal' });
    expect(until(simulation, 8)).toEqual(nothing);
  });

  test('a master without a replica is not replaced, so its writes are not at risk', () => {
    const simulation = create({ ...config, replicas: 0 }, 7);
    until(simulation, 2);
    act(simulation, { type: 'cut', from: ['n1'], to: ['n2', 'n3'], oneWay: false });
    expect(until(simulation, 6)).toEqual(nothing);
  });

  test('an emptied master puts everything at risk that its replica still has; deleted keys are not', () => {
    const simulation = create({ ...config, rate: 0, 'cluster-node-timeout': 15_000 }, 7);
    for (const argv of [
      ['SET', 'user:7', 'Ada'],
      ['SET', '{user:7}', 'x'],
      ['DEL', '{user:7}'],
    ])
      // prettier-ignore
      act(simulation, { type: 'command', id: 'c1', argv });
    until(simulation, 2);
    act(simulation, { type: 'kill', id: 'n1' }, { type: 'restart', id: 'n1', disk: false });
    expect(until(simulation, 3)).toEqual({ atRisk: 1, lost: 0 });
    expect(until(simulation, 10)).toEqual({ atRisk: 0, lost: 1 });
  });
});

describe('[W11] without slots', () => {
  test('in a split brain, writes to the old master are at risk, because the sentinels will make it a replica', () => {
    const simulation = create(
      { deployment: 'sentinel', rate: 50, reads: 0, 'down-after-milliseconds': 1000 },
      7,
    );
    expect(until(simulation, 2)).toEqual(nothing);
    const rest = simulation.processes.filter((name) => name !== 'n1' && name !== 'w1');
    act(simulation, { type: 'cut', from: ['n1', 'w1'], to: rest, oneWay: false });
    const before = until(simulation, 3).atRisk;
    expect(before).toBeGreaterThan(0);
    const { atRisk, lost } = until(simulation, 15);
    expect(lost).toBe(0);
    expect(atRisk).toBeGreaterThan(before + 400);
    act(simulation, { type: 'workload', rate: 0 }, { type: 'heal' });
    expect(until(simulation, 60)).toMatchObject({ atRisk: 0 });
    expect(simulation.ledger().lost).toBeGreaterThanOrEqual(atRisk);
  });

  test('a dead master that is not replaced may come back with the data on its disk', () => {
    const simulation = create({ deployment: 'replication', parameters: { appendonly: 'yes' } }, 7);
    until(simulation, 1);
    act(simulation, { type: 'cut', from: ['n1'], to: ['n2'], oneWay: true });
    act(simulation, { type: 'command', id: 'c1', argv: ['SET', 'a', '1'] });
    until(simulation, 1.1);
    act(simulation, { type: 'kill', id: 'n1' });
    expect(until(simulation, 3)).toEqual(nothing);
    act(simulation, { type: 'command', id: 'n2', argv: ['REPLICAOF', 'NO', 'ONE'] });
    expect(until(simulation, 4)).toEqual({ atRisk: 1, lost: 0 });
  });
});

describe('[W11] the writes at risk are those that are lost in the end', () => {
  const say = (id: string, line: string): Action => ({ type: 'command', id, argv: line.split(' ') });
  const cut = (from: string, ...to: string[]): Action => ({ type: 'cut', from: [from], to, oneWay: false });
  const kill: Action = { type: 'kill', id: 'n1' };
  const promote = say('n2', 'REPLICAOF NO ONE');
  const follow = ['n1', 'n3'].map((id) => say(id, 'REPLICAOF 127.0.0.1 7001'));
  const watched = { deployment: 'sentinel', 'down-after-milliseconds': 2000 } as const;
  const plain = { deployment: 'replication' } as const;

  // Numbers are instants, in seconds.
  test.each<[string, object, (Action | number)[], Action[]]>([
    ['a forced failover', watched, [say('s1', 'SENTINEL FAILOVER mymaster'), 1.8], []],
    [
      'the preferred replica lacks them',
      watched,
      [say('n3', 'CONFIG SET replica-priority 0'), cut('n1', 'n2'), 12, kill, 13],
      [{ type: 'heal' }],
    ],
    ['a promotion that sentinels undo', watched, [promote, 2, say('n2', 'SET a 1'), 3], []],
    [
      'a promotion beside a running master, and clients move',
      plain,
      [promote, 2, { type: 'repoint', id: 'n2' }],
      follow,
    ],
    [
      'a promotion of the replica that is behind',
      plain,
      [cut('n1', 'n2'), 2, kill, promote, 3],
      follow.slice(1),
    ],
    [
      'clients write to an old master that came back empty',
      plain,
      [kill, promote, 2, { type: 'restart', id: 'n1', disk: false }, 4],
      [say('n2', 'REPLICAOF 127.0.0.1 7000')],
    ],
  ])('%s', (_name, config, steps, repairs) => {
    const simulation = create({ ...config, replicas: 2, rate: 20, reads: 0, keys: 100_000 }, 7);
    for (const step of [1, ...steps])
      if (typeof step === 'number') until(simulation, step);
      else act(simulation, step);
    act(simulation, { type: 'workload', rate: 0 });
    const { atRisk, lost } = until(simulation, simulation.now / 1_000_000 + 0.0625);
    expect(atRisk).toBeGreaterThan(0);
    act(simulation, ...repairs);
    expect(until(simulation, 45)).toEqual({ atRisk: 0, lost: lost + atRisk });
  });
});

test('[W11] nothing is at risk at any instant of a reshard or a manual failover', () => {
  const simulation = create({ rate: 400, reads: 0, keys: 20_000 }, 7);
  const reshard = 'reshard n1 --cluster-from n1 --cluster-to n2 --cluster-slots 200 --cluster-yes';
  const actions: readonly Action[] = [
    { type: 'operate', argv: reshard.split(' '), answers: ['yes'] },
    { type: 'command', id: 'n5', argv: ['CLUSTER', 'FAILOVER'] },
  ];
  until(simulation, 2);
  for (const action of actions) {
    act(simulation, action);
    const end = simulation.now + 1_500_000;
    for (let i = 0; simulation.step(end as never); i++)
      if (i % 7 === 0) expect(simulation.survey().totals.writesAtRisk, `at ${simulation.now}`).toBe(0);
  }
});

test('[W11] a master that hands over its first slot is not replaced, even while some other node is frozen', () => {
  const simulation = create({ rate: 100, reads: 0 }, 7);
  const reshard = 'reshard n1 --cluster-from n1 --cluster-to n2 --cluster-slots 5 --cluster-yes';
  until(simulation, 1);
  act(simulation, { type: 'operate', argv: reshard.split(' '), answers: ['yes'] });
  simulation.runUntil(1_020_000 as never);
  act(simulation, { type: 'freeze', id: 'n6' });
  while (simulation.step(1_200_000 as never))
    expect(simulation.survey().totals.writesAtRisk, `at ${simulation.now}`).toBe(0);
  expect(simulation.survey().nodes[0]?.slots).toEqual([[5, 5460]]);
});

test.each([
  ['cluster', 'yes', 'SHUTDOWN'],
  ['cluster', 'no', 'SHUTDOWN SAVE'],
  ['standalone', 'no', 'SHUTDOWN SAVE'],
  ['replication', 'no', 'SHUTDOWN SAVE'],
  ['sentinel', 'yes', 'SHUTDOWN'],
] as const)(
  '[W11] what masters will load is not at risk when all stop: %s, appendonly %s, %s',
  (deployment, appendonly, line) => {
    const simulation = create({ deployment, parameters: { appendonly }, rate: 20, reads: 0 }, 7);
    until(simulation, 1);
    act(simulation, { type: 'workload', rate: 0 });
    until(simulation, 2);
    const { nodes, totals } = simulation.survey();
    expect(totals.writesAcknowledged).toBeGreaterThan(0);
    for (const { name: id } of nodes) act(simulation, { type: 'command', id, argv: line.split(' ') });
    expect(until(simulation, 4)).toEqual(nothing);
    for (const [index, { name: id }] of nodes.entries()) {
      act(simulation, { type: 'restart', id });
      expect(until(simulation, 4.25 + index / 4)).toEqual(nothing);
    }
    expect(until(simulation, 15)).toEqual(nothing);
  },
);

test('[W11] overwritten writes are at risk too, if a copy that a replica cannot read is all that has them', () => {
  const simulation = create(
    { rate: 100, reads: 0, keys: 100, parameters: { 'repl-diskless-sync-delay': '0' } },
    7,
  );
  until(simulation, 0.5);
  act(simulation, { type: 'kill', id: 'n4' }, { type: 'restart', id: 'n4', version: 'valkey-9.1' });
  until(simulation, 3.25);
  act(simulation, { type: 'command', id: 'n4', argv: ['CLUSTER', 'FAILOVER'] });
  until(simulation, 4.25);
  act(simulation, { type: 'kill', id: 'n1' }, { type: 'restart', id: 'n1' });
  until(simulation, 10);
  act(simulation, { type: 'kill', id: 'n4' });
  const before = until(simulation, 22);
  act(simulation, { type: 'restart', id: 'n4' });
  const after = until(simulation, 23);
  expect(after.lost).toBeGreaterThan(before.lost + 100);
  expect(before.atRisk + before.lost).toBe(after.atRisk + after.lost);
});

test('[W11] a replaced master that still takes writes is not chosen when its successor dies', () => {
  const config = {
    replicas: 3,
    'down-after-milliseconds': 1500,
    'failover-timeout': 180_000,
    rate: 20,
    keys: 100,
  };
  const simulation = create({ deployment: 'sentinel', ...config }, 270_417_166);
  simulation.runUntil(2_640_328 as never);
  act(simulation, { type: 'command', id: 's1', argv: ['SENTINEL', 'FAILOVER', 'mymaster'] });
  until(simulation, 3.5);
  act(simulation, { type: 'kill', id: 'n3' });
  until(simulation, 4.625);
  act(simulation, { type: 'kill', id: 'n2' });
  until(simulation, 5.75);
  act(simulation, { type: 'workload', rate: 0 });
  const before = until(simulation, 6);
  const { lost } = until(simulation, 20);
  expect(lost).toBeGreaterThan(0);
  expect(before.lost).toBe(0);
  expect(before.atRisk).toBeGreaterThanOrEqual(lost);
});
