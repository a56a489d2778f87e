// What a live server is asked: exactly what the manual lists, whatever it refuses.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { reportedIn } from '../reported/read.ts';
import { clusterParameters, serverParameters } from './parameters.ts';
import { bulk, read } from './testdata/server.ts';

const NOPERM = '-NOPERM User ada has no permissions\r\n';

const manual = readFileSync(new URL('../../../../docs/reference/audit.md', import.meta.url), 'utf8');

/** The words in backticks, in the rows of a table that begin with one of these cells. */
function listed(table: string, ...rows: readonly string[]): readonly string[] {
  const lines = manual.split('\n\n').find((text) => text.startsWith(`| server | ${table} |`)) ?? '';
  const chosen = lines.split('\n').filter((line) => rows.some((row) => line.startsWith(`| ${row} |`)));
  return (chosen.join().match(/(?<=[ |]`)[^`]+/g) ?? []).toSorted();
}

const namesOf = (asked: readonly string[]): readonly string[] =>
  [...new Set(asked.map((line) => /^[A-Z]+(?: [A-Z]+)?/.exec(line)?.[0] ?? line))].toSorted();
const parametersOf = (asked: readonly string[]): readonly string[] =>
  asked.flatMap((line) => /^CONFIG GET (.*)/.exec(line)?.[1] ?? []).toSorted();

const CLUSTER = { INFO: bulk('server_mode:cluster') };
const SETTING = `*2\r\n${bulk('hz')}${bulk('10')}`;

test('a node of a cluster, also of Valkey', async () => {
  const { asked } = await read({ ...CLUSTER, CONFIG: SETTING });
  const { asked: more } = await read({ ...CLUSTER, 'CLUSTER NODES': NOPERM, 'CLUSTER SHARDS': NOPERM });
  expect(namesOf(more)).toEqual(listed('commands', 'all', 'of a cluster'));
  expect(namesOf(asked)).toEqual(namesOf(more).filter((name) => name !== 'CLUSTER SLOTS'));
  expect(parametersOf(asked)).toEqual(listed('parameters', 'of a cluster', 'all but sentinels'));
  expect(parametersOf(more)).toContain('min-slaves-to-write');
});

test('a server without a cluster', async () => {
  const { asked } = await read({ INFO: bulk('redis_mode:standalone'), CONFIG: SETTING });
  expect(namesOf(asked)).toEqual(listed('commands', 'all', 'without a cluster'));
  expect(parametersOf(asked)).toEqual(listed('parameters', 'all but sentinels'));
});

test('a sentinel', async () => {
  const masters = `*1\r\n*2\r\n${bulk('name')}${bulk('shop')}`;
  const { asked } = await read({ INFO: bulk('redis_mode:sentinel'), 'SENTINEL MASTERS': masters });
  expect(namesOf(asked)).toEqual(listed('commands', 'all', 'a sentinel'));
});

test('behind a tunnel, the settings are those of the node that answers', async () => {
  const [a, b] = ['a', 'b'].map((digit) => digit.repeat(40));
  const nodes = `${a} 10.0.0.1:6379@16379 master - 0 0 1 connected 0-16383
${b} 10.0.0.2:6379@16379 myself,slave ${a} 0 0 1 connected\n`;
  const priority = `*2\r\n${bulk('replica-priority')}${bulk('7')}`;
  const printed = await read({
    ...CLUSTER,
    'CLUSTER NODES': bulk(nodes),
    'CONFIG GET replica-priority': priority,
  });
  const { servers, ignored, unread } = reportedIn([printed], {}).model.topology;
  expect(servers.map(({ settings }) => settings['replica-priority'])).toEqual([undefined, '7']);
  expect([...ignored.filter(({ what }) => what === 'server'), ...unread]).toEqual([]);
  const text = printed.text.replace(printed.name, 'shop.redis.cache.windows.net:6380');
  expect(reportedIn([{ name: '', text }], {}).model.topology.managed).toBe('Azure');
});

test('no parameter can be a password', () => {
  expect([...clusterParameters, ...serverParameters].join()).not.toMatch(/[*?[]|pass|auth|user|secret/);
});

test('refused commands are named, and CONFIG is tried only once', async () => {
  const { refused, text } = await read({ INFO: NOPERM, CONFIG: NOPERM, 'CLUSTER NODES': bulk('the nodes') });
  expect(refused).toEqual([
    'INFO: NOPERM this user has no permissions',
    'CONFIG GET cluster-node-timeout: NOPERM this user has no permissions',
  ]);
  expect(text).toContain('the nodes');
  await expect(read({ '': NOPERM })).rejects.toThrow('refuses to list its servers: INFO: NOPERM');
});
