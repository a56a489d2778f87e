// The picture of a comparison has both worlds and the whole result, and its texts stay inside it.
import { expect, test } from 'vitest';
import { loadCatalogues } from '../../i18n/index.ts';
import { measurePair } from '../../runs/comparison/measurePair.ts';
import { cluster, cutOffMaster, kill, runOf, sentinel } from '../../runs/comparison/testdata/runs.ts';
import type { Fields } from '../../runs/comparison/testdata/runs.ts';
import { escapeHtml } from '../../runs/escapeHtml.ts';
import { estimateTextWidth } from '../../scene/diagram/fontSizes.ts';
import { describeResult } from '../../story/compare/resultText.ts';
import { carryOut } from '../picture/work.ts';
import { comparisonPicture, worldStills } from './picture.ts';

const runs = [runOf(sentinel, [2, kill('n1')]), runOf(cluster, [2, kill('n1')])] as const;
const result = measurePair({ runs });
const at = result?.until ?? 0;
const stillRuns = [
  { ...runs[0], at },
  { ...runs[1], at },
] as const;
const withoutSpaces = (text: string): string => text.replaceAll(/\s/g, '');

test.each([
  ['en', 'light', '<script>Sentinel</script> & Cluster', ['Sentinel', 'Cluster']],
  [
    'ko',
    'dark',
    '결제 서비스에는 센티널과 클러스터 중 무엇이 맞을까? '.repeat(3),
    ['min-replicas-to-write 1, min-replicas-max-lag 10', '클러스터'],
  ],
] as const)('%s, %s', async (language, theme, title, names) => {
  if (!result) throw new Error('the runs have no result');
  const words = (await loadCatalogues(language)).master;
  const text = describeResult(result, runs, names, words);
  const options = {
    words,
    theme,
    title,
    names,
    view: 'shards',
    described: { result, text },
  } as const;
  const worlds = await worldStills(stillRuns, options, carryOut);
  const { svg, width, height } = comparisonPicture(worlds, result.until, options);

  for (const world of worlds) expect(svg).toContain(world.svg);
  expect(svg).not.toContain('<script');
  const own = [...svg.slice(svg.lastIndexOf('</svg>', svg.length - 8)).matchAll(/<text([^>]*)>([^<]*)/g)];
  const written = withoutSpaces(own.map(([, , line]) => line).join(''));
  for (const part of [
    title,
    ...names,
    text.sentence,
    text.detail,
    text.restsOn.text,
    text.caveat,
    ...text.sides[1].counts.map((count) => count.text),
  ])
    expect(written).toContain(withoutSpaces(escapeHtml(part)));
  for (const [, attributes = '', line = ''] of own) {
    const number = (name: string): number => Number(new RegExp(` ${name}="([\\d.]+)"`).exec(attributes)?.[1]);
    const length = estimateTextWidth(line.replaceAll(/&#?\w+;/g, '?'), 'plain', number('font-size'));
    expect(number('x') + (attributes.includes('middle') ? length / 2 : length), line).toBeLessThan(width);
    expect(number('y'), line).toBeLessThan(height);
  }
});

test('both worlds have one scale of squares', async () => {
  const words = (await loadCatalogues('en')).master;
  const filled = (config: typeof sentinel | typeof cluster) => ({
    ...runOf({ ...config, keys: 1000, preload: 1000 }),
    at: 1_000_000,
  });
  const options = { words, names: ['A', 'B'], view: 'shards', described: null } as const;
  const worlds = await worldStills([filled(sentinel), filled(cluster)], options, carryOut);
  expect(worlds.map(({ ownScale }) => ownScale)).toEqual([20, 5]);
  for (const { svg } of worlds) expect(svg).toContain('1 square = 20 keys');
});

test('a loss stands beside the strip, and Flow draws both losses to one scale', async () => {
  const words = (await loadCatalogues('en')).master;
  const cutOff = (parameters: Fields) => ({
    ...runOf({ ...sentinel, app: 'orders', rate: 60, parameters }, [1, cutOffMaster], [16, { type: 'heal' }]),
    at: 35_000_000,
  });
  const both = [cutOff({}), cutOff({ 'min-replicas-to-write': '1', 'min-replicas-max-lag': '1' })] as const;
  const lossy = measurePair({ runs: both });
  if (!lossy) throw new Error('the runs have no result');
  const described = { result: lossy, text: describeResult(lossy, both, ['A', 'B'], words) };
  const options = { words, names: ['A', 'B'], view: 'flow', described } as const;
  const worlds = await worldStills(both, options, carryOut);
  const [a, b] = worlds.map(({ svg }) =>
    Math.max(...[...svg.matchAll(/>×(\d+)</g)].map(([, count]) => Number(count))),
  );
  expect(worlds[0].ownScale).toBeGreaterThan(worlds[1].ownScale ?? Infinity);
  expect([a, b]).toEqual([worlds[0].ownScale, worlds[0].ownScale]);
  const { svg } = comparisonPicture(worlds, 0, options);
  for (const { costs } of lossy.sides)
    expect(svg).toContain(`>${costs.ordersLost.toLocaleString('en')} lost, `);
});
