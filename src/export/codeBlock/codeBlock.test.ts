// Both plugins, in the real parsers.
import * as fc from 'fast-check';
import MarkdownIt from 'markdown-it';
import rehypeStringify from 'rehype-stringify';
import { remark } from 'remark';
import remarkRehype from 'remark-rehype';
import { describe, expect, test } from 'vitest';
import { isMistake } from '../../runs/transcript';
import { parseInfo } from './info';
import { markdownItHashslot } from './markdownIt';
import type { PluginOptions } from './options';
import { remarkHashslot } from './remark';

const path = 'docs/a.md';
const parsers = {
  remark: (value: string, options: PluginOptions = {}) =>
    String(
      remark()
        .use(remarkHashslot, options)
        .use(remarkRehype)
        .use(rehypeStringify)
        .processSync({ path, value }),
    ),
  'markdown-it': (value: string, options: PluginOptions = {}) =>
    new MarkdownIt().use(markdownItHashslot, options).render(value, { path }),
};

const LOST =
  'cluster masters=3 replicas=1 rate=20 reads=0% cluster-node-timeout=500\nrun for=1s\ncut n1 -> n4\nrun for=1s\nkill n1\nrun for=3s';
const page = (info: string, transcript = LOST): string =>
  `# A\n\n\`\`\`hashslot ${info}\n${transcript}\n\`\`\`\n`;

describe.each(Object.entries(parsers))('%s', (_, render) => {
  test('makes the element, with the outcome as its still, and leaves other blocks alone', () => {
    const info = 'view=sequence loop selected=n4 controls=play actions="kill n2;restart n1"';
    const html = render(`${page(info)}\n\`\`\`js\n1\n\`\`\``, { src: '/base/hashslot' });
    expect(html).toContain('<script async src="/base/hashslot/hashslot.js"></script>');
    expect(html).toContain(
      'src="/base/hashslot/embed.htm" view="sequence" loop="yes" selected="n4" controls="play" actions="kill n2;restart n1" transcript="cluster',
    );
    expect(html).toMatch(/ alt="[^"]*acknowledged writes were lost/);
    expect(atob(/base64,([^"]+)/.exec(html)?.[1] ?? '')).toMatch(/^<svg .*prefers-color-scheme/s);
    expect(html).toContain('<pre><code class="language-js">');
  });

  test('draws the still where the figure stops, in the language of the site', () => {
    expect(render(page('until=fail'))).toMatch(/alt="[^"]*n1 has failed/);
    expect(render(page('', 'standalone'), { lang: 'ko' })).toMatch(/lang="ko".* alt="[^"]*[가-힣]/s);
  });

  test('lets no text of a block out of its attribute', () => {
    const html = render(page(`title='"><b>'`, 'standalone\n# "></hashslot-player><b>'));
    expect(html.replaceAll(/"[^"]*"/g, '')).not.toContain('<b>');
  });

  test.each([
    [page('', 'cluster\nrun untl=2s'), '5:5: hashslot: expected for=2s'],
    [page('', 'cluster\n\n  kill n9'), '6:3: hashslot: there is no n9'],
    [page('', 'cluster\nrun for=99h'), '5:1: hashslot: a figure lasts at most 60m'],
    ['```hashslot\n```', '1:1: hashslot: expected a world'],
    [
      '> - a\r\n>\r\n>   ```hashslot\r\n>   cluster\r\n>   run untl=2s\r\n>   ```',
      '5:9: hashslot: expected for=2s',
    ],
    [page('loop veiw=ring'), '3:18: hashslot: there is no option veiw'],
    [page('view=rign'), '3:18: hashslot: view: expected ring, flow, sequence, terminal, key, not rign'],
    [page('until=promted'), '3:19: hashslot: until: expected'],
    [page('until=demoted'), '3:19: hashslot: until: no demoted comes in this transcript'],
    [page('actions="kill n1;kill n9"'), '3:35: hashslot: actions: there is no n9'],
    [page('actions="kill n1'), '3:21: hashslot: expected a closing quote'],
  ])('fails the build with line and column, case %#', (markdown, message) => {
    expect(() => render(markdown)).toThrow(`${path}:${message}`);
  });

  test('refuses an address that depends on the page', () => {
    expect(() => render('', { src: 'hashslot' })).toThrow('src: expected an address');
  });
});

test('an info string is read or refused, with a column inside it', () => {
  const piece = fc.constantFrom('loop', 'view', 't', 'title', '=', '"', "'", ' ', 'ring', '2s', '__proto__');
  fc.assert(
    fc.property(fc.string({ unit: piece }), (info) => {
      const read = parseInfo(info);
      return !isMistake(read) || (read.column >= 1 && read.column <= info.length + 1);
    }),
    { numRuns: 2000 },
  );
});
