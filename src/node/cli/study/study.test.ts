// `hashslot study` as a person starts it: tables, exit codes, and shards that come to the same as one machine.
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { bundled } from '../../../../scripts/run-ts.mjs';

const folder = mkdtempSync(join(tmpdir(), 'hashslot-study-'));
afterAll(() => rmSync(folder, { recursive: true }));
const held = { program: '' };
beforeAll(async () => {
  held.program = await bundled('src/node/cli/main.ts');
});

const inFolder = (name: string): string => join(folder, name);
const STORY =
  'cluster masters=3 replicas=1 cluster-node-timeout=500 seed=1\nrun until=1s\nkill n1\nrun until=9s\n';
writeFileSync(inFolder('story.txt'), STORY);

interface Ended {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** `onOut` hears the output as it comes, and may end the program. */
function study(words: readonly string[], onOut?: (out: string, child: ChildProcess) => void): Promise<Ended> {
  const child = spawn(process.execPath, [held.program, 'study', ...words], { cwd: folder });
  const said = { out: '', err: '' };
  child.stdout.on('data', (bytes: Buffer) => {
    said.out += bytes.toString();
    onOut?.(said.out, child);
  });
  child.stderr.on('data', (bytes: Buffer) => void (said.err += bytes.toString()));
  return new Promise((done) => void child.on('close', (code) => done({ code, ...said })));
}

test('settings are compared under the same seeds, whatever the number of threads', async () => {
  const words = ['story.txt', '--runs', '6', '--vary', 'cluster-node-timeout=500,1000'];
  const [one, three] = await Promise.all([
    study([...words, '--threads', '1']),
    study([...words, '--threads=3']),
  ]);
  expect(three).toEqual(one);
  expect(one).toMatchObject({ code: 0, err: '' });
  expect(one.out).toMatch(/^6 runs for each setting, seeds 1 to 6\n/);
  expect(one.out.match(/^cluster-node-timeout=\d+|n4 in 6 runs/gm)).toEqual([
    'cluster-node-timeout=500',
    'n4 in 6 runs',
    'cluster-node-timeout=1000',
    'n4 in 6 runs',
  ]);
});

test('a run that matches --fail ends it with 1, and with a transcript of that run', async () => {
  const { code, out } = await study([
    'story.txt',
    '--runs',
    '3',
    '--fail',
    'lost > 0',
    '--fail',
    'outage > 1ms',
  ]);
  expect(code).toBe(1);
  expect(out).toMatch(
    /\n# outage > 1ms in 3 runs\. The worst is seed [123]:\n#.*\ncluster .*seed=[123] show=killed,fail,promoted\nrun until=1s\n/,
  );
  expect((await study(['story.txt', '--runs', '3', '--fail', 'lost > 0'])).code).toBe(0);
});

test('an action that is refused under some seed names its line', async () => {
  writeFileSync(inFolder('twice.txt'), 'cluster\nkill n1\nkill n1\n');
  const { code, err } = await study(['twice.txt', '--runs', '2', '--threads', '1']);
  expect([code, err]).toEqual([2, expect.stringMatching(/^hashslot: line 3, column 1: .*\(seed 1\)\n$/)]);
});

/** Ends the program by a signal as soon as it has printed its first run. */
function endedBy(signal: NodeJS.Signals): (out: string, child: ChildProcess) => void {
  let isSent = false;
  return (out, child) => {
    if (!isSent && out.includes('"seed"')) isSent = child.kill(signal);
  };
}

test('Ctrl-C prints what is done, and the same command goes on there', async () => {
  const words = ['story.txt', '--runs', '150', '--threads', '1', '--json'];
  const keeping = [...words, '--keep', 'kept.jsonl'];
  const { code, out } = await study(keeping, endedBy('SIGINT'));
  const done = Number(/"done":(\d+)/.exec(out)?.[1]);
  expect(code).toBe(130);
  expect(done).toBeGreaterThan(0);
  expect(done).toBeLessThan(150);
  const [continued, whole] = [await study(keeping), await study(words)];
  expect(continued).toEqual(whole);
  const kept = readFileSync(inFolder('kept.jsonl'), 'utf8').match(/"seed":\d+/g) ?? [];
  expect(kept).toHaveLength(150);
});

const SHARDS = 16;

test(
  'sixteen shards, one of them ended in the middle, come to the same as one machine',
  { timeout: 200_000 },
  async () => {
    const words = [
      'story.txt',
      '--runs',
      '48',
      '--from-seed',
      '50',
      '--vary',
      'cluster-node-timeout=400,500',
    ];
    const shard = (i: number, onOut?: (out: string, child: ChildProcess) => void): Promise<Ended> =>
      study([...words, '--shard', `${i}/${SHARDS}`, '--threads', '1', '--keep', `${i}.jsonl`], onOut);
    expect((await shard(5, endedBy('SIGKILL'))).code).toBeNull();
    const indexes = Array.from({ length: SHARDS }, (_, i) => i + 1);
    for (const i of indexes.filter((index) => index % 2 === 1))
      expect((await Promise.all([shard(i), shard(i + 1)])).map(({ code }) => code)).toEqual([0, 0]);
    const files = indexes.map((i) => `${i}.jsonl`);
    expect(await study(['--merge', ...files, '--json'])).toEqual(await study([...words, '--json']));
  },
);
