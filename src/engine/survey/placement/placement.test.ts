// Which keys each server names, and in which row it stands.
import { expect, test } from 'vitest';
import { create, createPlacementReader, keysOf } from '../../index.ts';
import type { Config, Instant, PlacedKey } from '../../index.ts';
import { migrationOrder } from '../../versions/index.ts';

function world(config: Partial<Config>) {
  const simulation = create({ rate: 0, 'cluster-node-timeout': 1000, ...config }, 7);
  const wait = (ms: number): void => simulation.runUntil((simulation.now + 1000 * ms) as Instant);
  const node = (name: string) =>
    simulation.survey().nodes.find((each) => each.name === name) ?? expect.fail();
  function say(id: string, line: string): void {
    simulation.act({ type: 'command', id, argv: line.split(' ') });
    wait(5);
  }
  const on = (name: string, ...followed: string[]): readonly PlacedKey[] =>
    createPlacementReader()(simulation.state, { servers: [name], followed }).servers[0]?.keys ?? [];
  const told = (name: string): string[] =>
    on(name).map(
      ({ key, state, to, from }) => `${key} ${state}${to ? ` to ${to}` : from ? ` from ${from}` : ''}`,
    );
  return { simulation, wait, node, say, on, told };
}

test('[V6] a server names all of a few keys, and of many those that were typed or are followed', () => {
  const { simulation, wait, say, on } = world({ deployment: 'replication', keys: 23, preload: 23 });
  const followed = on('n1')[0]?.key ?? '';
  say('c1', 'SET a 1');
  expect(on('n2')).toHaveLength(24);
  simulation.act({ type: 'type', id: 't1', line: 'redis-cli -p 7000 SET b 1' });
  wait(50);
  say('c1', 'GET nothing');
  expect(on('n2', followed)).toMatchObject([
    { key: 'a', slot: null, reason: 'typed' },
    { key: 'b', reason: 'typed' },
    { key: followed, reason: 'followed' },
  ]);
});

test.each([0, 300])(
  '[V6] an open slot shows both halves until the next action after its end, among %i keys',
  (preload) => {
    const { wait, node, say, told } = world({ keys: 300, preload });
    say('c1', 'MSET {foo}1 a {foo}2 b {foo}3 c');
    say('n1', `CLUSTER SETSLOT 12182 IMPORTING ${node('n3').id}`);
    say('n3', `CLUSTER SETSLOT 12182 MIGRATING ${node('n1').id}`);
    say('n3', 'MIGRATE 127.0.0.1 7000 {foo}2 0 1000');
    say('c1', 'SET {foo}4 d');
    wait(6000);
    expect(told('n3')).toEqual(['{foo}1 stored to n1', '{foo}2 gone to n1', '{foo}3 stored to n1']);
    expect(told('n1')).toEqual(['{foo}2 stored from n3', '{foo}4 stored']);
    expect(told('n4')).toEqual(['{foo}2 stored', '{foo}4 stored']);
    say('n3', 'MIGRATE 127.0.0.1 7000  0 1000 KEYS {foo}1 {foo}3');
    wait(6000);
    for (const name of ['n1', 'n3']) say(name, `CLUSTER SETSLOT 12182 NODE ${node('n1').id}`);
    expect(told('n3')).toHaveLength(3);
    wait(5000);
    expect(told('n3')).toHaveLength(3);
    say('n2', 'PING');
    expect(told('n3')).toEqual([]);
  },
);

test.each(['redis-8.8', 'valkey-9.1'] as const)(
  '[V6] the same keys are copied and then switch, on %s',
  (version) => {
    const { simulation, wait, node, on, told } = world({ version, keys: 300, preload: 300 });
    simulation.act({ type: 'command', ...migrationOrder(node('n1'), node('n2'), [[0, 2999]]) });
    while (on('n2').length === 0 && simulation.step(2_000_000 as Instant));
    const keys = on('n1').map(({ key }) => key);
    const all = (how: string): string[] => keys.map((key) => `${key} ${how}`);
    expect(keys).toHaveLength(4);
    expect([told('n1'), told('n2')]).toEqual([all('stored to n2'), all('copy from n1')]);
    wait(1000);
    expect([told('n1'), told('n2')]).toEqual([all('gone to n2'), all('stored from n1')]);
  },
);

test('[V6] each server keeps the most keys that it has had, also when it is dead', () => {
  const { simulation, wait, say } = world({ replicas: 0 });
  say('c1', 'MSET {foo}1 a {foo}2 b {foo}3 c');
  say('c1', 'SET bar 1');
  wait(300);
  say('n1', 'FLUSHALL');
  simulation.act({ type: 'kill', id: 'n3' });
  wait(300);
  const { peaks } = createPlacementReader()(simulation.state, { servers: ['n1', 'n2', 'n3'], followed: [] });
  expect(peaks).toEqual({ n1: 1, n2: 0, n3: 3 });
});

test('[V7] a promotion changes no row, and a server that joins takes the lowest free one', () => {
  const { wait, node, say } = world({ replicas: 2 });
  const rows = (...names: string[]) => names.map(node).map(({ row, rows: all }) => `${row}/${all}`);
  say('n5', 'CLUSTER FAILOVER TAKEOVER');
  expect([node('n1').role, ...rows('n1', 'n4', 'n5')]).toEqual(['replica', '0/3', '1/3', '2/3']);
  say('n4', `CLUSTER REPLICATE ${node('n2').id}`);
  wait(100);
  expect(rows('n5', 'n4')).toEqual(['2/3', '3/4']);
  say('n9', `CLUSTER REPLICATE ${node('n5').id}`);
  expect(rows('n9')).toEqual(['1/3']);
});

test.each([
  ['MSET a 1 b 2 a 3', 'a b'],
  ['EVAL script 2 a b c', 'a b'],
  ['OBJECT ENCODING a', 'a'],
  ['SET', ''],
  ['DEL {a}1 {a}2 {a}3 {a}4 {a}5 {a}6 {a}7 {a}8 {a}9 b', '{a}1 {a}2 {a}3 {a}4 {a}5 {a}6 {a}7 b'],
])('the keys of %s', (line, keys) => expect(keysOf(line.split(' ')).join(' ')).toBe(keys));
