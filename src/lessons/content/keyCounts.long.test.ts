// Masters show how many keys they hold, so the numbers in the lessons have to be those of the picture.
import { expect, test } from 'vitest';
import { isMistake, parseTranscript, runTranscript } from '../../runs/transcript/index.ts';
import { crc16, create } from '../../engine/index.ts';
import type { Note, Simulation } from '../../engine/index.ts';
import { languageCodes } from '../../runs/languages.ts';
import { builtInLessons } from '../builtIn.ts';

/** The run after so many steps of a lesson's first part. */
function after(name: string, steps: number): Simulation {
  const part = builtInLessons('en').get(name)?.parts[0];
  const done = part?.steps.slice(0, steps).flatMap(({ does }) => does?.lines ?? []) ?? [];
  const script = parseTranscript([...(part?.world.lines ?? []), ...done].join('\n'));
  const made: Simulation[] = [];
  if (!isMistake(script))
    runTranscript(script, {
      create: ({ config, seed }, listener) => (made[0] = create(config, seed, { listener })),
    });
  return made[0] as Simulation;
}

test.each([
  ['alone', 0, 3],
  ['replica', 0, 4],
  ['slots', 1, 300],
  ['slots', 2, 302],
  ['slots', 4, 303],
])('in %s, after %i steps, the masters hold %i keys', (name, steps, keys) => {
  const masters = after(name, steps)
    .survey()
    .nodes.filter(({ role }) => role === 'master');
  expect(masters.reduce((sum, node) => sum + node.keys, 0)).toBe(keys);
});

test('the failover in the lesson on lost writes ends when all slots are served again', () => {
  const { ring } = after('lost', 2).survey();
  expect(ring.filter(({ blocker }) => blocker)).toEqual([]);
});

function keysIn(world: string): readonly string[] {
  const script = parseTranscript(
    [world, ...['n1', 'n2', 'n3'].map((name) => `node ${name} KEYS *`)].join('\n'),
  );
  const notes: Note[] = [];
  if (!isMistake(script)) runTranscript(script, { onNote: (note) => notes.push(note) });
  return notes.flatMap((note) =>
    note.type === 'reply' ? (JSON.stringify(note.reply).match(/\w+:\d+/g) ?? []) : [],
  );
}

test.for(languageCodes)(
  'the lesson on slots counts the keys that a fourth server moves, in %s',
  (language) => {
    const part = builtInLessons(language).get('slots')?.parts[1];
    const [modulo, rebalance] = part?.steps ?? [];
    const hashes = keysIn(part?.world.lines[0] ?? '').map((key) => crc16(key, 0, key.length));
    expect(hashes).toHaveLength(1000);
    expect(modulo?.because.join()).toContain(`${hashes.filter((hash) => hash % 3 !== hash % 4).length}`);
    const [fact] = rebalance?.question?.answers.find(({ isRight }) => isRight)?.facts ?? [];
    expect(fact?.text).toBe(`n4 keys = ${rebalance?.outcome?.match(/\d{3}/)?.[0]}`);
  },
);
