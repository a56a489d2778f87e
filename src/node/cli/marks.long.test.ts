// Work for all twelve lessons, made and marked by the release with rules 3. It is marked again by today's program, and by copies
// of it in which a rule is changed on purpose.
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { bundled } from '../../../scripts/run-ts.mjs';

const data = join(import.meta.dirname, '../../lessons/testdata');
const released = readFileSync(join(data, 'marks-rules-3.txt'), 'utf8').trim().split(/\r?\n/);
const program = await bundled('src/node/cli/main.ts');
const DRAW = 'out.random("election"';

/** The program with a longer delay before each election. */
function withLaterElections(ms: number): string {
  const folder = mkdtempSync(`${dirname(program)}-changed-`);
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync(dirname(program), folder, { recursive: true });
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    /\.m?js$/.test(name),
  );
  for (const file of files.map((name) => join(folder, name)))
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(DRAW, `${ms} + ${DRAW}`));
  return join(folder, 'main.mjs');
}

/** Name, goal, predictions and actions of each row that is not as it was; and how many runs have another hash. */
async function changesBy(file: string) {
  const argv = [file, 'check', join(data, 'class-rules-3.txt'), '--csv'];
  const rows = (await promisify(execFile)(process.execPath, argv)).stdout.trim().split('\n').slice(1);
  expect(rows).toHaveLength(released.length);
  return {
    changed: rows.map((row) => row.split(',').slice(1, 5).join()).filter((mark, i) => mark !== released[i]),
    otherHashes: rows.filter((row) => row.includes('another version of Hashslot')).length,
  };
}

const unjudged = (marks: readonly string[]) =>
  marks.map((mark) => mark.replace(/(not )?reached/, 'cannot be judged'));

test('every mark is as it was', { timeout: 300_000 }, async () => {
  expect((await changesBy(program)).changed).toEqual([]);
});

test(
  'with elections 100 ms later, work that did not depend on luck stays solved',
  { timeout: 300_000 },
  async () => {
    const { changed, otherHashes } = await changesBy(withLaterElections(100));
    expect(otherHashes).toBeGreaterThan(10);
    const failedAttempts = released.filter((mark) => mark.includes('not reached') && !mark.endsWith(',0'));
    // In this one, n1 won an election just before its restarted master was trusted again.
    const lucky = released.filter((mark) => mark.startsWith('failover lucky'));
    for (const mark of changed) expect(unjudged([...failedAttempts, ...lucky])).toContain(mark);
  },
);

test(
  'with elections 8 s later, work that misses its goal cannot be judged',
  { timeout: 300_000 },
  async () => {
    const { changed } = await changesBy(withLaterElections(8000));
    expect(changed).toContain('majority solution,cannot be judged,3 of 3,2');
    for (const mark of changed) expect(unjudged(released)).toContain(mark);
  },
);
