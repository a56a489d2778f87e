// Every export of a figure goes to every entrance: the editor, the playground and the command line.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { figureOf } from '../../picture/index.ts';
import { createEmbedder } from '../../codeBlock/block.ts';
import { catalogue as korean } from '../../../i18n/ko/index.ts';
import { figure as figureCommand } from '../../cli/figure.ts';
import { runInputOf } from '../../../node/cli/runInput.ts';
import { tempFolder } from '../../../node/cli/testdata/program.ts';
import { pack } from '../../../runs/share/codec.ts';
import { isRefusal } from '../../../runs/share/refusal.ts';
import { RULES } from '../../../runs/share/rules.ts';
import { printTranscriptLink } from '../../../runs/share/transcriptLink.ts';
import { isMistake, runTranscript } from '../../../runs/transcript/index.ts';
import { readableTranscript } from '../../../runs/transcript/readable.ts';
import { codeBlock, codeForms, embedCodeOf, draftFile } from '../maker/embedCode.ts';
import { createDesign } from '../maker/options.ts';
import { detectFormat, isLogText, isOpenableText } from '../detectFormat.ts';
import { compileTranscript } from './compile.ts';
import { importDraft, importDraftFile, isWholeFigure } from './draft.ts';

vi.mock(import('../../../worker/page/backgroundJobs.ts'), async (importOriginal) => ({
  ...(await importOriginal()),
  editableTranscriptOf: async (triple) => readableTranscript(triple, triple.marks),
}));

const TEXT = `cluster replicas=0
client c1 SET 키 "<hashslot-player> &amp; https://a.example/#f1:5.abcde"
mark stored
run for=100ms
kill n1
mark 끝 "</script> & 'so'"
run for=100ms`;
const CHOSEN = {
  view: 'shards',
  follow: '키 b',
  t: 'stored',
  until: '끝',
  seed: '9',
  width: '560',
  theme: 'dark',
  lang: 'ko',
  bare: 'yes',
};

async function compiled(text: string, seed?: number) {
  const result = await compileTranscript(text, { seed }, async (script) => {
    const done = runTranscript(script);
    return isMistake(done) ? { mistake: done } : done;
  });
  if (isMistake(result)) throw new Error(result.message);
  return result;
}

const design = createDesign(await compiled(TEXT, 9), CHOSEN, { language: 'en', theme: 'light' });
const { run, choices } = design;
const drawing = { ...choices, at: choices.until, words: korean, marks: run.marks };
const drawn = { design, at: choices.until, figure: figureOf(run, drawing) };
const exported = async (form: (typeof codeForms)[number], transcript: string | null = TEXT) =>
  (await embedCodeOf(
    form,
    { ...drawn, design: { ...design, transcript } },
    'https://example.org/hashslot/',
  )) ?? '';

const folder = tempFolder();
afterEach(() => vi.restoreAllMocks());

function fileWith(text: string): string {
  writeFileSync(join(folder, 'input'), text);
  return join(folder, 'input');
}

async function draw(file: string, given: Readonly<Record<string, string>> = {}) {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const out = join(folder, 'out.svg');
  const values = new Map(Object.entries({ out, ...given }));
  await figureCommand({ files: [file], flags: new Set(), values, lists: new Map() });
  return { svg: readFileSync(out, 'utf8'), warnings: write.mock.calls.join() };
}

const onPage = (text: string) => detectFormat(new TextEncoder().encode(text));
const link = await exported('link');
const block = await exported('block');

describe.each<readonly [string, string]>([
  ...(await Promise.all(codeForms.map(async (form) => [form, await exported(form)] as const))),
  ['saved file', draftFile(TEXT, CHOSEN)],
  ['saved file of 1.0', codeBlock(TEXT, CHOSEN)],
  ['block in an article', `# My post\r\n\r\nLook:\r\n\r\n${block.replaceAll(/^(?=.)/gm, '> ')}\nThe end.`],
  [
    'element in a page',
    `<!doctype html>\n<p>Look:</p>\n  ${(await exported('element')).replaceAll('\n', '\r\n  ')}`,
  ],
  ['link in a mail', `Hello,\n\nsee <${link.replaceAll(/.{70}/g, '$&\n')}>.\nAda`],
  ['link in Markdown', `[${link}](${link})`],
])('the %s opens', (_, code) => {
  test('in the editor', async () => {
    expect(isWholeFigure(code)).toBe(true);
    expect(await importDraftFile(new Blob([code]))).toMatchObject({ text: TEXT, options: CHOSEN });
  });

  test('in the playground', async () => {
    expect([isOpenableText(code), isLogText(code)]).toEqual([true, false]);
    const found = await onPage(code);
    if (!('script' in found)) throw new Error(JSON.stringify(found));
    expect(runTranscript(found.script)).toHaveProperty('hash', run.hash);
    expect(Object.fromEntries(new URLSearchParams(found.search))).toMatchObject(CHOSEN);
  });

  test('on the command line, as the picture of the editor', async () => {
    expect((await compiled((await runInputOf(fileWith(code))).text)).run.hash).toBe(run.hash);
    expect(await draw(fileWith(code))).toEqual({ svg: drawn.figure.svg, warnings: '' });
  });
});

test.each(['element', 'frame', 'link'] as const)(
  'the %s of a run without a transcript opens everywhere',
  async (form) => {
    const code = await exported(form, null);
    const draft = await importDraft(code);
    expect(isRefusal(draft) || (await compiled(draft.text)).run.hash).toBe(run.hash);
    expect(await onPage(code)).toMatchObject({
      run: { hash: run.hash },
      search: expect.stringContaining('view=shards'),
    });
    expect((await draw(fileWith(code))).svg).toBe(drawn.figure.svg);
  },
);

test.each([
  ['SVG', drawn.figure.svg],
  ['SVG with a prolog', `<?xml version="1.0"?>\n${drawn.figure.svg}`],
  ['GIF', 'GIF89a\x01\x00'],
  ['Mermaid', figureOf(run, { ...drawing, view: 'sequence' }).mermaid ?? ''],
])('%s is refused as a picture', async (_, text) => {
  const refusal = { reason: { likely: 'a picture' } };
  expect([await importDraftFile(new Blob([text])), await onPage(text)]).toMatchObject([refusal, refusal]);
  await expect(draw(fileWith(text))).rejects.toThrow('is a picture');
});

test('of several figures, none is left out in silence', async () => {
  expect(await importDraft(block + block)).toHaveProperty('firstOf', 2);
  expect(await onPage(block + block)).toEqual({ why: 'severalFigures', count: 2 });
  await expect(draw(fileWith(block + block))).rejects.toThrow('one figure, not 2');
});

test.each([TEXT, TEXT.replace(/.*\n/, ''), `# from ${link}\nkill n1`])(
  'lines with a link in them stay lines: %#',
  (text) => expect(isWholeFigure(text)).toBe(false),
);

test.each([
  [
    '<hashslot-player loop version=valkey-9.1><script type="text/plain">\n  cluster\n  add\n</script>',
    { text: 'cluster version=valkey-9.1\nadd', options: { loop: '' } },
  ],
  ['<hashslot-player scenario="sentinel"></hashslot-player>', { why: 'noTranscript' }],
  [
    '```hashslot follow=“name” title=“A b” headline=“Hi”\ncluster',
    { text: 'cluster', options: { follow: 'name', title: 'A b', headline: '“Hi”' } },
  ],
])('written by hand: %j', async (text, draft) => expect(await importDraft(text)).toEqual(draft));

test('a link may be the argument, and other arguments come before its choices', async () => {
  expect((await draw(link, { width: '400' })).svg).toBe(figureOf(run, { ...drawing, width: 400 }).svg);
});

test.each([
  ['veiw=flow', 'no option veiw'],
  ['view=terminal', 'view=terminal does not apply'],
  ['view=sequence', 'diagram is empty'],
])('the command line draws a calm block with %s, and warns', async (info, warning) => {
  expect(
    (await draw(fileWith(`~~~hashslot ${info}\ncluster replicas=0\nrun for=1s\n~~~`))).warnings,
  ).toContain(warning);
});

test('the command line warns of hosts that the picture leaves out', async () => {
  const servers = 'server M zone=a host=box1\nserver R master=M zone=b host=box2';
  const { warnings } = await draw(fileWith(`~~~hashslot view=flow\nreplication\n${servers}\n~~~`));
  expect(warnings).toContain('leaves out host box1, host box2');
});

test('a link that names no rules is migrated from rules 6', async () => {
  const text = 'lab\n$ time redis-cli\n$ ls';
  expect(await importDraft(`#${await printTranscriptLink(text)}`)).toHaveProperty('text', text);
  expect(await importDraft(`#${await pack('f1', text)}`)).toHaveProperty(
    'text',
    expect.stringContaining('false && time'),
  );
});

test.each(['figure.link.txt', 'editor.link.txt', 'figure-block.md'])(
  'the %s of rules 6 is drawn with its choices',
  async (name) => {
    const { svg } = await draw(
      join(import.meta.dirname, `../../../node/cli/testdata/released/rules-6-${name}`),
    );
    expect(svg).toMatch(/width="560".*<title>spare has both keys.*fill="#0f1318"/);
  },
);

describe('the rules of a draft', () => {
  const LAB = 'lab\n$ redis-benchmark --cluster\n$ ls';
  const OLD = /false && redis-benchmark/;
  const saved = draftFile(LAB, {});

  test('are in its first line, as a comment', () => {
    expect(saved).toBe(`\`\`\`hashslot\n# Hashslot rules ${RULES}\n${LAB}\n\`\`\`\n`);
  });

  test.each([
    ['the present number', saved, false],
    ['the present number and Windows line ends', saved.replaceAll('\n', '\r\n'), false],
    ['the number 7', codeBlock(`# Hashslot rules 7\n${LAB}`, {}), true],
    ['no number', codeBlock(LAB, {}), true],
  ])('with %s, every entrance reads its typed lines alike', async (_, file, isOld) => {
    const read = [await importDraft(file), await onPage(file), await runInputOf(fileWith(file))];
    const texts = read.map((each) => JSON.stringify(each));
    expect(texts.map((text) => text.includes('redis-benchmark'))).toEqual([true, true, true]);
    expect(texts.map((text) => OLD.test(text))).toEqual([isOld, isOld, isOld]);
  });

  test('are named by a copied code block only if they matter', async () => {
    expect(block).not.toContain('rules');
    expect(await importDraft(await exported('block', LAB))).toMatchObject({ text: LAB });
  });

  test('do not shift the line of a mistake', async () => {
    const file = draftFile('cluster\nkil n1', {});
    expect(await onPage(file)).toMatchObject({ why: 'wrongLine', line: 4 });
  });

  test.each([
    [`# Hashslot rules ${RULES}\n`, false],
    ['# Hashslot rules 7\n', true],
    ['', false],
  ])('count in an article if its block names them: %j', (head, isOld) => {
    const figure = createEmbedder({})({ info: '', transcript: head + LAB });
    expect(isMistake(figure) ? figure : OLD.test(JSON.stringify(figure.run.timeline))).toBe(isOld);
  });
});
