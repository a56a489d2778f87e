// `hashslot score`: what it prints, and what it refuses.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { isNight } from '../../../scripts/seeds.ts';
import { argumentsOf } from '../../node/cli/command.ts';
import { commands } from '../../node/cli/commands.ts';
import { hashslot, tempFolder } from '../../node/cli/testdata/program.ts';
import { pack } from '../../runs/share/codec.ts';
import { RULES } from '../../runs/share/rules.ts';
import { score } from './score.ts';

const file = join(tempFolder(), 'design.txt');
afterEach(() => vi.restoreAllMocks());

async function scored(text: string, ...options: string[]) {
  writeFileSync(file, text);
  const printed = { out: '', err: '' };
  vi.spyOn(process.stdout, 'write').mockImplementation((more) => Boolean((printed.out += String(more))));
  vi.spyOn(process.stderr, 'write').mockImplementation((more) => Boolean((printed.err += String(more))));
  expect(await score(argumentsOf(commands.score, [file, ...options]))).toBe(0);
  return printed;
}

const SENTINEL = 'sentinel replicas=1 down-after-milliseconds=3000 appendonly=yes';
const runOf = (config: object) => ({ rules: RULES, seed: 7, at: 0, config, timeline: [] });

test('--json prints a line for each box, and the remarks go to standard error', async () => {
  const input = `${SENTINEL} seed=1\r\nkill n2\r\n`;
  const { code, out, err } = await hashslot(['score', '-', '--json', '--seed', '7'], { input });
  const lines = out.trimEnd().split('\n');
  expect(code).toBe(0);
  expect(lines).toHaveLength(10);
  expect(lines[3]).toBe('{"fault":"power","zone":"z1","requests":1340,"failed":88,"lost":0,"doubled":0}');
  expect(lines[9]).toMatch(/^{"fault":"rush","zone":null,"requests":\d+,"failed":2862,/);
  expect(err).toMatch(/actions are ignored.*\n.*dealt over z1, z2, z3\n$/);
});

test('the table has the headline, the totals and the assumptions', async () => {
  const { out, err } = await scored('```hashslot\nstandalone appendonly=yes seed=7\n```');
  expect(out).toMatch(
    /^If zone 1 loses power, 19 orders are lost and 787 fail\nOne server, with an append-only file. Seed 7.\n/,
  );
  expect(out).toMatch(/^The power fails +19 lost, 787 fail +19 lost, 787 fail$/m);
  expect(out).toContain('With one zone, there is nothing to split.');
  expect(out).toContain('Each box is one run');
  expect(err).toBe('');
});

test('a link with two designs scores both', async () => {
  const alone = { deployment: 'standalone', masters: 1, replicas: 0 };
  const both = { ...runOf(alone), beside: runOf({ ...alone, parameters: { appendonly: 'yes' } }) };
  const link = `https://site.example/?design#${await pack('d1', JSON.stringify(both))}`;
  expect((await scored(link)).out.match(/^Design .$/gm)).toEqual(['Design A', 'Design B']);
  const crashes = (await scored(link, '--json')).out.split('\n').filter((line) => line.includes('crash'));
  expect(crashes.map((line): unknown => JSON.parse(line))).toMatchObject([
    { design: 'A', lost: 40 },
    { design: 'B', lost: 0 },
  ]);
});

test('a design that fails orders before any fault says that instead', async () => {
  const guarded = 'standalone min-replicas-to-write=1';
  const { out } = await scored(guarded);
  expect(out).toMatch(/^Orders fail before any fault\n[^]*while it has no replica/);
  expect(out).not.toContain('Total');
  const json = await scored(guarded, '--json');
  expect(JSON.parse(json.out)).toMatchObject({ fault: null, zone: null, requests: 40 });
  expect(json.err).toContain('before any fault');
});

test.each([
  ['cluster masters=101 replicas=0', 'at most 100 servers and 6 zones, not 101 and 3'],
  ['cluster masters=500', 'not 1000 and 3'],
  ['cluster masters=7 zones=7', 'not 14 and 7'],
  ['cluster masters=50 cluster-node-timeout=100', 'too many messages'],
  ['sentinel sentinels=99', 'too many messages'],
  ...(isNight ? [['cluster masters=50 hz=500', 'more than 2000000 events']] : []),
  ['lab', 'the lab has no servers'],
  [JSON.stringify({ format: 'hashslot run', ...runOf({ lab: true }) }), 'the lab has no servers'],
  ['cluster masters=0', 'line 1, column 9'],
  ['', 'expected a world'],
])('%j is refused', async (text, why) => {
  await expect(scored(text)).rejects.toThrow(why);
});

test('orders that are lost only after the end of a run are shown as at risk', async () => {
  const input = `sentinel down-after-milliseconds=1s appendonly=yes seed=7
server n1 zone=z1
server n2 zone=z1 master=n1
server n3 zone=z2 master=n1
server s1 zone=z2
server s2 zone=z3`;
  const { out } = await hashslot(['score', '-'], { input });
  expect(out).toMatch(/^If zone 1 is cut off, 1,0\d\d orders are about to be lost/);
});

test('a password that all servers know changes no number, and one that they do not is named', async () => {
  const score = async (settings: string) =>
    (await hashslot(['score', '-'], { input: `replication zones=1 seed=7 ${settings}` })).out;
  expect(await score('requirepass=tiger masterauth=tiger')).toBe(await score(''));
  expect(await score('requirepass=tiger')).toMatch(/before any fault[^]*masterauth/);
});
