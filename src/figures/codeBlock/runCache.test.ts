// Blocks share what was simulated, and each looks as if it were alone.
import { expect, test } from 'vitest';
import { isMistake } from '../../runs/transcript/index.ts';
import { createEmbedder } from './block.ts';
import type { Block } from './block.ts';

const block = (info: string, headline: string, last = 'kill n1'): Block => ({
  info,
  transcript: `replication seed=7\nclient c1 SET a 1\nmark set "${headline}"\nrun for=0.1s\n${last}\nrun for=0.1s`,
});

function drawn(embed: ReturnType<typeof createEmbedder>, given: Block) {
  const figure = embed(given);
  if (isMistake(figure)) throw new Error(figure.message);
  const { image, sources, run, warnings } = figure;
  return { image, sources, run, warnings };
}

const first = block('view=ring', 'n1 has a');

test('a translation has the run of the original', () => {
  const embed = createEmbedder({});
  const translated = block('view=ring lang=ko', 'n1에 a가 있습니다');
  expect(drawn(embed, translated).run.timeline).toBe(drawn(embed, first).run.timeline);
});

test.each([
  ['headline', block('view=ring lang=ko', 'n1에 a가 있습니다')],
  ['view', block('view=flow', 'n1 has a')],
  ['seed', block('view=ring seed=8', 'n1 has a')],
  ['end', block('view=ring until=killed', 'n1 has a')],
  ['action', block('view=ring', 'n1 has a', 'kill n2')],
])('a block with another %s is drawn as if it were alone', (_, other) => {
  const embed = createEmbedder({});
  drawn(embed, first);
  expect(drawn(embed, other)).toEqual(drawn(createEmbedder({}), other));
});
