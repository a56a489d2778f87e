// What the prose of a lesson becomes: formatted where that is safe, and otherwise shown as written.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { definitionsIn, parseBlocks, parseLines, plainText } from './markdown.ts';
import type { Markup } from './markup.ts';

/** An element is printed as tag=attribute‹content›. */
const print = (nodes: readonly Markup[]): string =>
  nodes
    .map((node) =>
      typeof node === 'string'
        ? node
        : `${[node.tag, ...Object.values(node.attributes)].join('=')}‹${print(node.children)}›`,
    )
    .join('');
const blocks = (text: string): string => print(parseBlocks([text]));
const line = (text: string): string => print(parseLines([text]).flat());

test.each([
  ['one\ntwo\n\nthree\\\nfour', 'p‹one two›p‹threebr‹›four›'],
  ['- A\n  - B\n- C', 'ul‹li‹Aul‹li‹B›››li‹C››'],
  ['3. A\n\n   B', 'ol=3‹li‹p‹A›p‹B›››'],
  ['> A', 'blockquote‹p‹A››'],
  ['~~~sh\n**a**\n  <!-- b -->\n~~~', 'pre‹code‹**a**\n  <!-- b -->››'],
  ['Type:\n\n    PING', 'p‹Type:›pre‹code‹PING››'],
  ['| a<!-- b --> |\n|---|', 'pre‹code‹| a |\n|---|››'],
  ['<div>\n**A**\n</div>', 'p‹<div> strong‹A› </div>›'],
  ['A<!-- the answer is B -->.', 'p‹A.›'],
])('blocks: %j', (text, expected) => expect(blocks(text)).toBe(expected));

test.each([
  ['*A* _B_ **C** __D__ `*E*`', 'em‹A› em‹B› strong‹C› strong‹D› code‹*E*›'],
  ['***A*** **_B_** **C *D* E** **F *G***', 'em‹strong‹A›› strong‹em‹B›› strong‹C em‹D› E› strong‹F em‹G››'],
  ['**마스터(n1)**가 **`OK`**를 **50%**만', 'strong‹마스터(n1)›가 strong‹code‹OK››를 strong‹50%›만'],
  ['*복제본(n4)*이 곧**"승격"**됩니다', 'em‹복제본(n4)›이 곧strong‹"승격"›됩니다'],
  ['**Note: **text', 'strong‹Note: ›text'],
  ['\\*\\*A\\*\\* &lt;', '**A** <'],
  ['[A](https://redis.io/ "B")', 'a=https://redis.io/=B‹A›'],
  ['<ada@example.org>', 'a=mailto:ada@example.org‹ada@example.org›'],
  ['[A](?lesson=lost)', 'a=?lesson=lost‹A›'],
  ['[A](//example.org/a)', 'a=https://example.org/a‹A›'],
  ['![A ring](http://example.org/a.png)', 'a=http://example.org/a.png‹A ring›'],
  ['![](a.png)', 'a=a.png‹a.png›'],
  ['[![A](a.png)](b/)', 'a=b/‹A›'],
])('a line: %s', (text, expected) => expect(line(text)).toBe(expected));

test.each([
  'REPLICATE <n1> at <host:port>',
  '<script>alert(1)</script> <img src=x onerror=alert(1)>',
  'cut n1 | *, then cut n2 | *.',
  'cut n1 | *로 끊고 cut n2 | *를',
  'user:*와 order:*를',
  'master_repl_offset on __sentinel__:hello and __keyspace@0__:a',
  '[n1]: dead',
  '> 5 seconds',
  '1. of all',
  '[A](javascript:alert(1))',
  '[A](< JaVa&#9;Script&colon;alert(1)>)',
  '[A](java&#x2060;script:alert(1))',
  '![A](data:image/png,a)',
  '[A](file:///a) [B](blob:https://site.invalid/a) [C](http://)',
])('shown as written: %s', (text) => expect(line(text)).toBe(text));

test('a link may be defined elsewhere in the lesson, and is checked like any other', () => {
  const definitions = definitionsIn('Text\n\n[Spec]: learn/\n[bad]: javascript:alert(1)');
  const nodes = parseBlocks(['[A][spec] [bad]', definitions], { definitions, root: '../' });
  expect(print(nodes)).toBe('p‹a=../learn/‹A› [bad]›');
});

test('plain text has the words alone', () => {
  expect(plainText('`WAIT` is **no** [cure](a/).\n\nWhy?')).toBe('WAIT is no cure. Why?');
});

test('whatever the text, no word is lost and no link has a script', async () => {
  const scraps = [
    '*',
    '**',
    '_',
    '`',
    '[',
    ']',
    '![',
    '](a/)',
    '](javascript:a)',
    '<',
    '>',
    '\\',
    '\n',
    '\n\n',
    '- ',
    ' ',
    '한',
  ];
  const texts = fc
    .array(fc.constantFrom(...scraps), { maxLength: 40, size: 'max' })
    .map((some) => some.join(''));
  await fc.assert(
    fc.property(texts, (text) => {
      fc.pre(!text.includes('```')); // the name of a language is not shown
      expect(blocks(text).match(/한/g)).toEqual(text.match(/한/g));
      expect(blocks(text)).not.toMatch(/=javascript|\u2060/);
    }),
    { numRuns: 500 },
  );
});

test.each([
  ['- ', ''],
  ['>', ''],
  ['*', '*'],
  ['![', '](a)'],
  ['[a](<', ''],
])('%j, nested or repeated, is shown within seconds', (open, close) => {
  const before = process.cpuUsage();
  for (const depth of [450, 900, 5000, 100_000]) {
    const text = `${open.repeat(depth)}WORD${close.repeat(depth)}`;
    const texts = Array.from({ length: Math.ceil(100_000 / depth) }, () => text);
    expect(print(parseBlocks(texts)).match(/WORD/g)).toHaveLength(texts.length);
  }
  expect(process.cpuUsage(before).user).toBeLessThan(20_000_000); // in quadratic time: minutes
});
