// What leaves the page of somebody's own cluster unless they want otherwise: no name, no address, and the same story.
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { create, isConfigError, parseConfig } from '../../engine/index.ts';
import type { Instant, TimedAction } from '../../engine/record.ts';
import { nameless as withoutNames } from './nameless.ts';
import type { OwnIds } from './namelessWords.ts';
import { withoutPasswords } from './passwords/run.ts';
import { hasNames } from './privateNames.ts';
import { presets } from '../scenarios/presets.ts';
import type { SharedRun } from '../share/run.ts';

const nameless = (run: SharedRun, ownIds?: OwnIds): SharedRun => withoutNames(withoutPasswords(run), ownIds);

const config = parseConfig({
  'cluster-node-timeout': 1000,
  parameters: { requirepass: '123456', 'cluster-announce-hostname': 'shop.example', hz: '20', save: '' },
  servers: [
    { name: 'cache-0', ip: '10.155.161.1', port: 6379, zone: 'seoul', slots: [[0, 8191]] },
    { name: 'cache-1', ip: '10.155.161.11', port: 6379, zone: 'busan', slots: [[8192, 16_383]] },
    { name: 'cache-10', ip: '10.155.161.12', port: 7002, zone: 'busan', host: 'rack7', slots: [] },
    { name: 'cache-2', ip: 'fd42::61', port: 6379, zone: 'seoul', master: 'cache-1' },
  ],
});
if (isConfigError(config)) throw new Error(config.value);

const at = (ms: number, action: TimedAction['action']): TimedAction => ({
  at: (ms * 1000) as Instant,
  action,
});
const run: SharedRun = {
  rules: 3,
  config,
  seed: 5,
  timeline: [
    at(10, { type: 'command', id: 'cache-1', argv: ['SET', 'cache-1', 'at 10.155.161.11:6379'] }),
    at(20, { type: 'type', id: 't1', line: 'redis-cli -h 10.155.161.1 -p 6379' }),
    at(30, { type: 'kill', id: 'zone-busan' }),
  ],
  at: 5_000_000,
  hash: '0123456789abcdef',
  view: { playing: true, speed: 1, director: true, selection: 'cache-2', panels: [] },
};

test('names, addresses and zones are replaced, also in commands and in what was typed', () => {
  const text = JSON.stringify(nameless(run));
  expect(text).not.toMatch(/cache(?!-ttl)|155|fd42|seoul|busan/);
  expect(nameless(run).timeline.map(({ action }) => action)).toEqual([
    { type: 'command', id: 'n2', argv: ['SET', 'n2', 'at 10.0.0.2:6379'] },
    { type: 'type', id: 't1', line: 'redis-cli -h 10.0.0.1 -p 6379' },
    { type: 'kill', id: 'zone-a' },
  ]);
  expect(nameless(run).view.selection).toBe('n4');
});

test('numbered zones keep the names that they have on the stage', () => {
  const servers = config.servers.map((server) => ({
    ...server,
    zone: server.zone === 'seoul' ? 'z1' : 'z2',
  }));
  const timeline = [at(30, { type: 'kill', id: 'z2' })];
  const hidden = nameless({ ...run, config: { ...config, servers }, timeline });
  expect(hidden.config.servers.map(({ zone }) => zone)).toEqual(['z1', 'z2', 'z2', 'z1']);
  expect(hidden.timeline).toEqual(timeline);
});

test('every branch loses its names, its secrets and what real servers said', () => {
  const bus = at(5, { type: 'bus' } as TimedAction['action']);
  const own = [at(40, { type: 'command', id: 'cache-2', argv: ['AUTH', 'swordfish'] })];
  const all = [
    { id: 1, parent: null, name: '', shared: 0, forkedAt: 0, own: [bus, ...run.timeline] },
    { id: 2, parent: 1, name: 'seoul is down', shared: 2, forkedAt: 0, own },
  ];
  const marks = [{ name: 'busan', at: 0, headline: null }];
  const { branches, timeline } = nameless({ ...run, branches: { current: 1, given: 1, all, marks } });
  expect(JSON.stringify(branches)).not.toMatch(/cache|155|seoul|busan|swordfish/);
  expect(branches).toMatchObject({
    given: 0,
    all: [{ own: timeline }, { shared: 1, own: [{ action: { id: 'n4' } }] }],
  });
});

test('the same servers fall', () => {
  const killed = ({ config: world, seed, timeline }: SharedRun): readonly number[] => {
    const simulation = create(world, seed);
    for (const { at: instant, action } of timeline) {
      simulation.runUntil(instant);
      simulation.act(action);
    }
    return simulation.survey().nodes.flatMap(({ process, index }) => (process === 'dead' ? [index] : []));
  };
  expect(killed(nameless(run))).toEqual(killed(run));
  expect(killed(run)).toEqual([1, 2]);
});

test('each server keeps its version', () => {
  const servers = config.servers.map((server, i) =>
    i === 1 ? { ...server, version: 'valkey-9.1' as const } : server,
  );
  const hidden = nameless({ ...run, config: { ...config, servers } });
  const { nodes } = create(hidden.config, hidden.seed).survey();
  expect(nodes.map(({ version }) => version)).toEqual(['redis-7.0', 'valkey-9.1', 'redis-7.0', 'redis-7.0']);
});

test('settings with free text go, and a password gets a stand-in, even if it is a number', () => {
  expect(nameless(run).config.parameters).toEqual({ requirepass: 'hidden1', hz: '20', save: '' });
});

const OWN = 'a'.repeat(40);
const REAL = 'b'.repeat(40);
const STAND_IN = '1'.padStart(40, '0');

test.each([
  ['redis-cli -h 10.155.161.12 -p 7002 -a swordfish', 'redis-cli -h 10.0.0.3 -p 6380 -a hidden2'],
  ['redis-cli -u redis://bob:pw@10.155.161.12:7002', 'redis-cli -u redis://private2:hidden2@10.0.0.3:6380'],
  ['redis-cli -h db.internal', 'redis-cli -h private2'],
  ['redis-cli --cluster check cache-10', 'redis-cli --cluster check n3'],
  ['redis-cli --cluster check [fd42::61]:6379', 'redis-cli --cluster check 10.0.0.4:6379'],
  ['redis-cli --cluster check fd42::61:6379', 'redis-cli --cluster check 10.0.0.4:6379'],
  ['CLUSTER MEET 10.155.161.12 7002 17002', 'CLUSTER MEET 10.0.0.3 6380 16380'],
  ['CLUSTER MEET 172.16.0.9 6379', 'CLUSTER MEET 10.0.0.5 6379'],
  ['CLUSTER REPLICATE <cache-1>', 'CLUSTER REPLICATE <n2>'],
  [`CLUSTER FORGET ${OWN}`, `CLUSTER FORGET ${OWN}`],
  [`CLUSTER FORGET ${REAL}`, `CLUSTER FORGET ${STAND_IN}`],
  [REAL, STAND_IN],
  [`redis-cli cluster nodes | grep ${REAL}`, `redis-cli cluster nodes | grep ${STAND_IN}`],
  [
    `redis-cli get k; redis-cli cluster forget ${REAL}`,
    `redis-cli get k; redis-cli cluster forget ${STAND_IN}`,
  ],
  [`redis-cli --cluster del-node cache-10 ${REAL}`, `redis-cli --cluster del-node n3 ${STAND_IN}`],
  [`SET cluster ${REAL}`, `SET cluster ${REAL}`],
  [`redis-cli -c -p 6379 GET session:${REAL}`, `redis-cli -c -p 6379 GET session:${REAL}`],
  [`echo "EVALSHA ${REAL} 0" | redis-cli`, `echo "EVALSHA ${REAL} 0" | redis-cli`],
  [`SCRIPT EXISTS ${REAL}`, `SCRIPT EXISTS ${REAL}`],
  ['CLUSTER ADDSLOTS 7002', 'CLUSTER ADDSLOTS 7002'],
  ['SET note "cache-0.shop.svc on rack7 in seoul"', 'SET note "n1 on h1 in b"'],
  ['SET user:17:name "a b"', 'SET user:17:name "a b"'],
  ['AUTH bob 123456', 'AUTH private2 hidden1'],
  ['echo AUTH swordfish | redis-cli -c', 'echo AUTH hidden2 | redis-cli -c'],
  ['MIGRATE 10.155.161.12 7002 k 0 50 AUTH pw KEYS k', 'MIGRATE 10.0.0.3 6380 k 0 50 AUTH hidden2 KEYS k'],
  ['redis-cli AUTH one; redis-cli AUTH two', 'redis-cli AUTH hidden2; redis-cli AUTH hidden3'],
  ['echo "AUTH swordfish" | redis-cli', 'echo "AUTH hidden2" | redis-cli'],
  [
    String.raw`printf 'PING\nAUTH bob pw\n' | redis-cli`,
    String.raw`printf 'PING\nAUTH private2 hidden2\n' | redis-cli`,
  ],
  ['REDISCLI_AUTH=swordfish redis-cli ping', 'REDISCLI_AUTH=hidden2 redis-cli ping'],
  ['redis-server --requirepass swordfish', 'redis-server --requirepass hidden2'],
  ['port 7000\nmasterauth swordfish\nhz 5', 'port 7000\nmasterauth hidden2\nhz 5'],
  ['sentinel auth-pass shop swordfish', 'sentinel auth-pass private2 hidden2'],
  ['SENTINEL SET mymaster auth-pass swordfish', 'SENTINEL SET mymaster auth-pass hidden2'],
  ['user bob on >swordfish ~* +@all', 'user private2 on >hidden2 ~* +@all'],
  ['HELLO 3 AUTH bob pw SETNAME web', 'HELLO 3 AUTH private2 hidden2 SETNAME web'],
  ['SET note "auth failed today"', 'SET note "auth failed today"'],
  ["CONFIG SET masterauth 'open sesame' hz 5", 'CONFIG SET masterauth hidden2 hz 5'],
])('%s is shared as %s', (line, hidden) => {
  const typed = { ...run, timeline: [at(0, { type: 'type', id: 't1', line })] };
  expect(nameless(typed, new Set([OWN])).timeline[0]?.action).toMatchObject({ line: hidden });
});

const sha = (script: string): string => createHash('sha1').update(script).digest('hex');

test.each(['return 41 + 1', 'return 42 -- for cache-1'])(
  'the script "%s" is still found by its SHA',
  (script) => {
    const timeline = [
      at(1, { type: 'socket', does: 'open', socket: 1, to: 'cache-1' }),
      at(10, { type: 'socket', does: 'say', socket: 1, argv: ['SCRIPT', 'LOAD', script] }),
      at(20, { type: 'socket', does: 'say', socket: 1, argv: ['EVALSHA', sha(script), '0'] }),
    ];
    const open = { ...run, config: { ...config, parameters: {} }, timeline };
    const lastReply = (shared: SharedRun): unknown => {
      const replies: unknown[] = [];
      const simulation = create(shared.config, shared.seed, {
        listener: {
          note: (note) => {
            if (note.type === 'socketReply') replies.push(note.reply);
          },
        },
      });
      for (const { at: instant, action } of shared.timeline) {
        simulation.runUntil(instant);
        simulation.act(action);
      }
      simulation.runUntil(100_000 as Instant);
      return replies.at(-1);
    };
    expect(JSON.stringify(lastReply(open))).toContain('42');
    expect(lastReply(nameless(open))).toEqual(lastReply(open));
    expect(JSON.stringify(nameless(open))).not.toMatch(/cache(?!-ttl)/);
  },
);

test('the copy of a served run has nothing to hide, unless it announces another address', () => {
  const copyOn = (ip: string): SharedRun => {
    const served = parseConfig({ deployment: 'standalone', servers: [{ name: 'n1', ip, port: 43_810 }] });
    if (isConfigError(served)) throw new Error(served.value);
    return {
      ...run,
      config: served,
      timeline: [at(1, { type: 'socket', does: 'open', socket: 1, to: 'n1' })],
    };
  };
  expect(nameless(copyOn('127.0.0.1'))).toEqual(copyOn('127.0.0.1'));
  expect(JSON.stringify(nameless(copyOn('10.155.161.1')))).not.toContain('155');
});

test('a world that was built with zones is no pasted deployment', () => {
  const servers = [
    { name: 'n1', ip: '127.0.0.1', port: 7000, zone: 'z1', epoch: 1 },
    { name: 'n2', ip: '127.0.0.1', port: 7001, zone: 'z2', master: 'n1', epoch: 2 },
  ];
  const built = parseConfig({ deployment: 'replication', servers });
  if (isConfigError(built)) throw new Error(built.value);
  const shared = { ...run, config: built, timeline: [] };
  expect(nameless(shared)).toEqual(shared);
});

test('no scenario counts as a private deployment, so each is shared as it is', () => {
  const named = presets.filter((preset) => {
    const parsed = parseConfig(preset.config);
    return isConfigError(parsed) || hasNames({ ...run, config: parsed });
  });
  expect(named.map(({ name }) => name)).toEqual([]);
});
