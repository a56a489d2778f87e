// Runs with a terminal that earlier releases have saved. testdata/screens has what those releases showed, and is never rewritten.
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Instant, TimedAction } from '../../engine/record';
import { copyRun, parseTranscript, runTranscript } from '../transcript';
import type { Script } from '../transcript';
import { parseTimed, printTimed } from '../transcript/timed';
import { printLink } from './codec';
import { readLink } from './readLink';
import { printFile, readFile } from './file';
import { printKept } from './printRun';
import { readKept } from './kept';
import type { KeptRun } from './kept';
import { asWrittenUnder } from './oldTranscripts';
import { RULES } from './rules';
import type { SharedRun } from './run';
import { replayed } from './testdata/replayed';

const data = join(import.meta.dirname, 'testdata');
const read = (path: string): string => readFileSync(join(data, path), 'utf8');
const open = async (name: string) =>
  (await readLink(
    read(`released/${name}.link.txt`)
      .trim()
      .replace(/^[^#]*#/, ''),
  )) as SharedRun;
const typed = (at: number, line: string): TimedAction => ({
  at: at as Instant,
  action: { type: 'type', id: 't1', line },
});

function keptTimeline({ beside: _, ...run }: SharedRun) {
  const branches = [{ id: 1, parent: null, name: '', shared: 0, forkedAt: 0, own: run.timeline }];
  return (readKept(printKept({ ...run, preset: null, current: 1, given: 0, branches })) as KeptRun)
    .branches[0]?.own;
}

describe.each(readdirSync(join(data, 'screens')).map((file) => file.replace('.txt', '')))('%s', (name) => {
  test('[T19] shows what it showed, and has its hash', async () => {
    const run = await open(name);
    expect(replayed(run)).toEqual({ screen: read(`screens/${name}.txt`), hash: run.hash });
  });

  test('is the same as a file and as a kept run, and when it is shared again', async () => {
    const run = await open(name);
    const timeline = run.timeline.map(({ at, action }) =>
      action.type === 'type' ? typed(at, action.line) : { at, action },
    );
    for (const stored of [
      { ...run, timeline },
      { ...run, rules: RULES },
    ]) {
      expect(readFile(printFile(stored))).toMatchObject({ timeline: run.timeline });
      expect(await readLink((await printLink(stored)) ?? '')).toMatchObject({ timeline: run.timeline });
      expect(keptTimeline(stored)).toEqual(run.timeline);
    }
    const script = parseTranscript(copyRun({ ...run, end: run.at as Instant })) as Script;
    expect(runTranscript(script)).toMatchObject({ hash: run.hash });
  });
});

test("a line that is typed into an old run gets today's shell", async () => {
  const run = await open('rules-4-shell-elsewhere');
  const timeline = [...run.timeline, typed(run.at, 'if true; then expr 40 + 2; fi')];
  const shared = readFile(printFile({ ...run, timeline, rules: RULES })) as SharedRun;
  expect(replayed(shared).screen).toMatch(/while is not supported[^]*\n42\n/);
});

test('a line may end in words that look like its rules', () => {
  const timed = typed(0, 'echo shell-rules=4');
  expect(parseTimed(printTimed(timed))).toEqual(timed);
});

describe('a stored transcript', () => {
  const text = [
    'lab seed=7',
    '# A script',
    '$ cat > f <<EOF show=printed,answered',
    '>   printf "é\\n" show=a b',
    '>',
    '> EOF',
    'at 1s terminal t2 sh f show=none',
    'run for=2s',
  ].join('\n');
  const meaningOf = (transcript: string) =>
    (parseTranscript(transcript) as Script).lines.map(({ statement, show }) => ({ statement, show }));

  test('[T19] gets the mark on each typed line, and nothing else changes', () => {
    const expected = meaningOf(text);
    for (const { statement } of expected)
      if (statement && 'action' in statement) Object.assign(statement.action, { shellRules: 6 });
    expect(meaningOf(asWrittenUnder(6, text))).toEqual(expected);
  });

  test('[T19] of rules 7 is marked if it runs a benchmark', () => {
    const benchmark = 'lab\n$ redis-benchmark --cluster';
    expect(meaningOf(asWrittenUnder(7, benchmark))[1]?.statement).toMatchObject({
      action: { line: 'redis-benchmark --cluster', shellRules: 7 },
    });
    expect(asWrittenUnder(RULES, benchmark)).toBe(benchmark);
  });

  test.each([
    'cp -r live backup',
    'mv live/appendonlydir backup',
    'cat dump.rdb > copy',
    'tar czf b.tgz live',
  ])('[T19] of rules 7 is marked if it copies or packs data files: %s', (line) => {
    expect(meaningOf(asWrittenUnder(7, `lab\n$ ${line}`))[1]?.statement).toMatchObject({
      action: { line, shellRules: 7 },
    });
  });

  test.each([
    [7, text],
    [6, text.replace('printf', 'echo')],
    [6, 'cluster\r\ncut n1 | n2 \r\n$ redis-cli info | head -3'],
  ])('keeps its bytes if it means the same: %#', (rules, same) => {
    expect(asWrittenUnder(rules, same)).toBe(same);
  });
});
