// The line that an answer offers is typed as it is shown. It must not get the same error again.
import { expect, test } from 'vitest';
import { sweep } from '../../../../scripts/seeds.ts';
import { create, readCommand } from '../../../../src/engine/index.ts';
import type { Config, Instant, Note } from '../../../../src/engine/index.ts';
import { catalogue as en } from '../../../../src/i18n/en/index.ts';
import { chanceFrom } from '../../../../src/node/cli/swarm/faults.ts';
import { toBytes } from '../../../../src/runs/transcript/bytes.ts';
import { splitText } from '../../../../src/runs/transcript/words.ts';
import { adviceFor } from '../../../../src/story/answer/advice.ts';
import { answerOf } from '../../../../src/story/answer/index.ts';
import { createStateReader } from '../../../../src/story/state/headlessState.ts';
import { createStrip } from '../../../../src/worker/frames/strip.ts';
import { oneOf } from '../../runs/randomWorld.ts';

/** Returns a function that sends a command, and returns its answer with the offered line. */
function fieldIn(config: Partial<Config>) {
  const notes: Note[] = [];
  const simulation = create(config, 1, { listener: { note: (note) => notes.push(note), withContext: true } });
  const look = createStateReader(simulation, createStrip(), notes);
  return (argv: readonly string[], id = 'c1') => {
    simulation.act({ type: 'command', id, argv });
    simulation.runUntil((simulation.now + 50_000) as Instant);
    const facts = look();
    const { reply, advising } = answerOf(facts, en) ?? expect.fail();
    const keyPositions = readCommand({ kind: 'command', argv }).positions;
    const advice = advising && adviceFor(advising.reason, { ...advising, keyPositions, notes: facts.notes });
    return { reply, line: advice?.line };
  };
}

const wordsOf = (line = ''): readonly string[] => splitText(line) ?? expect.fail(`cannot be typed: ${line}`);

test.each([
  [['MGET user:42 user:43'], 'MGET {user}:42 {user}:43'],
  [['MSET a b b a'], 'MSET {tag}:a b {tag}:b a'],
  [['SET {u}:a 1', 'RENAME {u}:a b'], 'RENAME {u}:a {u}:b'],
  [['MGET 사용자:1 사용자:2'], 'MGET "{사용자}:1" "{사용자}:2"'],
  [['SET name Ada Lovelace EX 10'], 'SET name "Ada Lovelace" EX 10'],
  [['HSET user name Ada Lovelace'], 'HSET user name "Ada Lovelace"'],
  [['GETT name'], 'GET name'],
  [['SET a 1', 'LPUSH a x'], 'TYPE a'],
  [['GET a b c'], undefined],
  [['SUBSCRIB news'], undefined],
])('%s offers %s', (lines, wanted) => {
  const send = fieldIn({});
  const { line } = lines.map((each) => send(wordsOf(each))).at(-1) ?? expect.fail();
  expect(line).toBe(wanted);
  if (line) expect(send(wordsOf(line)).reply).not.toMatch(/^(?:ERR|CROSSSLOT|WRONGTYPE)/);
});

test('a transaction, a cursor and a script go on with the offered line', () => {
  const send = fieldIn({});
  send(['MULTI'], 'n1');
  expect(send(['PING'], 'n1').line).toBe('EXEC');
  send(['EXEC'], 'n1');
  const alone = fieldIn({ deployment: 'standalone', keys: 300, preload: 300 });
  expect(alone(['SCAN', '0', 'COUNT', '5']).line).toMatch(/^SCAN [1-9]\d* COUNT 5$/);
  const sha = send(['SCRIPT', 'LOAD', 'return 7'], 'n1').reply.replaceAll('"', '');
  const { line } = send(['EVALSHA', sha, '1', 'a']);
  expect(line).toBe('EVAL "return 7" 1 a');
  expect(send(wordsOf(line)).reply).toBe('(integer) 7');
});

const pieces = [
  'user',
  ':',
  ':',
  '{',
  '}',
  '{a}',
  '{}',
  ' ',
  '"',
  "'",
  '\\',
  '\n',
  '\0',
  '\xff',
  'a',
  toBytes('키'),
  toBytes('“'),
];
/** K is a key, and V a value. */
const shapes = [
  'MGET K K K K K K K K K K',
  'MSET K V K V',
  'DEL K K',
  'RENAME K K',
  'SMOVE K K V',
  'SUNIONSTORE K K K',
  'ZUNIONSTORE K 2 K K',
  'BITOP AND K K K',
  'EVAL return 2 K K V',
  'XREAD STREAMS K K 0 0',
  'SET K V x V',
  'APPEND K V V',
  'HSET K V V V',
];

test.each(sweep(40, 4))('the offered line of a random command no longer gets the error: seed %i', (seed) => {
  const chance = chanceFrom(seed);
  const word = (): string => Array.from({ length: chance(5) }, () => oneOf(chance, pieces)).join('');
  const send = fieldIn({});
  let offered = 0;
  for (const shape of [...shapes, ...shapes, ...shapes].map((each) => each.split(' '))) {
    const argv = shape.map((each) => (/^[KV]$/.test(each) ? word() : each));
    const { reply, line } = send(argv);
    if (!/^(?:CROSSSLOT|ERR syntax|ERR wrong number)/.test(reply)) continue;
    const advised = wordsOf(line ?? expect.fail(`no line for ${JSON.stringify(argv)}`));
    expect(send(advised).reply, line).not.toMatch(/^(?:CROSSSLOT|ERR syntax|ERR wrong number)/);
    offered++;
    const keysIn = (words: readonly string[]) => new Set(words.filter((_, at) => shape[at] === 'K'));
    if (!reply.startsWith('CROSSSLOT')) expect(advised.join(' ')).toBe(argv.join(' '));
    else {
      expect(keysIn(advised).size, line).toBe(keysIn(argv).size);
      for (const [at, each] of argv.entries())
        if (shape[at] === 'K') expect(advised[at]?.replace(/[{}]/g, '')).toContain(each.replace(/[{}]/g, ''));
        else expect(advised[at]).toBe(each);
    }
  }
  expect(offered).toBeGreaterThan(25);
});
