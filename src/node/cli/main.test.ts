// The program as a person starts it: what it prints on stdout and stderr, and its exit code.
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { bundled } from '../../../scripts/run-ts.mjs';
import { create } from '../../engine';
import { printFile } from '../../runs/share/file';
import { RULES } from '../../runs/share/rules';
import type { SharedRun } from '../../runs/share/run';
import { goldenRuns } from '../../runs/share/testdata/golden';
import { createPlayer, runUntil } from '../../runs/timeline';
import { spellings } from '../../runs/transcript/testdata/spellings';
import { drawFaultPlan } from './swarm/drawFaultPlan';

const root = join(import.meta.dirname, '../../..');
const folder = mkdtempSync(join(tmpdir(), 'hashslot-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Bundled once. serve.test.ts starts it by the script that looks for a bundle each time, as `npm run hashslot` does. */
const held = { program: '' };
beforeAll(async () => {
  held.program = await bundled('src/node/cli/main.ts');
}, 60_000);

interface Outcome {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** Runs the program. It is ended with its test, also when the test has timed out. */
function hashslot(argv: readonly string[], input = '', signal?: AbortSignal): Promise<Outcome> {
  const options = { cwd: root, ...(signal && { signal }) };
  const program = spawn(process.execPath, [held.program, ...argv], options);
  program.on('error', () => undefined); // the test has ended it
  const said = { out: '', err: '' };
  program.stdout.on('data', (bytes: Buffer) => void (said.out += bytes.toString()));
  program.stderr.on('data', (bytes: Buffer) => void (said.err += bytes.toString()));
  program.stdin.end(input);
  return new Promise((done) => void program.on('close', (code) => done({ code, ...said })));
}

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

describe('hashslot run', { timeout: 60_000 }, () => {
  test('prints the transcript with its results', async () => {
    expect(await hashslot(['run', fileWith(`${KILLED}run until=5s`)])).toEqual({
      code: 0,
      out: STORY,
      err: '',
    });
    expect(await hashslot(['run', '-'], STORY)).toEqual({ code: 0, out: STORY, err: '' });
  });

  // Its reader is the page's, which share/detectFormat.test.ts gives every spelling.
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

  test('names an encoding that it cannot read, and reads it when told to', async () => {
    const file = join(folder, 'ansi.txt');
    writeFileSync(file, Buffer.from(`${KILLED}node n1 SET name Müller\n`, 'latin1'));
    expect(await hashslot(['run', file])).toMatchObject({
      code: 2,
      err: expect.stringContaining('probably Latin-1'),
    });
    expect(await hashslot(['run', file, '--encoding', 'latin1'])).toMatchObject({ code: 0, err: '' });
  });

  test('says so when nothing asks for results', async () => {
    const { code, err } = await hashslot(['run', '-'], 'cluster\nclient c1 PING\n');
    expect(code).toBe(0);
    expect(err).toContain('no line has show=…, so no results are printed');
  });

  test('names another seed where it is given one', async () => {
    const { out } = await hashslot(['run', '-', '--seed', '9'], STORY);
    expect(out).toBe(STORY.replace('seed=7', 'seed=9'));
  });

  test('prints every note as JSON, whatever is shown, and the end of each run', async () => {
    const { code, out } = await hashslot(['run', '-', '--json', '--seeds', '1..3'], STORY);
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
    expect(await hashslot(['run', '-'], 'cluster\nrun fro=2s\n')).toEqual({
      code: 2,
      out: '',
      err: 'hashslot: standard input: line 2, column 5: expected for=2s, until=6s or until=promoted within=60s, not fro=2s\n',
    });
    const dead = await hashslot(['run', '-'], 'cluster\nkill n1\nkill n1\n');
    expect(dead).toMatchObject({ code: 2, err: 'hashslot: standard input: line 3, column 1: n1 is dead\n' });
  });
});

describe('hashslot', { timeout: 60_000 }, () => {
  test('says how it is used', async () => {
    expect(await hashslot(['--help'])).toMatchObject({
      code: 0,
      out: expect.stringContaining('usage: hashslot run FILE'),
    });
    expect(await hashslot([])).toMatchObject({
      code: 2,
      err: expect.stringMatching(/^usage: hashslot run FILE[^]*\n +hashslot open\n/),
    });
  });
  test.each([
    [['walk'], 'there is no command walk'],
    [['run'], 'a FILE is missing'],
    [['run', '/nowhere/x.txt'], 'cannot read /nowhere/x.txt: ENOENT'],
    [['run', '-', '--ledger', 'x.csv', '--seeds', '1..2'], '--ledger and --seeds cannot be used together'],
    [['run', '-', '--ledger', '/nowhere/x.csv'], 'cannot write /nowhere/x.csv: ENOENT'],
    [['run', '-', '--ledger', folder], `cannot write ${folder}: EISDIR`],
    [['run', '-', '--seed', '1', '--seeds', '1..2'], '--seed and --seeds cannot be used together'],
  ])('%j is refused', async (argv, words) => {
    expect(await hashslot(argv)).toMatchObject({ code: 2, out: '', err: expect.stringContaining(words) });
  });
});

/** What `npm test` runs. */
const SEEDS = Array.from({ length: 60 }, (_, i) => i + 1);
const BATCH = 30;

// A failing seed prints its transcript, which `hashslot run` replays.
describe('hashslot swarm: once faults stop, everything recovers', () => {
  test('of the 60 seeds here 40 are clusters, 20 of them with people at work, and 20 are other deployments', () => {
    const plans = SEEDS.map(drawFaultPlan);
    const count = (wanted: string, peopleToo = false): number =>
      plans.filter(
        ({ config: { deployment = 'cluster' }, peopleAtWork }) =>
          deployment === wanted && (peopleAtWork || !peopleToo),
      ).length;
    expect(count('cluster')).toBe(40);
    expect(count('cluster', true)).toBe(20);
    expect(count('sentinel')).toBe(10);
    expect(count('replication')).toBe(5);
    expect(count('standalone')).toBe(5);
  });
  test.for(SEEDS.filter((seed) => seed % BATCH === 1).map((first) => [first, first + BATCH - 1] as const))(
    'seeds %i to %i',
    { timeout: 300_000 },
    async ([first, last], { signal }) => {
      const count = last - first + 1;
      const outcome = await hashslot(['swarm', '--from', `${first}`, '--seeds', `${count}`], '', signal);
      expect(outcome).toEqual({ code: 0, out: `${count} seeds, 0 failed\n`, err: '' });
    },
  );
  test(
    'a seed that hangs is named, with the world that it drew, and those after it have their turn',
    { timeout: 60_000 },
    async () => {
      const { code, out } = await hashslot(['swarm', '--from', '5', '--seeds', '2', '--limit', '0']);
      expect(code).toBe(1);
      expect(out).toMatch(/^# seed 5: no end within 0 s of wall time\ncluster masters=\d .*seed=5\nat /m);
      expect(out).toContain('# seed 6: no end');
      expect(out).toContain('2 seeds, 2 failed\n');
    },
  );
});
