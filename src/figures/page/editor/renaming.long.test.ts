// A draft's options follow the keys, servers and marks that are renamed in its text.
import { expect, test } from 'vitest';
import { describeMistake, isMistake, runTranscript } from '../../../runs/transcript/index.ts';
import type { Options } from '../maker/options.ts';
import { compileTranscript } from './compile.ts';
import type { CompiledTranscript } from './compile.ts';
import { createRenameFollower, withoutRemovedNames } from './renaming.ts';

async function compiled(text: string): Promise<CompiledTranscript> {
  const result = await compileTranscript(text, {}, async (script) => {
    const done = runTranscript(script);
    return isMistake(done) ? { mistake: done } : done;
  });
  if (isMistake(result)) throw new Error(describeMistake(result));
  return result;
}

/** Returns the options after the text has gone through these versions. */
async function after(options: Options, ...texts: readonly string[]): Promise<Options> {
  const follow = createRenameFollower();
  const runs = await Promise.all(texts.map(compiled));
  return runs.slice(1).reduce((old, run, i) => follow(old, runs[i] ?? run, run), options);
}

const setting = (...keys: string[]) => ['cluster', ...keys.map((key) => `client c1 SET ${key} 1`)].join('\n');

test('a text that is replaced before it has run takes its keys along', () => {
  const options = { follow: 'name cart key:7' };
  expect(withoutRemovedNames(options, setting('name', 'cart'), setting('name'))).toEqual({
    follow: 'name key:7',
  });
});

test.each([
  ['a renamed key', 'a', setting('a', 'b'), setting('ax', 'b'), 'ax'],
  ['one of its two uses', 'a', setting('a', 'a', 'b'), setting('ax', 'a', 'b'), 'a ax'],
  ['a deleted key', 'a b', setting('a', 'b'), setting('b'), 'b'],
  ['a new key, if all were followed', 'a b', setting('a', 'b'), setting('a', 'b', 'c'), 'a b c'],
  ['no new key otherwise', 'a', setting('a', 'b'), setting('a', 'b', 'c'), 'a'],
  ['a key with a space', 'a b', setting('"a b"'), setting('"a c"'), 'a c'],
  ['a quoted key among others', '"a b" 키', setting('"a b"', '키'), setting('"a c"', '키'), '"a c" 키'],
  ['a key that no command names', 'key:7', setting('a'), setting('b'), 'key:7'],
])('%s', async (_, follow, before, now, expected) => {
  expect(await after({ follow }, before, now)).toEqual({ follow: expected });
});

test('a renamed server and a renamed mark', async () => {
  const text = 'replication\nserver old\nserver B master=old\nmark old';
  const options = await after({ only: 'old', until: 'old', t: '0s' }, text, text.replaceAll('old', 'new'));
  expect(options).toEqual({ only: 'new', until: 'new', t: '0s' });
});

const serving = (name: string) => `replication\nserver ${name}\nserver m10 master=${name}`;

test.each([
  ['actions', 'kill m1;  restart m1 ;kill m10', 'kill red;  restart red ;kill m10'],
  ['actions', 'cut m1 | m10; node m1#2 PING', 'cut red | m10; node red#2 PING'],
  ['actions', 'client c1 SET m1 m1; kil m1', 'client c1 SET m1 m1; kil red'],
  ['selected', 'm1', 'red'],
  ['only', 'm1,m10', 'red m10'],
  ['headline', 'm1 is gone, not m10. Poor m1.', 'red is gone, not m10. Poor red.'],
  ['title', 'm1이 종료됨', 'red이 종료됨'],
])('%s="%s" follows a renamed server', async (option, value, expected) => {
  expect(await after({ [option]: value }, serving('m1'), serving('red'))).toEqual({ [option]: expected });
});

test('the readers’ buttons follow a renamed key, but not in a value', async () => {
  const actions = 'client c1 SET a a; node n1 MGET b a; kill master-of:a; client c1  GET "b"';
  expect(await after({ actions }, setting('a'), setting('키'))).toEqual({
    actions: 'client c1 SET "키" a; node n1 MGET b "키"; kill master-of:키; client c1  GET "b"',
  });
});

test('the button for a deleted server stays', async () => {
  const options = { actions: 'kill m10' };
  expect(await after(options, serving('m1'), 'replication\nserver m1')).toEqual(options);
});

test('a half-typed name may equal a word of the headline, or another key, or be missing', async () => {
  const names = ['m1', 'master', 'master-1'].map(serving);
  expect(await after({ headline: 'm1 is the master' }, ...names)).toEqual({
    headline: 'master-1 is the master',
  });
  const keys = ['ab', 'a', '', 'c'].map((key) => `${setting('a')}\nclient c1 GET ${key}`);
  expect(await after({ follow: 'ab', actions: 'client c1 DEL ab' }, ...keys)).toEqual({
    follow: 'c',
    actions: 'client c1 DEL c',
  });
});
