// `hashslot audit` and `hashslot figure` on real logs, alone and beside the output of servers.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { MAX_LOG_BYTES } from '../read/index.ts';
import { headsOf } from './logs.ts';
import { logsIn, readerOf } from './logFiles.ts';
import { hashslot, tempFolder } from '../../node/cli/testdata/program.ts';

const CASES = 'src/engine/log/testdata';
const LOOP = `${CASES}/cluster-frozen-then-copy-loop`;
const logs = readdirSync(LOOP).flatMap((name) => (name.endsWith('.log') ? `${LOOP}/${name}` : []));
const folder = tempFolder();

test('logs alone give 1 if they end in trouble, and else 3', async () => {
  const { code, out } = await hashslot(['audit', ...logs, '--json']);
  expect([code, JSON.parse(out)]).toMatchObject([
    1,
    { verdict: { title: '22101 cannot finish a copy from 22106' } },
  ]);
  expect((await hashslot(['audit', `${LOOP}/server-22102.log`])).code).toBe(3);
});

test('a refused setting has no time, so the JSON has it as an outcome and not as an event', async () => {
  const file = join(folder, 'refused.log');
  writeFileSync(file, "*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***\n>>> 'maxmemory much'\n");
  const { out } = await hashslot(['audit', file, '--json']);
  expect(JSON.parse(out)).toMatchObject({ logs: { open: true, outcomes: [{ type: 'ended' }], events: [] } });
});

test('a reason from a log replaces the usual causes', async () => {
  const { out } = await hashslot(['audit', `${LOOP}/state.txt`, ...logs, '--runs', '0']);
  expect(out).toMatch(/The logs say why\.[^]{1,60}over the output buffer limit/);
  expect(out).not.toContain('often masterauth');
});

test('sentinels whose log names a cluster node get a finding', async () => {
  const file = 'src/audit/logs/testdata/sentinel-on-cluster.txt';
  const { out } = await hashslot(['audit', file, '--runs', '0', '--json']);
  const told = expect.arrayContaining([expect.objectContaining({ type: 'sentinelsOnCluster' })]);
  expect(JSON.parse(out)).toMatchObject({ findings: told, logs: { outcomes: told } });
});

test('logs become a picture, also without a headline', async () => {
  const file = join(folder, 'logs.svg');
  expect((await hashslot(['figure', ...logs, '--out', file, '--headline', 'none'])).code).toBe(0);
  expect(readFileSync(file, 'utf8')).toContain('<title>22101 cannot finish a copy from 22106</title>');
  expect(readFileSync(file, 'utf8')).not.toContain('font-size="24"');
});

test('an option for runs and a folder are refused in plain words', async () => {
  const { err } = await hashslot(['figure', ...logs, '--out', join(folder, 'part.svg'), '--from', '1s']);
  expect(err).toContain('--from does not apply to logs');
  expect(() => readerOf([folder])(folder)).toThrow('it is a folder');
});

test.each([
  ['db1.prod.example db2.prod.example', 'db1 db2'],
  ['192.0.2.11:6379 192.0.2.12:6379', '….11:6379 ….12:6379'],
  ['redis.zone-a.example redis.zone-b.example', 'redis.zone-a.example redis.zone-b.example'],
])('the heads of the lanes %s differ', (names, heads) => {
  expect(headsOf(names.split(' ')).join(' ')).toBe(heads);
});

function read(bytes: Uint8Array) {
  const file = join(folder, 'redis.log.2.gz');
  writeFileSync(file, bytes);
  return readerOf([file])(file);
}

test('gzip is unpacked up to the limit, and a damaged file is named', () => {
  expect(read(gzipSync('a line')).text).toBe('a line');
  expect(() => read(gzipSync('a line').subarray(0, 14))).toThrow(/redis.log.2.gz: it is damaged/);
  const part = gzipSync(Buffer.alloc(MAX_LOG_BYTES / 200, 'x'));
  expect(() => read(Buffer.concat(Array.from({ length: 201 }, () => part)))).toThrow('200 MiB');
});

test('standard input has the limit of a file', async () => {
  const { code, err } = await hashslot(['audit', '-'], { input: 'x'.repeat(MAX_LOG_BYTES + 1) });
  expect([code, err]).toEqual([2, expect.stringContaining('200 MiB')]);
});

test('a log in an unknown form is refused as that', () => {
  const text = 'yesterday;Connection with master lost.\n';
  expect(() => logsIn([{ name: 'a.txt', text }])).toThrow('a.txt: this log is in a form that cannot be read');
});
