// A picture that stands alone: the page's own shapes and colours, in a small file that asks for nothing else.
import { expect, test } from 'vitest';
import { stage as en } from '../../i18n/en/stage';
import { stage as ko } from '../../i18n/ko/stage';
import { createStill } from './still';
import { election, moments, partition } from '../diagram/testdata/moments';
import { inputAfter } from '../diagram/testdata/played';

const draw = createStill({ width: 640, height: 430 });

test('shows what the scene shows', () => {
  const { svg, scene } = draw(election, 'n4 asks for votes');
  expect(svg).toContain('<title>n4 asks for votes</title>');
  const texts = [...svg.matchAll(/<text[^>]*>([^<]+)</g)].map(([, text]) => text);
  for (const { name, label } of scene.nodes)
    expect(texts).toEqual(expect.arrayContaining([name, ...(label?.lines ?? []).map(({ text }) => text)]));
  expect(svg.match(/data-look="candidate"/g)).toHaveLength(1);
  expect(svg.match(/class="hs-crown"/g)).toHaveLength(2); // n1 is dead, n4 is not master yet
});

test.for([
  [en, 'at risk'],
  [ko, '위험'],
] as const)(
  'draws every line of a pile, which says at each width that its writes are at risk (%#)',
  ([texts, risk]) => {
    const input = inputAfter(
      'sentinel replicas=2 rate=50 seed=7',
      'run for=2s',
      'cut n1 | n2 n3 s1 s2 s3',
      'run for=9s',
    );
    const piles = [320, 350, 390, 430, 640].flatMap((width) => {
      const { svg, scene } = createStill({ width, height: 340 })({ ...input, texts }, '');
      return (scene.data?.piles ?? []).map(({ lines }) => ({ svg, lines }));
    });
    expect(piles.some(({ lines }) => lines.length > 2)).toBe(true);
    for (const { svg, lines } of piles) {
      expect(lines.join(' ')).toContain(risk);
      expect(lines.filter((line) => !svg.includes(`>${line}</text>`))).toEqual([]);
    }
  },
);

test('has a colour for everything that it names, light and dark', () => {
  const { svg } = draw(election, '');
  const [, style = ''] = /<style>(.*?)<\/style>/.exec(svg) ?? [];
  const asked = [...style.matchAll(/var\((--[\w-]+)/g)].map(([, name]) => name);
  const given = new Set([...style.matchAll(/(--[\w-]+):/g)].map(([, name]) => name));
  expect(asked.filter((name) => !given.has(name))).toEqual([]);
  expect(style).toMatch(/:root\{[^}]*--hs-paper:#fbfaf7/);
  expect(style).toMatch(/:root:target\{[^}]*--hs-paper:#0f1318/);
});

test('keeps text as text', () => {
  const [asked] = election.exchanges;
  const exchanges = asked ? [{ ...asked, text: 'GET <b>&' }] : [];
  const { svg } = draw({ ...election, exchanges }, '"<script>"');
  expect(svg).toContain('<title>&quot;&lt;script&gt;&quot;</title>');
  expect(svg).toContain('>GET &lt;b&gt;&amp;</text>');
});

test('says the words of a cut once, clear of the edge', () => {
  const texts = { ...partition.texts, cut: () => 'nothing passes' };
  const { svg, scene } = createStill({ width: 350, height: 430 })({ ...partition, texts }, '');
  expect(Math.abs((scene.walls[0]?.words?.x ?? 0) - 175)).toBeLessThan(135);
  expect(svg.match(/>nothing passes</g)).toHaveLength(1);
});

test.for(Object.entries(moments).filter(([, { nodes }]) => nodes.length <= 40))(
  'is small, whole and needs no other file: %s',
  ([, input]) => {
    const { svg } = draw(input, '');
    expect(svg.length).toBeLessThan(30_000);
    expect(svg).not.toMatch(/NaN|undefined|null|url\(|href/);
    const open = [...svg.matchAll(/<(\w+)[^>]*(?<!\/)>/g)].map(([, name = '']) => name);
    const closed = [...svg.matchAll(/<\/(\w+)>/g)].map(([, name = '']) => name);
    expect(closed.toSorted()).toEqual(open.toSorted());
  },
);
