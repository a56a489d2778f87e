// `study --from`: what --lose, --assume and --fault mean in a reported deployment, and what is said beside the result.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { auditOf, crashScenario } from '../../../audit/verdict/index.ts';
import { printScenario } from '../../../audit/trials/printScenario.ts';
import { runnerOf } from '../../../runs/study/runner.ts';
import { argumentsOf } from '../command.ts';
import { commands } from '../commands.ts';
import { answersIn } from '../../../audit/cli/reported/answers.ts';
import { reportedIn } from '../../../audit/cli/reported/read.ts';
import { remarksOn } from '../../../audit/cli/reported/remarks.ts';
import { blocksFrom, chooseLost, parseFault } from './from.ts';
import { releaseLabel } from './plan.ts';
import { printCsv, printTable } from './print.ts';

const sample = (name: string): string =>
  readFileSync(new URL(`../../../audit/testdata/pasted/${name}.txt`, import.meta.url), 'utf8');

const idOf = (digit: string): string => digit.repeat(40);
const NODES = `${idOf('a')} 10.0.1.1:6379@16379,cache-0.az-a.example myself,master - 0 0 1 connected 0-8191
${idOf('b')} 10.0.2.1:6379@16379,cache-1.az-b.example master - 0 0 2 connected 8192-16383
${idOf('c')} 10.0.2.2:6379@16379,cache-2.az-b.example slave ${idOf('a')} 0 0 1 connected
`;
const HEALTHY = sample('12-shard-on-one-host');

function study(text: string, line = '') {
  const args = argumentsOf(commands.study, line.split(' ').filter(Boolean));
  const reported = reportedIn([{ name: 'nodes.txt', text }], answersIn(args));
  const audit = auditOf(reported.model);
  const fault = parseFault(args.values.get('fault'));
  const lost = chooseLost(audit, fault, args.values.get('lose')?.split(',') ?? []);
  const blocks = blocksFrom('nodes.txt', audit.model, { fault, lost, vary: args.lists.get('vary') ?? [] });
  return { model: audit.model, lost, blocks, remarks: remarksOn(reported, audit).join('\n') };
}

function outageOf({ blocks: [block] }: ReturnType<typeof study>): number | null {
  const run = runnerOf(block?.transcript ?? '');
  const outcome = 'message' in run ? run : run(1);
  if ('message' in outcome) throw new Error(outcome.message);
  return outcome.outage;
}

describe('--lose', () => {
  test.each([
    [`cache-0,10.0.2.1:6379,${idOf('c')}`, 'cache-0 cache-1 cache-2'],
    ['cache-1.az-b.example', 'cache-1'],
    ['zone-b,cache-1', 'cache-1 cache-2'],
    ['zone-2 --zones 10.0.*.0', 'cache-1 cache-2'],
    ['rack --assume host:cache-0=rack --assume host:cache-2=rack', 'cache-0 cache-2'],
  ])('%s is %s', (words, names) => {
    expect(study(NODES, `--lose ${words}`).lost.join(' ')).toBe(names);
  });

  test('an IP address is all that runs there', () => {
    expect(study(HEALTHY, '--lose 192.0.2.13').lost).toHaveLength(2);
    expect(outageOf(study(HEALTHY, '--lose 192.0.2.13'))).toBeNull();
    expect(outageOf(study(HEALTHY, '--lose 192.0.2.11'))).toBeGreaterThan(15_000_000);
  });

  test('a sentinel answers to its name and its address', () => {
    expect(study(sample('05-dead-sentinels'), '--lose s2,192.0.2.22:26379').lost).toEqual(['s2', 's1']);
    expect(() => study(sample('05-dead-sentinels'))).toThrow('the sentinels s1 (192.0.2.22:26379), s2');
  });

  test('may be left out if the cluster is down now', () => {
    const down = study(sample('01-two-masters-suspected'));
    expect(outageOf(down)).toBeNull();
    expect(down.remarks).toMatch(/^Your cluster .* down now/);
    expect(down.remarks).toMatch(/^Guessed: .*CLUSTER NODES.*--assume suspected=/m);
  });
});

test.each([
  [
    '--lose cache-9',
    'names no server. There are the servers cache-0, cache-1, cache-2, and the zones zone-a, zone-b',
  ],
  ['', 'say with --lose which servers fail. There are the servers cache-0'],
  ['--zones rack-*', '--zones takes a name with *'],
  ['--fault flood', '--fault takes crash, power, partition, rolling-restart, rolling-failover; not flood'],
  ['--fault rolling-restart --lose cache-0', 'takes no --lose'],
  ['--assume rate', '--assume takes KEY=VALUE'],
  ['--assume rate=1 --assume rate=2', '--assume rate is given twice'],
  ['--assume persistence=maybe', '--assume persistence takes yes or no; not maybe'],
  ['--assume timeout=5', '  cluster-node-timeout: 1 to 600000\n'],
  ['--assume zone:cache-9=a', 'names no server. There are cache-0, cache-1, cache-2'],
])('%j is refused with what is right', (line, why) => {
  expect(() => study(NODES, line)).toThrow(why);
});

test('a crash is the trial of the page, with the assumed values', () => {
  const { model, blocks } = study(NODES, '--lose cache-0 --assume cluster-node-timeout=2000');
  expect(blocks[0]?.transcript).toBe(printScenario(crashScenario(model, ['cache-0'])));
  expect(blocks[0]?.transcript).toContain('cluster-node-timeout=2000');
});

test('a run waits as long as its value of --vary needs', () => {
  const line = '--lose 192.0.2.11 --assume cluster-node-timeout=500 --vary cluster-node-timeout=80000';
  expect(outageOf(study(HEALTHY, line))).toBeGreaterThan(80_000_000);
});

test('a partition has a block for the clients of each side', () => {
  const { blocks } = study(NODES, '--lose cache-0 --fault partition --vary hz=20');
  expect(blocks.map(({ setting }) => setting)).toEqual(['hz=20 clients=outside', 'hz=20 clients=inside']);
});

test('CSV names the rules in a row, unless all servers are Redis 7.0', () => {
  const done = [{ block: 0, seed: 1, outage: 1, writesLost: 0, agreement: 1, elected: [] }];
  const csv = (line: string) =>
    printCsv({ by: releaseLabel, blocks: study(NODES, line).blocks, firstSeed: 1, runs: 1 }, done);
  expect(csv('--lose cache-0 --assume version=valkey-9.1')).toContain(',rules of Valkey 9.1,runs,,,,,,1');
  expect(csv('--lose cache-0')).not.toContain('rules of');
});

test('lost writes are in the table only if the trial can lose any, and always in CSV', () => {
  const done = [{ block: 0, seed: 1, outage: 1, writesLost: 0, agreement: 1, elected: [] }];
  const of = (line: string) => ({
    by: releaseLabel,
    blocks: study(NODES, line).blocks,
    firstSeed: 1,
    runs: 1,
  });
  expect(printTable(of('--lose cache-0'), done)).not.toContain('writes');
  expect(of('--lose cache-0,cache-2').blocks[0]?.load).toBe('50 writes a second');
  expect(printCsv(of('--lose cache-0'), done)).toContain('acknowledged writes lost');
  expect(printTable(of('--lose cache-0 --fault power --assume lag-ms=40'), done)).toMatch(
    /acknowledged writes lost.*50 writes a second, replicas 40 ms behind/s,
  );
});

test('a line that cannot be read is named by its number in its own file, and never shown', () => {
  const reported = reportedIn(
    [
      { name: 'a.txt', text: NODES },
      { name: 'b.txt', text: `\r\n${idOf('e')} 10.0.2.9:6379@16379,secret master -` },
    ],
    {},
  );
  const remarks = remarksOn(reported, auditOf(reported.model)).join('\n');
  expect(remarks).toContain('line 2 of b.txt is left out');
  expect(remarks).not.toContain('secret');
  expect(remarks).toContain('Redis 7.0');
});

test('a default that only one version has does not stop --vary version; a chosen value is named', () => {
  const varied = (limit: string) =>
    study(
      `${NODES}\nredis-cli -h 10.0.1.1 CONFIG GET *\nreplica-full-sync-buffer-limit\n${limit}\n`,
      '--lose cache-0 --assume version=redis-8.8 --vary version=redis-8.8,valkey-9.1',
    );
  expect(varied('0').blocks).toHaveLength(2);
  expect(() => varied('1000')).toThrow('replica-full-sync-buffer-limit=1000: not a parameter of Valkey 9.1');
});

test('the rules of the text are not named where an option sets the version', () => {
  const reported = reportedIn([{ name: 'nodes.txt', text: HEALTHY }], {});
  const said = (isVersionSet: boolean) =>
    remarksOn(reported, auditOf(reported.model), isVersionSet).join('\n');
  expect(said(false)).toContain('By the rules of Redis 7.0');
  expect(said(true)).not.toContain('the rules of');
});
