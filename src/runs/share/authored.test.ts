// Marks, the end and the names of a transcript survive in links, files and copies. Real names stay hidden.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Instant } from '../../engine/record.ts';
import { copyRun, headlineAt, parseTranscript, runTranscript } from '../transcript/index.ts';
import type { FinishedTranscript, Script } from '../transcript/index.ts';
import { readableTranscript } from '../transcript/readable.ts';
import { authoredIn, authoredUpTo } from './authored.ts';
import { authoredOf } from './readAuthored.ts';
import { printLink } from './codec.ts';
import { readLink } from './readLink.ts';
import { printFile, readFile } from './file.ts';
import { nameless } from '../privacy/nameless.ts';
import { hasNames } from '../privacy/privateNames.ts';
import { limits } from './refusal.ts';
import { RULES } from './rules.ts';
import { printRun } from './printRun.ts';
import { readRun } from './run.ts';
import type { SharedRun } from './run.ts';
import { readView } from './sharedView.ts';

function runOf(text: string): SharedRun & { readonly end: Instant } {
  const script = parseTranscript(text) as Script;
  const { triple, hash, instants } = runTranscript(script) as FinishedTranscript;
  return {
    ...authoredOf(script, instants),
    ...triple,
    at: triple.end,
    hash,
    rules: RULES,
    view: readView(null),
  };
}

const run = runOf(readFileSync(new URL('testdata/marked.txt', import.meta.url), 'utf8'));

test("a link, a file and a copy keep an author's marks, end and names", async () => {
  expect(run.marks?.map(({ name }) => name)).toEqual(['start', 'apart', 'back']);
  expect(hasNames(run)).toBe(false);
  expect(await readLink((await printLink(run)) ?? '')).toEqual(run);
  expect(readFile(printFile(run))).toEqual(run);
  expect(runOf(copyRun(run))).toEqual(run);
});

test('real names stay hidden in whatever form they come back, and no mark gives them away', () => {
  const authored = runOf('replication\nserver cache-0 10.1.1.1:6379\nmark cache-0 "cache-0 is well"');
  const { isAuthored, ...pasted } = authored;
  expect([isAuthored, hasNames(runOf(copyRun(authored)))]).toEqual([true, false]);
  const copies = [copyRun(pasted), readableTranscript(pasted, pasted.marks)].map(runOf);
  for (const back of [readFile(printFile(pasted)) as SharedRun, ...copies]) {
    expect([hasNames(back), back.marks]).toEqual([true, authored.marks]);
    expect(printFile(nameless(back))).not.toMatch(/cache(?!-ttl)/);
  }
});

test("a person's action ends the marks, the headline and the span", () => {
  const { marks = [], ...rest } = authoredUpTo(run, 2e6);
  expect(marks.map(({ name }) => name)).toEqual(['start', 'apart', 'changed']);
  expect([headlineAt(marks, 2e6 - 1), headlineAt(marks, 2e6)]).toEqual(['B still says OK', null]);
  expect(rest).toEqual({ isAuthored: true });
  expect(authoredUpTo(run, 1e6).marks).toBeUndefined();
  const twice = authoredUpTo({ marks: [{ name: 'changed', at: 0, headline: 'a' }] }, 1);
  expect(readRun(printRun({ ...run, ...twice }))).toMatchObject(twice);
});

const mark = { name: 'a', at: 5 };
const many = Array.from({ length: limits.marks + 1 }, (_, i) => ({ name: `m${i}`, at: 0, headline: null }));

test.each([
  ['marks', 'a'],
  ['marks', [null]],
  ['marks', many],
  ['marks', [mark, mark]],
  ['marks', [mark, { name: 'b', at: 4 }]],
  ['marks', [{ ...mark, name: 'a b' }]],
  ['marks', [{ ...mark, at: 1e18 }]],
  ['marks', [{ ...mark, headline: 'a"\nkill n1' }]],
  ['marks', [{ ...mark, headline: 'a'.repeat(limits.headline + 1) }]],
  ['end', -1],
  ['end', '5s'],
])('wrong %s are refused, case %#', (field, value) => {
  expect(readRun({ ...printRun(run), [field]: value })).toMatchObject({ why: 'wrongValue', field });
});

test('a transcript beyond the limits still gives a link that opens', () => {
  const marks = [{ name: 'long', at: 0, headline: `\t${'😀'.repeat(limits.headline)}` }, ...many];
  const read = authoredIn(readRun(printRun({ ...run, marks })) as SharedRun);
  expect(read.marks).toHaveLength(limits.marks);
  expect(read.marks?.[0]?.headline).toMatch(/^ 😀+$/u);
});
