// Both plugins, in the real parsers.
import * as fc from 'fast-check';
import MarkdownIt from 'markdown-it';
import rehypeStringify from 'rehype-stringify';
import { remark } from 'remark';
import remarkRehype from 'remark-rehype';
import { describe, expect, test, vi } from 'vitest';
import { isMistake } from '../../runs/transcript/index.ts';
import { parseInfo } from './info.ts';
import { markdownItHashslot } from './markdownIt.ts';
import type { PictureCache, PluginOptions } from './options.ts';
import { remarkHashslot } from './remark.ts';

const path = 'docs/a.md';
const parsers = {
  remark: (value: string, options: PluginOptions = {}, file = path) =>
    String(
      remark()
        .use(remarkHashslot, options)
        .use(remarkRehype)
        .use(rehypeStringify)
        .processSync({ path: file, value }),
    ),
  'markdown-it': (value: string, options: PluginOptions = {}, file = path) =>
    new MarkdownIt().use(markdownItHashslot, options).render(value, { path: file }),
};

const LOST =
  'cluster masters=3 replicas=1 rate=20 reads=0% cluster-node-timeout=500\nrun for=1s\ncut n1 -> n4\nrun for=1s\nkill n1\nrun for=3s';
const page = (info: string, transcript = LOST): string =>
  `# A\n\n\`\`\`hashslot ${info}\n${transcript}\n\`\`\`\n`;

describe.each(Object.entries(parsers))('%s', (parser, render) => {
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

  describe('animate', () => {
    const SHORT = 'standalone\nmark alive\nrun for=10ms\nkill n1\nrun for=10ms';
    const moves = (html: string): boolean => html.includes('loading="click"') && html.includes('keyframes');
    const kept = new Map<string, unknown>();
    const cache: PictureCache = <T>(key: string, draw: () => T) =>
      (kept.has(key) ? kept : kept.set(key, draw())).get(key) as T;

    test('offers a moving picture for phones and for wider screens, before the stills', () => {
      const html = render(page('animate', SHORT), { cache });
      expect(html).not.toContain(' animate=');
      const sources = [...html.matchAll(/<source media="([^"]*)"[^>]*width="(\d+)"[^>]*/g)];
      expect(sources.map(([all, media, width]) => [media, width, all.includes('keyframes')])).toEqual([
        ['screen and (prefers-reduced-motion: no-preference) and (max-width: 559px)', '350', true],
        ['screen and (prefers-reduced-motion: no-preference)', '760', true],
        ['(max-width: 559px)', '350', false],
      ]);
    });

    test('can be set for a whole site, and a block opts out', () => {
      expect(moves(render(page('', SHORT), { animate: true, cache }))).toBe(true);
      expect(render(page('animate=no', SHORT), { animate: true })).toBe(render(page('', SHORT)));
    });

    test.each([
      ['view=sequence', SHORT, '', 'view=sequence has no moving picture'],
      ['id=a', SHORT, '[a](#a "step: alive")', 'scrolling directs this figure'],
      ['autoplay=no', SHORT, '', 'the figure has autoplay=no'],
      ['loading=eager', SHORT, '', 'the figure has loading=eager'],
      ['', 'standalone', '', 'the transcript has no action'],
    ])('leaves a figure with %s as it is, and says why if the block asks', (info, transcript, text, why) => {
      const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
      const plain = page(info, transcript) + text;
      const asking = page(`animate ${info}`, transcript) + text;
      expect(render(plain, { animate: true })).toBe(render(plain));
      expect(warn).not.toHaveBeenCalled();
      expect(render(asking, {}, parser)).toBe(render(plain));
      expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(`animate: it is ignored: ${why}`));
      warn.mockRestore();
    });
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
    [
      page('view=rign'),
      '3:18: hashslot: view: expected ring, shards, flow, sequence, terminal, key, not rign',
    ],
    [page('t=dead'), '3:15: hashslot: t: expected 0s to 60m, not dead'],
    [page('from=dead'), '3:18: hashslot: from: expected 0s to 60m, not dead'],
    [page('from=9s'), '3:18: hashslot: from: it is after the end of the figure'],
    [page('width=100%'), '3:19: hashslot: width: expected 320 to 1600, not 100%'],
    [page('only=n1,n9'), '3:21: hashslot: only: there is no n9'],
    [page('id=a', 'standalone').repeat(2), '8:13: hashslot: another figure has id=a'],
    [page('until=promted'), '3:19: hashslot: until: expected'],
    [page('until=demoted'), '3:19: hashslot: until: no demoted comes in this transcript'],
    [page('actions="kill n1;kill n9"'), '3:35: hashslot: actions: there is no n9'],
    [page('actions="kill n1'), '3:21: hashslot: expected a closing quote'],
  ])('fails the build with line and column, case %#', (markdown, message) => {
    expect(() => render(markdown)).toThrow(`${path}:${message}`);
  });

  const MARKED =
    'replication replicas=1 latency=1ms\ncut n1 -> n2\nclient c1 SET a 1\nmark alone "<b> & I"\nrun for=1s\nkill n1\nnode n2 REPLICAOF NO ONE\nrun for=1s\nmark gone';
  const directed = (text: string, info = ''): string => `${page(`id=f ${info}`, MARKED)}\n${text}\n`;

  test('draws a bare figure for phones, screens and paper, at a mark, with the words of its author as text', () => {
    const html = render(directed('', 'view=flow bare only=n1 until=alone'));
    const stills = stillsIn(html);
    expect(stills.map((svg) => /width="(\d+)" height="(\d+)"/.exec(svg)?.slice(1))).toEqual([
      ['350', '166'],
      ['680', '166'],
      ['680', '166'],
    ]);
    expect(stills.map((svg) => svg.includes('>&lt;b&gt; &amp; I</text>'))).toEqual([false, false, true]);
    expect(stills.join()).not.toContain('>n2<');
    expect(html).toMatch(/<picture><source media="[^"]+"[^>]* srcset="data:/);
  });

  const stillsIn = (html: string): string[] =>
    [...html.matchAll(/base64,([^"]+)/g)].map(([, svg = '']) => atob(svg));

  test('draws the still at its width, from its mark, and with the headline of the live figure', () => {
    const html = render(directed('', 'view=sequence width=480 from=gone headline=Given'));
    expect(html).toContain('width="480" from="gone"');
    expect(stillsIn(html)).toEqual([expect.stringMatching(/^<svg [^>]*width="480".*<title>Given</)]);
    expect(stillsIn(html)[0]).not.toContain('SET a 1');
    expect(render(directed('', 'until=alone headline=Given'))).not.toContain('title="Given"');
    expect(stillsIn(render(directed('', 'bare width=320')))).toHaveLength(2);
  });

  test('draws several followed keys in Shards, unless the block names a view', () => {
    const still = (info: string) => stillsIn(render(page(`follow="a b" ${info}`, 'cluster')));
    expect(still('')).toEqual(still('view=shards'));
    expect(still('')).not.toEqual(still('view=ring'));
  });

  /** Renders a page twice, and returns the warnings. */
  function warningsOf(markdown: string): string[] {
    const warn = vi.spyOn(console, 'warn').mockReturnValue();
    const file = `${parser}/${expect.getState().currentTestName}.md`;
    expect(render(markdown, {}, file)).toBe(render(markdown, {}, file));
    const printed = warn.mock.calls.map(([text]) => String(text).replace(`${file}:`, ''));
    warn.mockRestore();
    return printed;
  }

  test('warns once of each odd line and of what goes wrong in the run, and the build passes', () => {
    const odd = [
      'cluster masters=3 replicas=0',
      'client c1 SETT a 1',
      'client c1 RPUSH l a # one',
      'add',
      'operator reshard n1 --cluster-from all --cluster-to n4 --cluster-slots 1000 --cluster-yes',
    ];
    expect(warningsOf(page('', odd.join('\n')))).toEqual([
      expect.stringMatching(/^5:\d+: hashslot: warning: .*SETT/),
      expect.stringMatching(/^6:21: hashslot: warning: .*a comment needs a line/),
      expect.stringMatching(/^8:\d+: hashslot: warning: the operator stopped/),
    ]);
    expect(warningsOf(page(''))).toEqual([]);
  });

  test.each(['#f "go gone"', '#f "Go gone"', '#f "go = gone"', 'f "go: gone"'])(
    'warns of a link to %s',
    (target) => {
      expect(warningsOf(directed(`[x](${target}) [y](#f "Go to the figure") [z](#g "go gone")`))).toEqual([
        expect.stringMatching(/^15:[89]: hashslot: warning: .* write \(#f "go: gone"\)$/),
      ]);
    },
  );

  test('turns links into elements, with the final numbers, and boxes a figure with its steps', () => {
    const html = render(
      directed(
        '[*Go*](#f "step: alone") [99](#f "total: writesLost")\n\n- [b][last]\n\n[1ms](#f "set: latency 1ms 2ms") [c](#f "A title") [d](#f "act: kill master-of:a")\n\n[last]: #f "step: gone"',
      ),
    );
    expect(html).toContain('<hashslot-link figure="f" step="alone"><em>Go</em></hashslot-link>');
    expect(html).toContain('<hashslot-link figure="f" total="writesLost">1</hashslot-link>');
    expect(html).toMatch(
      /<div class="hashslot-steps">\s*<div class="hashslot">.*step="gone".*<\/ul>\s*<\/div>\s*<p><hashslot-link figure="f" set=/s,
    );
    expect(html).toContain('<a href="#f" title="A title">c</a>');
  });

  test('a number can be that of a mark', () => {
    const html = render(directed('[9](#f "total: writesLost at alone") [9](#f "total: writesLost at gone")'));
    expect(html).toMatch(/total="writesLost at alone">0<.*total="writesLost at gone">1</);
  });

  test.each([
    ['#g "go: gone"', 'there is no figure with id=g'],
    ['#f "goto: gone"', 'expected go, step, act, point, total, set, not goto'],
    ['#f "go: gnoe"', 'go: expected 0s to 60m, or a mark (alone, gone), not gnoe'],
    ['#f "act: heal; kill n9"', 'act: there is no n9'],
    ['#f "point: n9"', 'point: there is no n9'],
    ['#f "total: lost"', 'total: expected writesAcknowledged'],
    ['#f "total: writesLost at gnoe"', 'total: there is no mark gnoe'],
    ['#f "set: latency 2ms soon"', 'set: the figure does not start with latency=2ms'],
    ['#f "set: latency soon 2ms"', 'set: latency: expected'],
    ['#f "set: latency 1ms 3ms"', "set: the link's text must be one of the values"],
  ])('a link to %s fails the build', (target, message) => {
    expect(() => render(directed(`Text\nand [2ms](${target})`))).toThrow(
      `${path}:16:15: hashslot: ${message}`,
    );
  });

  test('refuses an address that depends on the page', () => {
    expect(() => render('', { src: 'hashslot' })).toThrow('src: expected an address');
  });
});

test('an info string is read or refused, with a column inside it', async () => {
  const piece = fc.constantFrom('loop', 'view', 't', 'title', '=', '"', "'", ' ', 'ring', '2s', '__proto__');
  await fc.assert(
    fc.property(fc.string({ unit: piece }), (info) => {
      const read = parseInfo(info);
      return !isMistake(read) || (read.column >= 1 && read.column <= info.length + 1);
    }),
    { numRuns: 2000 },
  );
});

test('a block whose moving picture is over its budget stays live, with a warning', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  const busy =
    'replication replicas=3 reads=100% read-from=any command-time=10ms connections=4 rate=350\nworkload rate=360';
  const text = page('view=shards', `${busy}\nrun for=25s`);
  expect(parsers.remark(text, { animate: true }).includes('keyframes')).toBe(false);
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('more than 150 kB with gzip'));
  warn.mockRestore();
});

test('curly quotes around a followed key are quotes', () => {
  expect(parsers.remark(page('follow=“name”', 'standalone\nclient c1 SET name Ada'))).toContain(
    'follow="name"',
  );
});
