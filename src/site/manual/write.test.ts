// A small repository as a manual: its pages, links, navigation, code, figures and search.
import { describe, expect, test } from 'vitest';
import { createSearch } from '../search/search.ts';
import type { HighlightedText, Passage } from '../search/search.ts';
import { renderMarkdown } from './markdown.ts';
import { writeManual } from './write.ts';

const fence = (info: string, text: string): string => `\`\`\`${info}\n${text}\n\`\`\``;

function manualOf(sources: Readonly<Record<string, string>>, moved = {}) {
  const pages = Object.keys(sources).filter((path) => /^docs\/.*\.md$/.test(path));
  return writeManual(
    { pages, read: (path) => sources[path] ?? null },
    { address: 'https://your.site/', icon: '' },
    undefined,
    moved,
  );
}

const { files, copies } = manualOf({
  'docs/contents.md': `# Contents
## Start
- [First \`steps\`](first.md): see also [the options](reference/options.md)
- [Options](reference/options.md): all of them
## 한국어
- [첫 페일오버](ko/first.md): 튜토리얼`,
  'docs/first.md': `# First steps
A seed decides when a node gets its timeout in a cluster. <!-- unseen -->
## The \`redis.conf\` file
[Options](reference/options.md#run), [rules](../src/SPEC.md), [the code](../src/a.ts), [\`src/b.ts\`](../src/b.ts),
[an example](../public/example/article.md), [Redis](https://redis.io/), ![A ring](pictures/ring.svg),
[the gallery](../src/figures/gallery/en/README.md), [a figure](../src/figures/gallery/ko/ask.md)

<picture><source srcset="pictures/dark.svg" /><img src="pictures/ring.svg" alt="" /></picture>

## Again
${'Many words come first. '.repeat(9)}Then comes a partition. ${'More words follow. '.repeat(9)}
## Again
${fence('js', 'const a = "<b>";')}
${fence('', 'cluster masters=3\nkill n1\n----\n1ms n1 killed\n\nrun for=2s')}
${fence('unknown', '<b>')}`,
  'docs/reference/options.md': `# Options
## run
| option | default |
|---|--:|
| \`--seeds A..B\` | none |
| \`--seed N\` | 7 |
## Settings
| name | meaning |
|---|---|
| \`cluster-node-timeout\` | how long a peer may be silent |`,
  'docs/ko/first.md': `# 첫 페일오버\n레플리카가 n1을 대신해 마스터로 승격합니다.\n${fence('hashslot', 'standalone\nrun for=1s')}`,
  'docs/pictures/ring.svg': '',
  'docs/pictures/dark.svg': '',
  'src/SPEC.md': '# Rules\n[Back](../docs/README.md) to the partition',
});
const page = (name: string): string => files.get(`docs/${name}.html`) ?? '';

test('a link leads to the published file, or shows the path of a file that is not published', () => {
  expect(page('first')).toContain('<a href="../docs/reference/options.html#run">Options</a>');
  expect(page('first')).toContain('<a href="../docs/project/src/SPEC.html">rules</a>');
  expect(page('project/src/SPEC')).toContain('<a href="../../../docs/index.html">Back</a>');
  expect(page('first')).toContain(', the code (<code class="long">src/a.ts</code>), <code>src/b.ts</code>,');
  expect(page('first')).toContain(
    '<a href="../example/index.html">an example</a>, <a href="https://redis.io/">',
  );
  expect(page('first')).toContain('srcset="../docs/pictures/dark.svg"');
  expect([...copies.keys()]).toEqual(['docs/pictures/ring.svg', 'docs/pictures/dark.svg']);
});

test('the Markdown of the gallery stands for its page, and for the editor', () => {
  expect(page('first')).toContain('<a href="../editor/gallery/index.html">the gallery</a>');
  expect(page('first')).toContain('<a href="../editor/?example=ask&amp;lang=ko">a figure</a>');
  expect([...files.keys()].filter((path) => path.includes('gallery'))).toEqual([]);
});

test('a term leads to its entry on the page of the glossary, in its language', () => {
  const { files: written, copies: copied } = manualOf({
    'docs/a.md': '# A\n[tag](glossary.md#hash-tag)',
    'docs/ko/a.md': '# 가\n[슬롯](glossary.md#slot)',
    'docs/glossary.md': '# Glossary',
  });
  expect(written.get('docs/a.html')).toContain('<a href="../glossary/#hashTag">tag</a>');
  expect(written.get('docs/ko/a.html')).toContain('<a href="../../glossary/ko/#slot">슬롯</a>');
  expect([...written.keys(), ...copied.keys()].join()).not.toContain('glossary');
});

describe('a moved page', () => {
  const sources = { 'docs/contents.md': '# All\n## Start\n- [New](new.md): it', 'docs/new.md': '# New' };
  const moved = { 'old.md': 'new.md#part', 'old.md#a': 'new.md#b', 'new.md#c': 'reference/d.md' };
  const written = manualOf(sources, moved).files;

  test('links to its new place, and so does a section that has left its page', () => {
    expect(written.get('docs/old.html')).toContain('<a href="../docs/new.html#part">Go to its new place');
    expect(written.get('docs/old.html')).toContain('data-moved="a" href="../docs/new.html#b"');
    expect(written.get('docs/new.html')).toContain('data-moved="c" href="../docs/reference/d.html"');
  });

  test('is not in the navigation, the search or the sitemap', () => {
    expect([...written.values()].join()).not.toContain('old.html');
    expect(written.get('docs/new.html')).toContain('rel="canonical"');
    expect(written.get('docs/old.html')).not.toContain('rel="canonical"');
  });

  test('needs a row for the whole page', () => {
    expect(() => manualOf(sources, { 'old.md#a': 'new.md' })).toThrow('docs/old.md is gone');
  });
});

test('headings have the anchors of GitHub', () => {
  expect(page('first').match(/(?<=<h2 id=")[^"]+/g)).toEqual(['the-redisconf-file', 'again', 'again-1']);
});

test('the contents page gives the navigation, and the order of the pages', () => {
  const [navigation = ''] = /<nav class="pages".*?<\/nav>/s.exec(page('reference/options')) ?? [];
  expect(navigation.match(/(?<=>)[^<\n]+/g)).toEqual([
    'Start',
    'First steps',
    'Options',
    '한국어',
    '첫 페일오버',
  ]);
  expect(navigation).toContain('options.html" aria-current="page"');
  expect(page('reference/options').match(/rel="(?:prev|next)" href="[^"]+"/g)).toEqual([
    'rel="prev" href="../../docs/first.html"',
    'rel="next" href="../../docs/ko/first.html"',
  ]);
});

test('code is highlighted and escaped, and nothing has an inline style', () => {
  expect(page('first')).toContain('<span class="hljs-string">&quot;&lt;b&gt;&quot;</span>');
  expect(page('first')).toContain(
    '<span class="hljs-keyword">kill</span> n1\n<span class="hljs-meta">----\n1ms',
  );
  expect(page('first')).toContain('<span class="hljs-keyword">run</span> <span class="hljs-attr">for</span>');
  expect(page('first')).toContain('<code>&lt;b&gt;\n</code>');
  expect(page('reference/options')).toContain('<td class="right">7</td>');
  expect([...files.values()].join()).not.toContain(' style=');
});

test('a Korean page and its figure are Korean, and the figure finds the site under any path', () => {
  expect(page('ko/first')).toContain('<html lang="ko"');
  expect(page('ko/first')).toMatch(/src="\.\.\/\.\.\/hashslot\.js".*src="\.\.\/\.\.\/embed\.htm" lang="ko"/);
});

test('a figure comes with its transcript if the paragraph before it ends with a colon', () => {
  const hasCode = (paragraph: string) =>
    renderMarkdown('docs/a.md', `${paragraph}\n\n${fence('hashslot', 'standalone')}`).html.includes('<pre');
  expect([hasCode('Save this:'), hasCode('Watch it.')]).toEqual([true, false]);
});

test('a mistake in a figure names its place', () => {
  expect(() => manualOf({ 'docs/a.md': `# A\n${fence('hashslot', 'cluster\nkil n1')}` })).toThrow(
    'docs/a.md:4:1',
  );
});

describe('the search', () => {
  const search = createSearch(JSON.parse(files.get('docs/search.json') ?? '') as Passage[], 'en');
  const shown = (pieces: HighlightedText = []) =>
    pieces.map((piece, at) => (at % 2 ? `[${piece}]` : piece)).join('');

  test.each([
    ['--seed', 'reference/options.html#row:--seed-n'],
    ['cluster-node-timeout', 'reference/options.html#row:cluster-node-timeout'],
    ['cluster-node-t', 'reference/options.html#row:cluster-node-timeout'],
    ['node-timeout', 'reference/options.html#row:cluster-node-timeout'],
    ['SILENT', 'reference/options.html#row:cluster-node-timeout'],
    ['partiton', 'first.html#again'],
    ['silnet', 'reference/options.html#row:cluster-node-timeout'],
    ['why is there a partition?', 'first.html#again'],
    ['레플리카', 'ko/first.html#첫-페일오버'],
    ['마스터가', 'ko/first.html#첫-페일오버'],
  ])('finds %s', (query, href) => {
    expect(search(query)[0]?.href).toBe(`docs/${href}`);
  });

  test.each(['', '(*', 'unseen', 'fartition', 'partition of unicorns'])('finds nothing for %j', (query) => {
    expect(search(query)).toEqual([]);
  });

  test('gives one result for a section, with the match marked in an excerpt', () => {
    expect(search('--seed').map(({ title }) => shown(title))).toEqual(['Options › run']);
    expect(search('partition').map(({ excerpt }) => shown(excerpt))).toEqual([
      expect.stringMatching(/^… .{40,50}\[partition\]\. More.* …$/),
    ]);
    expect(shown(search('마스터')[0]?.excerpt)).toContain('대신해 [마스터]로');
  });
});
