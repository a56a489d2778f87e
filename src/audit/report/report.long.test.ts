// A report as it is read, in Markdown and as a page; and that no text from outside becomes part of its markup.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { report as english } from '../texts/en/report.ts';
import { report as korean } from '../texts/ko/report.ts';
import { isSafe } from '../../export/report/html.ts';
import style from '../../export/report/report.css?raw';
import { renderReport } from './report.ts';
import type { ReportData } from './report.ts';

const svg = '<svg xmlns="http://www.w3.org/2000/svg"><use href="#n1"/><path fill="url(#a)"/></svg>';

/** Every text is `say(what it is)`. */
const dataWith = (say: (text: string) => string): ReportData => ({
  title: say('Shop cache'),
  lead: [say('Two masters are there.')],
  date: say('24 December 2026'),
  picture: { svg, description: say('Two servers') },
  findings: [
    {
      severity: 'risk',
      title: say('a has no replica'),
      cost: say('If a fails, its keys are gone.'),
      rule: say('Only a replica can take over.'),
      todo: say('Add one.'),
      commands: [[say('a'), say('CLUSTER REPLICATE 07c3')]],
    },
  ],
  losses: [
    {
      end: 'back',
      what: say('Lose zone 1'),
      happens: say('Back after 7.8 s.'),
      basis: say('From 200 runs.'),
    },
  ],
  noFindings: say('Nothing.'),
  lossNotes: [say('Busy servers take longer.')],
  fix: {
    heading: say('The fix'),
    summary: say('One command is enough.'),
    commands: [[say('b'), say('CLUSTER FAILOVER')]],
    notes: [['After', say('It survives.')]],
  },
  assumptions: [{ text: say('quorum is 2.'), key: say('quorum'), ask: say('SENTINEL masters'), is: null }],
  notUsed: [say('Leftover nodes: c')],
  servers: [
    {
      name: say('b'),
      zone: '2',
      host: '',
      isDead: false,
      role: 'replica',
      master: say('a'),
      address: say('10.0.0.2:6379'),
      slots: '',
    },
    {
      name: say('a'),
      zone: '1',
      host: '',
      isDead: false,
      role: 'master',
      master: '',
      address: say('10.0.0.1:6379'),
      slots: '0–16383',
    },
  ],
  settings: [[say('appendonly'), say('yes')]],
  version: say('0.1.0'),
  command: say('npx hashslot run cache.txt --seeds 0..199'),
});
const data = dataWith((text) => text);

test('a report in Markdown', () => {
  expect(renderReport(data, english).markdown).toBe(`# Shop cache

24 December 2026

Two masters are there.

## What each loss would do

| Loss | Result | What happens | How we know |
| --- | --- | --- | --- |
| Lose zone 1 | **comes back** | Back after 7.8 s. | From 200 runs. |

Busy servers take longer.

## The fix

One command is enough.

b:

\`\`\`
CLUSTER FAILOVER
\`\`\`

**After:** It survives.

## 1 finding

### At the next fault: a has no replica

**Cost:** If a fails, its keys are gone.

**Rule:** Only a replica can take over.

**What to do:** Add one.

a:

\`\`\`
CLUSTER REPLICATE 07c3
\`\`\`

## Assumptions

| Assumed | Key | What would tell |
| --- | --- | --- |
| quorum is 2. | quorum | SENTINEL masters |

## Not used

Leftover nodes: c

## Servers

| Zone | Server | Role | Address | Slots |
| --- | --- | --- | --- | --- |
| 1 | a | master | 10.0.0.1:6379 | 0–16383 |
| 2 | b | replica of a | 10.0.0.2:6379 |  |

## Settings

| Setting | Value |
| --- | --- |
| appendonly | yes |

## Run it again

Save the pasted text as nodes.txt.

\`\`\`sh
npx hashslot run cache.txt --seeds 0..199
\`\`\`

**Rules:** 0.1.0
`);
});

test('a Korean date does not begin a list', () => {
  const { markdown, html } = renderReport({ ...data, date: '2026. 12. 24.' }, korean);
  expect(markdown).toContain('\n2026\\. 12. 24.\n');
  expect(markdown).toContain('\n## 점검 결과 1건\n');
  expect(html).toContain('<html lang="ko">');
});

describe('the page', () => {
  const { html } = renderReport(data, english);

  test('has its headings in order, and nothing that runs or is loaded', () => {
    expect(html.match(/(?<=<h)\d/g)?.join('')).toBe('1222322222');
    expect(html).not.toMatch(/<script|<link|https?:/);
    expect(html).toContain('alt="Two servers"');
  });

  test.each([
    ['a script', '<script>1</script>'],
    ['a handler', '<path onclick="1"/>'],
    ['an address elsewhere', '<image href="https://example.com/a.png"/>'],
    ['an address without a scheme', '<use xlink:href="//example.com/a.svg#b"/>'],
    ['a style that loads', '<style>@import "a.css"</style>'],
    ['a fill that loads', '<path fill="url(a.svg#b)"/>'],
    ['HTML', '<foreignObject/>'],
  ])('leaves out a picture with %s', (_, inner) => {
    const picture = { svg: svg.replace('<path', `${inner}<path`), description: '' };
    expect(isSafe(svg)).toBe(true);
    expect(renderReport({ ...data, picture }, english).html).not.toContain('<img');
  });

  /** WCAG 2: the lighter colour to the darker one. */
  const contrast = (a: string, b: string): number => {
    const [dark = 0, light = 0] = [a, b]
      .map((color) =>
        [0.2126, 0.7152, 0.0722].reduce((sum, weight, i) => {
          const part = Number.parseInt(color.slice(1 + 2 * i, 3 + 2 * i), 16) / 255;
          return sum + weight * (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4);
        }, 0),
      )
      .toSorted((x, y) => x - y);
    return (light + 0.05) / (dark + 0.05);
  };

  test.each(['light', 'dark'])('can be read in %s colours', (theme) => {
    const colors = [...style.matchAll(/--(\w+): (#\w{6})/g)].map(([, name = '', color = '']) => ({
      name,
      color,
    }));
    const mine = colors.slice(...(theme === 'light' ? [0, 7] : [7, 14]));
    const paper = mine.find(({ name }) => name === 'paper')?.color ?? '';
    const inks = mine.filter(({ name }) => !['paper', 'line'].includes(name));
    expect(inks).toHaveLength(5);
    for (const { color } of inks) expect(contrast(paper, color)).toBeGreaterThan(4.5);
  });
});

describe('any text', () => {
  const texts = fc.oneof(
    fc.string({ unit: 'binary', minLength: 1 }),
    fc.constantFrom(
      '</td><script>',
      '" onload="',
      '| a |\n| b |',
      '```\n# a',
      '- a',
      '1) a',
      '\\',
      '&lt;',
      '**',
    ),
  );
  const runs = { numRuns: 300 };

  test('adds no tag and no attribute to the page', async () => {
    const tagsOf = (say: (text: string) => string) =>
      renderReport(dataWith(say), english)
        .html.match(/<[^>]*>/g)
        ?.map((tag) => tag.replaceAll(/"[^"]*"/g, ''));
    const usual = tagsOf((text) => text);
    await fc.assert(
      fc.property(texts, (text) => {
        expect(tagsOf(() => text)).toEqual(usual);
      }),
      runs,
    );
  });

  test('adds no line, cell, heading or emphasis to the Markdown', async () => {
    /** Without fences and what is in them; every line by the signs that mean something there. */
    const shapeOf = (say: (text: string) => string) =>
      renderReport(dataWith(say), english)
        .markdown.replaceAll(/^(`{3,})(?:sh)?\n[^]*?\n\1$/gm, 'code')
        .replaceAll(/\\[^a-z\d\s]/gi, '')
        .split('\n')
        .map(
          (line) =>
            line.replaceAll(/[^|*_`[\]<>#~&]/g, '') + (/^(?:[-+=]|\d+[.)](?= |$))/.exec(line)?.[0] ?? ''),
        );
    const usual = shapeOf((text) => text.replace(/^\d+/, ''));
    await fc.assert(
      fc.property(texts, (text) => {
        expect(shapeOf(() => text)).toEqual(usual);
      }),
      runs,
    );
  });
});
