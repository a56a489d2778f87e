// The editor without a browser: what it suggests is valid, and every export opens again.
import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { figureOf } from '../../picture/index.ts';
import { english } from '../../../i18n/index.ts';
import { editor as en } from '../../../i18n/en/editor.ts';
import { editor as ko } from '../../../i18n/ko/editor.ts';
import { isRefusal } from '../../../runs/share/refusal.ts';
import { printFile } from '../../../runs/share/file.ts';
import {
  describeMistake,
  isMistake,
  isNoteType,
  parseTranscript,
  runTranscript,
} from '../../../runs/transcript/index.ts';
import { readableTranscript } from '../../../runs/transcript/readable.ts';
import { exampleNames } from '../../gallery/examples.ts';
import { codeBlock, codeForms, embedCodeOf, liveOptions } from '../maker/embedCode.ts';
import { createDesign } from '../maker/options.ts';
import type { Options } from '../maker/options.ts';
import { compileTranscript, instantOfLine } from './compile.ts';
import type { CompiledTranscript } from './compile.ts';
import { helpForLine, suggestCompletions, verbs } from './completion.ts';
import { importDraft, exampleDraft, isWholeFigure } from './draft.ts';
import { explainMistake, slotsWithoutMaster } from './mistakes.ts';

vi.mock(import('../../../worker/page/backgroundJobs.ts'), async (importOriginal) => ({
  ...(await importOriginal()),
  editableTranscriptOf: async (triple) => readableTranscript(triple, triple.marks),
}));

const tryCompile = (text: string) =>
  compileTranscript(text, {}, async (script) => {
    const done = runTranscript(script);
    return isMistake(done) ? { mistake: done } : done;
  });

async function compiled(...lines: readonly string[]): Promise<CompiledTranscript> {
  const result = await tryCompile(lines.join('\n'));
  if (isMistake(result)) throw new Error(describeMistake(result));
  return result;
}

describe('completion', () => {
  const labelsAfter = (start: string, isFirst = false): string[] =>
    suggestCompletions(start, { isFirst, servers: ['A', 'B'] }, en.syntax).suggestions.map(
      ({ label }) => label,
    );

  test.each([
    ['ki', ['kill']],
    ['kill ', ['A', 'B']],
    ['at 3s fr', ['freeze']],
    ['link A B l', ['latency=', 'loss=']],
    ['link A B latency=1ms l', ['loss=']],
    ['workload distribution=z', ['zipf']],
    ['workload client-r', ['client-retry=']],
    ['workload client-retry=', ['yes', 'no']],
    ['workload app=c', ['cache']],
    ['run until=pr', ['promoted']],
    ['client c1 ms', ['MSET']],
    ['client c1 SET ', []],
    ['# ki', []],
  ])('after "%s"', (start, labels) => expect(labelsAfter(start)).toEqual(labels));

  test('the first line has the worlds, their settings and the values of those', () => {
    expect(labelsAfter('sen', true)).toEqual(['sentinel']);
    expect(labelsAfter('cluster maxmemory-p', true)).toEqual(['maxmemory-policy=']);
    expect(labelsAfter('cluster version=v', true)).toEqual(['valkey-9.1']);
  });

  test('each setting is accepted with the default that is shown', () => {
    for (const world of ['cluster', 'sentinel', 'replication', 'standalone'])
      for (const { label, detail } of suggestCompletions(
        `${world} `,
        { isFirst: true, servers: [] },
        en.syntax,
      ).suggestions)
        if (detail) expect(parseTranscript(`${world} ${label}${detail}`)).not.toHaveProperty('message');
  });

  test.each(Object.values(verbs))('the parser reads $example', ({ example }) => {
    const lines = example.startsWith('server') ? [example, 'server B slots=5461-16383'] : [example];
    expect(parseTranscript(['cluster', ...lines].join('\n'))).not.toHaveProperty('message');
  });

  test.each([
    ['cluster', 'cluster-node-timeout=500'],
    ['sentinel', 'down-after-milliseconds=500'],
  ] as const)(
    'the notes to wait for in a %s exist, and the first comes in a failover',
    async (deployment, setting) => {
      const { suggestions } = suggestCompletions(
        'run until=',
        { isFirst: false, servers: [], deployment },
        en.syntax,
      );
      expect(suggestions.filter(({ label }) => !isNoteType(label))).toEqual([]);
      const { hints } = await compiled(
        `${deployment} ${setting}`,
        'kill n1',
        `run until=${suggestions[0]?.label}`,
      );
      expect(hints).toEqual([]);
    },
  );

  test.each(['promoted', 'pfail', 'fail', 'voted'])(
    'with Sentinel, the warning for %s offers a note that comes',
    async (note) => {
      const waitFor = (type = '') =>
        compiled('sentinel down-after-milliseconds=500', 'kill n1', `run until=${type} within=4s`);
      const warning = (await waitFor(note)).hints.map(english.share.transcript.hint).join();
      expect((await waitFor(/until=(\S+)\./.exec(warning)?.[1])).hints).toEqual([]);
    },
  );

  test('help is about the setting at the cursor, with its range and without Markdown', () => {
    const { code, meaning } =
      helpForLine('cluster formed=no zones=2', 10, { isFirst: true }, en.syntax) ?? {};
    expect(code).toBe('formed=yes');
    expect(meaning).toBe('with no, the nodes have not met and have no slots (yes or no)');
  });
});

test('each line has the instant after it, and an `at` line its own', async () => {
  const result = await compiled(
    'cluster',
    'run for=1s',
    '',
    'at 2s kill n1',
    'run until=3s show=killed',
    '----',
    'old',
    '',
  );
  expect([1, 2, 3, 4, 5, 7].map((line) => instantOfLine(result, line) / 1e6)).toEqual([0, 1, 1, 2, 3, 3]);
});

test('a text beyond the limits of a figure is refused before it runs', async () => {
  expect(await tryCompile('cluster\nrun for=2h')).toMatchObject({
    line: 2,
    message: 'a figure lasts at most 60m',
  });
  expect(await tryCompile(`cluster\n# ${'가'.repeat(90_000)}`)).toHaveProperty(
    'message',
    expect.stringContaining('256 kB'),
  );
});

describe('a mistake', () => {
  async function mistakeIn(text: string) {
    const result = await tryCompile(text);
    if (!isMistake(result)) throw new Error('it has none');
    return result;
  }

  test.each([
    ['server a slots=0-16383\nserver b master=x', 3, 10],
    ['server a slots=0-9\n\nserver b slots=9-16383', 4, 10],
    ['server a\nserver 서울', 3, 8],
  ])('in the list of servers is at its place: %s', async (list, line, column) => {
    expect(await mistakeIn(`cluster\n${list}`)).toMatchObject({ line, column });
  });

  test.each([
    ['kil n1', 'expected kill, not kil'],
    ['mrak a', 'expected mark, not mrak'],
    ['explode n1', 'expected client, mark, run, kill or another action, not explode'],
    ['mark "Words"', 'try this line: mark step1 "Words"'],
  ])('in %s is told briefly', async (line, message) => {
    expect(explainMistake((await mistakeIn(`cluster\n${line}`)).message, en)).toBe(message);
  });

  test.each([
    ...[
      'kil',
      'wait 1s',
      'server 마스터',
      'mark',
      'mark a "b',
      'mark a\nmark a',
      'mark outcome',
      'kill',
      'kill x',
      'kill n9',
      'client c1',
      'client 웹 GET a',
      'client n1 GET a',
      'client GET a',
      'client c10000 GET a',
      'terminal t100 ls',
      'node n1#1 GET a',
      'run',
      'run for=2',
      'kill n1 n2',
      'server a master=b',
    ].map((line) => `cluster\n${line}`),
    'kill n1',
    '',
  ])('is Korean for %j', async (text) => {
    expect(explainMistake((await mistakeIn(text)).message, ko)).toMatch(/^(?!.*expected).*[가-힣]/);
  });

  test('curly quotes around a headline are none', async () => {
    expect((await compiled('standalone', 'mark a “Words”')).run.marks).toMatchObject([{ headline: 'Words' }]);
  });

  test('slots that no listed master has are counted', async () => {
    const { run } = await compiled('cluster', 'server a slots=0-9', 'server b slots=12-16383');
    expect([slotsWithoutMaster(run), slotsWithoutMaster((await compiled('cluster')).run)]).toEqual([2, 0]);
  });
});

describe('what is exported opens again', () => {
  const TEXT = [
    'cluster replicas=0',
    '',
    '# <b>',
    'client c1 SET 키 "<i>&amp;"',
    'mark 끝 "</script> & \'so\'"',
    'run for=1s',
  ];
  const SITE = 'https://example.org/hashslot/';

  async function drawn(options: Options) {
    const design = createDesign(await compiled(...TEXT), options, { language: 'en', theme: 'light' });
    const { run, choices } = design;
    return { design, at: run.at, figure: figureOf(run, { ...choices, words: english, marks: run.marks }) };
  }
  const chosen = {
    view: 'shards',
    only: 'n1 n2',
    headline: 'a "b" `c`',
    t: '끝',
    width: '560',
    theme: 'dark',
    lang: 'ko',
  };

  test.each(['block', 'frame', 'link'] as const)('the %s, with every choice', async (form) => {
    const code = (await embedCodeOf(form, await drawn(chosen), SITE)) ?? '';
    expect(isWholeFigure(code)).toBe(true);
    const own = form === 'block' ? { animate: 'yes' } : {};
    expect(await importDraft(code)).toEqual({
      text: TEXT.with(4, 'mark 끝').join('\n'),
      options: { ...chosen, ...own },
    });
  });

  test('the element has them as attributes, and no markup of the author', async () => {
    const code = (await embedCodeOf('element', await drawn(chosen), SITE)) ?? '';
    expect(code).toContain(
      'view="shards" only="n1 n2" headline="a &quot;b&quot; `c`" t="끝" width="560" theme="dark" lang="ko"',
    );
    const marked = (await embedCodeOf('element', await drawn({}), SITE)) ?? '';
    expect(marked.match(/<\/?[\w-]+/g)).toEqual([
      '<script',
      '</script',
      '<hashslot-player',
      '</hashslot-player',
    ]);
    expect(code).not.toMatch(/\n\s*\n/);
  });

  test('a name that the text no longer has is not exported', async () => {
    const options = liveOptions(await drawn({ only: 'n9', t: 'gone', until: 'gone', speed: '2' }));
    expect(options).toEqual({ view: 'ring', t: '끝', speed: '2', width: '760', lang: 'en' });
  });

  test.each<Options>([
    { t: '0.8s', until: '0.5s' },
    { t: '끝', until: '끝' },
    { t: '9s' },
    { until: '0s' },
    { view: 'sequence', from: '0.8s', until: '0.5s' },
  ])('the time range %j gives no code', async (options) => {
    const still = await drawn(options);
    const codes = await Promise.all(codeForms.map((form) => embedCodeOf(form, still, SITE)));
    expect(codes).toEqual([null, null, null, null]);
  });

  test('a run file becomes a text with the same run and marks', async () => {
    const { run } = await compiled(...TEXT);
    const draft = await importDraft(printFile(run));
    expect(isRefusal(draft) || (await compiled(draft.text)).run).toMatchObject({
      hash: run.hash,
      marks: run.marks,
    });
  });

  test('any text survives a code block', () =>
    fc.assert(
      fc.property(
        fc.stringMatching(/^[ a`~#"\n]{0,30}[a`~]$/),
        fc.stringMatching(/^[ a`~"=\\]{0,9}a$/),
        async (text, title) => {
          expect(await importDraft(codeBlock(text, { title }))).toEqual({ text, options: { title } });
        },
      ),
      { seed: 7, numRuns: 300 },
    ));

  test('any input is a draft or a refusal', () =>
    fc.assert(
      fc.property(
        fc.array(
          fc.constantFrom(
            '```',
            'hashslot',
            ' ',
            '\r\n',
            'view=',
            '"',
            '#f1:',
            'd1:',
            '5.',
            'abcde',
            '{',
            '\ufeff',
            '<iframe src="',
            '<hashslot-player ',
            'transcript=',
            'run=',
            '&#999999;',
            '“',
            '>',
            'Cluster',
          ),
        ),
        async (parts) => {
          const draft = await importDraft(parts.join(''));
          expect(isRefusal(draft) ? english.share.why(draft) : draft.text).toBeTypeOf('string');
        },
      ),
      { seed: 7, numRuns: 300 },
    ));

  test('a wrong option is refused with its line', async () => {
    expect(await importDraft('Text\r\n\r\n```hashslot veiw=flow\r\ncluster\r\n```')).toMatchObject({
      why: 'wrongLine',
      line: 3,
    });
  });

  test.each(exampleNames)('the example %s', async (name) => {
    const draft = exampleDraft(name, 'ko');
    expect(await importDraft(codeBlock(draft.text, draft.options))).toEqual(draft);
  });
});
