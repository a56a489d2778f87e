// What `hashslot lesson` prints about right and wrong lessons, and its exit code.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, sep } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { lesson } from './lesson.ts';
import { parseArguments } from '../../node/cli/options.ts';

const folder = mkdtempSync(join(tmpdir(), 'hashslot-lesson-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

function check(text: string, seeds = '1..2'): { code: number; out: string; err: string } {
  const file = join(folder, 'mine.md');
  writeFileSync(file, text);
  const said = { out: '', err: '' };
  vi.spyOn(process.stdout, 'write').mockImplementation((words) => Boolean((said.out += String(words))));
  vi.spyOn(process.stderr, 'write').mockImplementation((words) => Boolean((said.err += String(words))));
  const code = lesson(parseArguments([file, '--seeds', seeds], { files: 1, flags: [], values: ['seeds'] }));
  const plain = (words: string): string => words.replaceAll(folder + sep, '');
  return { code, out: plain(said.out), err: plain(said.err) };
}

const LESSON = `# Down (1 minute)

\`\`\`world
cluster masters=3 replicas=1 seed=7
run until=2s
\`\`\`

? n1 dies. What do the others know?
- * nothing yet {n1 up}
- all of it {n1 failed}

\`\`\`do
kill n1
\`\`\`

---

\`\`\`goal
n1 up, n2 dead
\`\`\`

\`\`\`solution
restart n1
\`\`\`
`;

test('each complaint is one line with its place, and with the seeds under which it came', () => {
  expect(check(LESSON)).toEqual({
    code: 1,
    out:
      'mine.md:9:18: "nothing yet" is right, but n1 up does not hold (seed 1; 2 of 2 seeds)\n' +
      'mine.md:19:8: the solution does not reach n2 dead (seed 1; 2 of 2 seeds)\n',
    err: '',
  });
});

test('a fact about a server that does not exist names it', () => {
  const { out } = check(LESSON.replace('n2 dead', 'n1 replica of n9').replace('n1 up', 'n8 up'));
  expect(out).toBe(
    'mine.md:9:18: there is no server n8 (seed 1; 2 of 2 seeds)\n' +
      'mine.md:19:8: there is no server n9 (seed 1; 2 of 2 seeds)\n',
  );
});

test('a refused action has its line in the lesson, and quotes of a word processor are named', () => {
  const wrong = LESSON.replace('restart n1', 'client c1 SET “a” b wait=no\nrestart n3');
  const { out, err } = check(wrong, '1..1');
  expect(out).toContain('mine.md:24:1: n3 ');
  expect(out).toContain('(seed 1)\n');
  expect(err).toContain('mine.md:23:15: “ is sent as it is');
});

test('a lesson that holds says so', () => {
  const right = LESSON.replace('{n1 up}', '{n1 dead}').replace('n1 up, n2 dead', 'n1 up');
  expect(check(right)).toEqual({ code: 0, out: 'mine.md: holds under 2 seeds\n', err: '' });
});

test('a lesson that cannot be read says where', () => {
  expect(check(LESSON.replace('kill n1', 'kil n1'))).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringMatching(/^mine\.md:13:1: expected /),
  });
});

test('a lesson that is too large for the page is refused, by its bytes', () => {
  expect(() => check(`${LESSON}\n${'가'.repeat(90_000)}`)).toThrow(/mine\.md: it is too large.* 256 kB/);
});
