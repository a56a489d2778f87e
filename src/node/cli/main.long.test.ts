// The program as a person starts it: what it prints on stdout and stderr, and its exit code.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { create } from '../../engine/index.ts';
import { printFile } from '../../runs/share/file.ts';
import { RULES } from '../../runs/share/rules.ts';
import type { SharedRun } from '../../runs/share/run.ts';
import { goldenRuns } from '../../runs/share/testdata/golden.ts';
import { createPlayer, runUntil } from '../../runs/timeline/index.ts';
import { spellings } from '../../runs/transcript/testdata/spellings.ts';
import { argumentsOf } from './command.ts';
import { commands } from './commands.ts';
import { run as runCommand } from './run.ts';
import { hashslot, tempFolder } from './testdata/program.ts';

const folder = tempFolder();

function fileWith(text: string): string {
  const file = join(folder, 'story.txt');
  writeFileSync(file, text);
  return file;
}

const KILLED = `cluster cluster-node-timeout=1000 seed=7
run until=1s show=killed
kill n1
`;
const STORY = `${KILLED}----
1000.000ms n1 killed

run until=5s
`;

describe('hashslot run', () => {
  test('says what a long ledger leaves out', async () => {
    const file = fileWith('standalone rate=10000 reads=0%\nrun until=2.2s show=none');
    const { err } = await hashslot(['run', file, '--ledger', join(folder, 'long.csv')]);
    expect(err).toMatch(/long\.csv leaves out \d+00 older writes; 0 of them are lost/);
  });

  test('says that replicas lack their password', async () => {
    const { err } = await hashslot(['run', fileWith('replication replicas=1 requirepass=pw')]);
    expect(err).toContain('line 1, column 1: masterauth does not match requirepass');
  });

  test('prints the transcript with its results', async () => {
    expect(await hashslot(['run', fileWith(`${KILLED}run until=5s`)])).toEqual({
      code: 0,
      out: STORY,
      err: '',
    });
    expect(await hashslot(['run', '-'], { input: STORY })).toEqual({ code: 0, out: STORY, err: '' });
  });

  // The page uses the same reader, and figures/page/detectFormat.long.test.ts tests it with every encoding.
  test.each(['UTF-16, as Windows PowerShell writes it', 'ends of lines of old Macs'] as const)(
    'reads a file as people save it: %s',
    async (spelling) => {
      const file = join(folder, 'saved.txt');
      writeFileSync(file, spellings[spelling](`${KILLED}run until=5s\n`));
      const { code, out, err } = await hashslot(['run', file, '--json']);
      expect({ code, err }).toEqual({ code: 0, err: '' });
      expect(out).toContain('"type":"killed"');
    },
  );

  test('runs what the page has saved to the same hash', async () => {
    const run = goldenRuns(RULES)['failover'] as SharedRun;
    const { out } = await hashslot(['run', fileWith(printFile(run)), '--json']);
    const player = createPlayer(create, { ...run, actions: run.timeline });
    runUntil(player, run.at);
    expect(out).toContain(`"end":${run.at},"hash":"${player.simulation.hash()}"`);
  });

  test('refuses a file that is not UTF-8, and reads it with --encoding', async () => {
    const file = join(folder, 'ansi.txt');
    writeFileSync(file, Buffer.from(`${KILLED}node n1 SET name Müller\n`, 'latin1'));
    expect(await hashslot(['run', file])).toMatchObject({
      code: 2,
      err: expect.stringContaining('it is not UTF-8'),
    });
    expect(await hashslot(['run', file, '--encoding', 'latin1'])).toMatchObject({ code: 0, err: '' });
  });

  test('says so when nothing asks for results', async () => {
    const { code, err } = await hashslot(['run', '-'], { input: 'cluster\nclient c1 PING\n' });
    expect(code).toBe(0);
    expect(err).toContain('no line has show=…, so no results are printed');
  });

  test('names another seed with --seed', async () => {
    const { out } = await hashslot(['run', '-', '--seed', '9'], { input: STORY });
    expect(out).toBe(STORY.replace('seed=7', 'seed=9'));
  });

  test('names the versions at the end of its JSON, unless all servers are Redis 7.0', async () => {
    const input = `${KILLED}restart n1 version=valkey-9.1\n`;
    const { out } = await hashslot(['run', '-', '--json'], { input });
    expect(out).toMatch(/"hash":"\w+","versions":\["redis-7.0","valkey-9.1"\]\}\n$/);
  });

  test('prints every note as JSON, whatever is shown, and the end of each run', async () => {
    const { code, out } = await hashslot(['run', '-', '--json', '--seeds', '1..3'], { input: STORY });
    const lines = out
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as Record<string, unknown>);
    expect(code).toBe(0);
    const ends = lines.filter((line) => 'end' in line);
    expect(ends).toEqual(
      [1, 2, 3].map((seed) => ({ seed, end: 5_000_000, hash: expect.stringMatching(/^[0-9a-f]{16}$/) })),
    );
    expect(new Set(ends.map(({ hash }) => hash)).size).toBe(3);
    const numbers = lines.filter((line) => line.seed === 2 && 'n' in line).map(({ n }) => n);
    expect(numbers).toEqual(numbers.map((_, i) => i + 1));
    const promoted = lines.find((line) => line.seed === 2 && line.type === 'promoted');
    expect(promoted).toMatchObject({ process: 'n4', epoch: 7, causes: expect.arrayContaining([]) });
  });

  test('stops at a wrong line with its number and what was expected there', async () => {
    expect(await hashslot(['run', '-'], { input: 'cluster\nrun fro=2s\n' })).toEqual({
      code: 2,
      out: '',
      err: 'hashslot: standard input: line 2, column 5: expected for=2s, until=6s or until=promoted within=60s, not fro=2s\n',
    });
    const dead = await hashslot(['run', '-'], { input: 'cluster\nkill n1\nkill n1\n' });
    expect(dead).toMatchObject({ code: 2, err: 'hashslot: standard input: line 3, column 1: n1 is dead\n' });
  });
});

describe('hashslot', () => {
  test('says how it is used', async () => {
    expect(await hashslot(['--help'])).toMatchObject({
      code: 0,
      out: expect.stringContaining('usage: hashslot run FILE'),
    });
    expect(await hashslot([])).toMatchObject({
      code: 2,
      err: expect.stringMatching(/^usage: hashslot run FILE[^]*\n +hashslot open \[--port N\]\n/),
    });
  });
  test('prints the help of one command', async () => {
    const { code, out } = await hashslot(['run', 'a.txt', '-h']);
    expect(code).toBe(0);
    expect(out).toMatch(/^usage: hashslot run FILE[^]*--ledger CSV/);
    expect(out).not.toContain('study');
  });
  test('runs a seed of the swarm', async () => {
    expect(await hashslot(['swarm', '--from', '3', '--seeds', '1'])).toEqual({
      code: 0,
      out: '1 seeds, 0 failed\n',
      err: '',
    });
  });
  test.each([
    [['serve', 'masters=3'], 'expected --name value, not masters=3'],
    [['serve', '--masters', '1001'], 'masters: expected 1 to 1000, not 1001'],
    [['open', '--port', '70000'], '--port takes 0 to 65535, not 70000'],
    [['walk'], 'there is no command walk'],
  ])('%j is refused', async (argv, words) => {
    expect(await hashslot(argv)).toMatchObject({ code: 2, out: '', err: expect.stringContaining(words) });
  });
});

test.each([
  [[], 'a FILE is missing'],
  [['/nowhere/x.txt'], 'cannot read /nowhere/x.txt: ENOENT (no such file or directory)'],
  [['-', '--ledger', 'x.csv', '--seeds', '1..2'], '--ledger and --seeds cannot be used together'],
  [['-', '--ledger', '/nowhere/x.csv'], 'cannot write /nowhere/x.csv: ENOENT'],
  [['-', '--ledger', folder], `cannot write ${folder}: EISDIR`],
  [['-', '--seed', '1', '--seeds', '1..2'], '--seed and --seeds cannot be used together'],
])('run %j is refused before any input is read', async (argv, words) => {
  await expect(async () => runCommand(argumentsOf(commands.run, argv))).rejects.toThrow(words);
});
