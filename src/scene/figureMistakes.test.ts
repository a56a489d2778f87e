import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseFigureScript } from '../runs/transcript/figureScript.ts';
import { isMistake } from '../runs/transcript/index.ts';
import { checkedFigureFields, figureMistakes } from './figureMistakes.ts';

function mistakes(values: Record<string, string>, world = 'cluster masters=3 replicas=1'): string[] {
  const script = parseFigureScript(world);
  if (isMistake(script)) throw new Error(script.message);
  return figureMistakes(new URLSearchParams(values), { config: script.world.config, actions: [] }).map(
    ({ field, line, column, message }) => `${field}:${line}:${column}: ${message}`,
  );
}

test.each<[Record<string, string>, RegExp]>([
  [{ until: 'promted' }, /^until:1:1: expected .*, not promted$/],
  [{ until: 'socketReply' }, /^until:1:1: .*cannot stop/],
  [{ actions: 'kill n1; kill n9' }, /^actions:1:15: there is no n9$/],
  [{ actions: 'kill n1;\n  kil n2' }, /^actions:2:3: expected .*not kil/],
  [{ actions: 'cut n1 | n2 s1' }, /^actions:1:13: there is no s1$/],
  [{ selected: ' n7' }, /^selected:1:2: there is no n7$/],
])('%j has one mistake', (values, mistake) => {
  expect(mistakes(values)).toEqual([expect.stringMatching(mistake)]);
});

test.each<[Record<string, string>, string?]>([
  [{ until: ' odown', selected: 'S3', actions: 'kill s1' }, 'sentinel'],
  [{ until: 'outcome', actions: 'add;kill n7;client c1 SET a b;node n1#2 PING;cut n1 | *;heal;' }],
  [{ selected: 'a', actions: 'kill a' }, 'cluster\nserver a 10.0.1.1:6379 slots=0-16383'],
])('%j has none', (values, world) => {
  expect(mistakes(values, world)).toEqual([]);
});

test('every mistake lies within its value', async () => {
  const word = fc.oneof(fc.constantFrom('kill', 'cut', 'n1', 'n9', '|', ';', '\n', 'node', '"'), fc.string());
  await fc.assert(
    fc.property(fc.constantFrom(...checkedFigureFields), fc.array(word), (field, words) => {
      const value = words.join(' ');
      for (const mistake of mistakes({ [field]: value })) {
        const [, line = 0, column = 0] = mistake.split(':').map(Number);
        expect(column).toBeGreaterThan(0);
        expect(column).toBeLessThanOrEqual((value.split('\n')[line - 1]?.length ?? -1) + 1);
      }
    }),
    { numRuns: 500 },
  );
});

test('a transcript that would compute for hours is refused before it starts', () => {
  expect(parseFigureScript('cluster\nrun for=50m\n run for=11m')).toMatchObject({ line: 3, column: 2 });
});
