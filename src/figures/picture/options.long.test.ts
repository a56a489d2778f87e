// The options that choose what a figure shows: several followed keys, a part of a sequence, and whose headline counts.
import { describe, expect, test } from 'vitest';
import { catalogue as en } from '../../i18n/en/index.ts';
import { sequenceTextsOf } from '../../i18n/lazy/sequence.ts';
import { NEWS_US } from '../../runs/timeline/results.ts';
import {
  describeMistake,
  isMistake,
  marksOf,
  parseTranscript,
  runTranscript,
} from '../../runs/transcript/index.ts';
import { figureOf, isTooMuch, movingFigureOf, viewNames } from './index.ts';
import type { FigureOptions, ViewName } from './index.ts';

type Options = Omit<FigureOptions, 'words'> & { readonly view?: ViewName };

function figuresOf(...lines: readonly string[]) {
  const script = parseTranscript(lines.join('\n'));
  if (isMistake(script)) throw new Error(describeMistake(script));
  const done = runTranscript(script);
  if (isMistake(done)) throw new Error(describeMistake(done));
  const run = { ...done.triple, at: done.triple.end };
  const marks = marksOf(script, done.instants);
  return {
    at: (name: string) => marks.find((mark) => mark.name === name)?.at,
    still: (options: Options) => figureOf(run, { words: en, marks, ...options }),
    moving: (options: Options) => movingFigureOf(run, { words: en, marks, ...options }),
  };
}

const THREE = 'cluster masters=3 replicas=0 seed=7';

/** The names above the bar. */
const pinsIn = ({ svg }: { svg: string }): string[] =>
  [...svg.matchAll(/(?:<tspan[^>]*>[^<]*<\/tspan>)+/g)].map(([name]) => name.replaceAll(/<[^>]*>/g, ''));

describe('several followed keys', () => {
  const tags = figuresOf(
    THREE,
    'run until=1s',
    'mark before',
    'run for=1s',
    'client c1 MSET user1:name Ada user1:cart 3',
    'mark apart',
    'run for=1s',
    'client c1 SET {user1}:name Ada',
    'client c1 SET {user1}:cart book',
  );
  const follow = '{user1}:name {user1}:cart';

  test('choose Shards, and each stands above the bar, stored or not', () => {
    expect(pinsIn(tags.still({ follow }))).toEqual(follow.split(' '));
    expect(pinsIn(tags.still({ follow, at: tags.at('before') }))).toEqual(follow.split(' '));
  });

  test('each have a line to their slot', () => {
    const linesIn = ({ svg }: { svg: string }) => svg.match(/<path d="M[^"Z]*"/gi)?.length ?? 0;
    const options = { view: 'shards', at: tags.at('before') } as const;
    const [two, one] = [follow, 'a'].map((keys) => linesIn(tags.still({ ...options, follow: keys })));
    expect(two).toBe((one ?? 0) + 1);
  });

  test('keep the numbers of their slots where their names are close', () => {
    const { svg } = figuresOf(THREE).still({ follow: 'cart:42:owner {cart:42}:items {cart:42}:total' });
    expect(svg.match(/>slot \d+/g)).toEqual(['>slot 9931', '>slot 15749']);
  });

  test('give way to the keys of a refused command', () => {
    const apart = tags.still({ follow, at: tags.at('apart') });
    expect(pinsIn(apart).toSorted()).toEqual(['user1:cart', 'user1:name']);
    expect(apart.svg).toContain('CROSSSLOT');
  });

  test('show the value of the one that was used last', () => {
    expect(tags.still({ follow, view: 'ring' }).svg).toMatch(/<desc>[^<]*\{user1\}:cart[^<]*book/);
  });

  test('are named on their servers, among many keys', () => {
    const { svg } = figuresOf(`${THREE} preload=300`).still({ follow: 'user:3 cart:1 order:2' });
    expect(/<desc>[^<]*/.exec(svg)?.[0].match(/\w+:\d+/g)).toEqual(
      expect.arrayContaining(['user:3', 'cart:1', 'order:2']),
    );
  });

  test.each([
    'client c1 SET "my key" 1',
    `client c1 EVAL "return redis.call('SET', 'my key', 1)" 0`,
    `terminal t1 redis-cli -c -p 7000 SET 'my key' 1`,
  ])('are one key with a space after %s', (line) => {
    const { still } = figuresOf(THREE, line, 'run for=1s');
    expect(still({ follow: 'my key' }).svg).toBe(still({ follow: 'my key', view: 'ring' }).svg);
    expect(pinsIn(still({ follow: 'my key', view: 'shards' }))).toEqual(['&quot;my key&quot;']);
    expect(pinsIn(still({ follow: '"my key" other' })).toSorted()).toEqual(['&quot;my key&quot;', 'other']);
  });
});

const ask = figuresOf(
  THREE,
  'client c1 SET {foo}a 1',
  'run until=1s',
  'node n2 CLUSTER SETSLOT 12182 IMPORTING <n3>',
  'node n3 CLUSTER SETSLOT 12182 MIGRATING <n2>',
  'node n3 MIGRATE 127.0.0.1 7001 {foo}a 0 1000',
  'mark moved',
  'run for=1s',
  'client c1 GET {foo}a',
  'mark asked "Of the mark"',
);

describe('a sequence diagram', () => {
  const textOf = (options: Options): string => ask.still({ ...options, view: 'sequence' }).mermaid ?? '';
  const arrowsIn = (text: string) => text.match(/(?<=>>p\d: ).*/g);

  test('begins at `from`, without a word about what came before', () => {
    const text = textOf({ from: ask.at('moved') });
    expect(arrowsIn(text)).toHaveLength(6);
    expect(text).not.toContain(sequenceTextsOf(en).earlier);
  });

  test('has lanes and no rows before `from`', () => {
    const text = textOf({ from: ask.at('asked'), at: ask.at('moved') });
    expect([arrowsIn(text), text.includes(' as n3')]).toEqual([null, true]);
  });

  test('has the servers of `only`, and the clients', () => {
    const text = textOf({ from: ask.at('moved'), only: ['n3'] });
    expect(text.match(/(?<= as ).*/g)).toEqual(['client', 'n3']);
    expect(arrowsIn(text)).toEqual([
      expect.stringMatching(/^GET/),
      expect.stringMatching(/^ASK \d+ \S+ \(n2\)$/),
    ]);
  });
});

test.each(viewNames)('a given headline replaces that of a mark in a still of %s', (view) => {
  expect(ask.still({ view }).title).toBe('Of the mark');
  expect(ask.still({ view, headline: 'Given' }).title).toBe('Given');
});

test('a moving figure shows a given headline where its marks have none', () => {
  const made = ask.moving({ headline: 'Given', from: ask.at('moved') });
  expect(isTooMuch(made) || made.alt).toBe('Given. Of the mark.');
});

test('a moving figure holds a write once the replica has it, but an explicit instant stays exact', () => {
  const { moving, at } = figuresOf(
    'replication replicas=1 seed=7',
    'run until=1s',
    'client c1 SET a 1',
    'mark set',
  );
  const endOf = (figure: ReturnType<typeof moving>) =>
    isTooMuch(figure) ? undefined : figure.frames.at(-1)?.at;
  expect(endOf(moving({}))).toBe((at('set') ?? 0) + NEWS_US);
  expect(endOf(moving({ at: at('set') }))).toBe(at('set'));
});
