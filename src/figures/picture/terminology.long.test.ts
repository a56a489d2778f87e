// One process draws figures with both words for a master, and never mixes them.
import { expect, test } from 'vitest';
import { catalogues } from '../../i18n/en/index.ts';
import { parseTranscript, runTranscript } from '../../runs/transcript/index.ts';
import type { FinishedTranscript, Script } from '../../runs/transcript/index.ts';
import { createEmbedder } from '../codeBlock/block.ts';
import type { EmbeddedFigure } from '../codeBlock/block.ts';
import type { PictureCache, PluginOptions } from '../codeBlock/options.ts';
import { movingFigureOf } from './index.ts';
import type { MovingFigure } from './index.ts';

const transcript = 'replication seed=7\nclient c1 SET a 1\nrun for=10ms';

/** Returns which of the two words a text has. */
const wordsIn = (text: string): string[] => ['master', 'primary'].filter((word) => text.includes(word));

/** Returns the title, the alt text and all pictures of a code block, as one text. */
function textOf({ player, image, sources }: EmbeddedFigure): string {
  const decode = (url = ''): string =>
    url.includes(';base64,') ? atob(url.replace(/^.*?,/, '')) : decodeURIComponent(url);
  const pictures = [image['src'], ...sources.map(({ srcset }) => srcset)].map(decode);
  return [player['title'], image['alt'], ...pictures].join('\n');
}

const drawBlock = (embed: ReturnType<typeof createEmbedder>, info: string) =>
  (embed({ info, transcript }) as EmbeddedFigure).animated(false);

test('a block takes its terms from its own line, or else from the plugin', () => {
  const embed = createEmbedder({ terms: 'primary' });
  const [inherited, own] = ['', 'terms=master'].map((info) => drawBlock(embed, info));
  expect([inherited, own].map((block) => block?.player['terms'])).toEqual(['primary', 'master']);
  expect([inherited, own].map((block) => block && wordsIn(textOf(block)))).toEqual([['primary'], ['master']]);
});

test('moving pictures that are kept between builds follow the terms of the plugin', () => {
  const kept = new Map<string, unknown>();
  const cache: PictureCache = <T>(key: string, draw: () => T) =>
    (kept.has(key) ? kept.get(key) : kept.set(key, draw()).get(key)) as T;
  const build = (options: PluginOptions) =>
    wordsIn(textOf(drawBlock(createEmbedder({ ...options, cache }), 'animate width=350')));
  expect([build({}), build({ terms: 'primary' })]).toEqual([['master'], ['primary']]);
  expect(kept.size).toBe(2);
});

test('other terms are refused', () => {
  expect(() => createEmbedder({ terms: 'leader' })).toThrow('terms: expected master or primary, not leader');
  expect(createEmbedder({})({ info: 'terms=leader', transcript })).toMatchObject({
    message: 'terms: expected master, primary, not leader',
  });
});

test('a moving figure has the word of its catalogue', () => {
  const { triple } = runTranscript(parseTranscript(transcript) as Script) as FinishedTranscript;
  const run = { ...triple, at: triple.end };
  const { frames } = movingFigureOf(run, { words: catalogues.primary }) as MovingFigure;
  expect(wordsIn(frames.map(({ svg }) => svg()).join(''))).toEqual(['primary']);
});
