// How long the parts of a moving figure are shown.
import { expect, test } from 'vitest';
import { english } from '../../i18n/index.ts';
import {
  describeMistake,
  isMistake,
  marksOf,
  parseTranscript,
  runTranscript,
} from '../../runs/transcript/index.ts';
import { isTooMuch, movingFigureOf } from './index.ts';

/** The ms for which each headline stands. */
function durationsOf(...lines: readonly string[]): ReadonlyMap<string, number> {
  const script = parseTranscript(lines.join('\n'));
  if (isMistake(script)) throw new Error(describeMistake(script));
  const done = runTranscript(script);
  if (isMistake(done)) throw new Error(describeMistake(done));
  const options = { words: english, view: 'flow', from: 0, marks: marksOf(script, done.instants) } as const;
  const figure = movingFigureOf({ ...done.triple, at: done.triple.end }, options);
  const durations = new Map<string, number>();
  for (const { svg, ms } of isTooMuch(figure) ? [] : figure.frames) {
    const title = /<title>(.*?)</.exec(svg())?.[1] ?? '';
    durations.set(title, (durations.get(title) ?? 0) + ms);
  }
  return durations;
}

test('a mark that lasts a microsecond stands long enough to be read', () => {
  const durations = durationsOf(
    'standalone',
    'run for=1s',
    'mark a "Brief"',
    'run for=1us',
    'mark b "Last"',
    'run for=1s',
  );
  expect(durations.get('Brief')).toBeGreaterThan(1000);
});

test('a wait in which nothing happens is short, also at the start', () => {
  const durations = durationsOf(
    'standalone',
    'run for=5s',
    'mark a "Calm"',
    'run for=5s',
    'kill n1',
    'mark b "Dead"',
  );
  expect([...durations.keys()].slice(1)).toEqual(['Calm', 'Dead']);
  expect(Math.max(...[...durations.values()].slice(0, 2))).toBeLessThan(2000);
});
