// Work for all twelve lessons, made and marked by the release with rules 3. It is marked again by today's program, also after
// a rule has been changed on purpose.
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { program } from '../../node/cli/testdata/program.ts';

const data = join(import.meta.dirname, '../testdata');
const released = readFileSync(join(data, 'marks-rules-3.txt'), 'utf8').trim().split(/\r?\n/);
const DRAW = "out.random('election'";

/** Node's option for the program with a longer delay before each election. */
function withLaterElections(ms: number): string {
  const hook = `import { registerHooks } from 'node:module';
    registerHooks({ load(url, context, next) {
      const loaded = next(url, context);
      const source = String(loaded.source).replaceAll(${JSON.stringify(DRAW)}, (draw) => '${ms} + ' + draw);
      return url.endsWith('.ts') ? { ...loaded, source } : loaded;
    } });`;
  return `--import=data:text/javascript,${encodeURIComponent(hook)}`;
}

/** Name, goal, predictions and actions of each row that is not as it was; and how many runs have another hash. */
async function changesBy(...nodeOptions: string[]) {
  const argv = [...nodeOptions, program, 'check', join(data, 'class-rules-3.txt'), '--csv'];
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
  expect((await changesBy()).changed).toEqual([]);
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
