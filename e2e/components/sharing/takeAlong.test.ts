// A comparison is taken along as a link, as settings and as a file, and no export drops a side silently.
import { readFileSync } from 'node:fs';
import { screen } from '@testing-library/dom';
import { afterAll, expect, test, vi } from 'vitest';
import type { Config } from '../../../src/engine/index.ts';
import { parseConfig } from '../../../src/engine/index.ts';
import { printLink } from '../../../src/runs/share/codec.ts';
import { RULES } from '../../../src/runs/share/rules.ts';
import { chooseFile, saved } from '../browser.ts';
import { click, fill, find, get, press } from '../controls.ts';
import { closeBrowser, openPage, reload } from '../page.ts';
import { expectAttribute, expectTexts, expectToContain, findWith } from '../waiting.ts';
import { copied, dialog, downloaded, openShare, shownLink, unfold } from './shareDialog.ts';

// A result card goes on to measure other seeds. That is most of the work, and no test here looks at it.
const MEASURING = '../../../src/worker/page/comparison.ts';
vi.doMock(MEASURING, async (importOriginal) => ({
  ...(await importOriginal<object>()),
  startOtherSeeds: () => ({ stop() {}, done: Promise.resolve() }),
}));
afterAll(() => vi.doUnmock(MEASURING));

const TITLE = '<b>Sentinel</b> or Cluster for "checkout"?';

const released = (name: string): string => readFileSync(`src/runs/share/testdata/released/${name}`, 'utf8');

/** Opens Share from the result of a comparison, and returns the link. */
async function shareResult(): Promise<string> {
  await openPage('?scenario=sentinel&compare=three-masters&seed=7&speed=10');
  await press('Kill n1');
  await click(await find('.result-line button'));
  await click(await findWith('.result-card button', 'Share'));
  return shownLink();
}

test('a link opens paused on the result, with its title, and a reload keeps both', async () => {
  const untitled = await shareResult();
  await fill(screen.getByRole('textbox', { name: /^Your title/ }), TITLE);
  expect(await shownLink()).not.toBe(untitled);
  await press('Copy link', 'button', dialog());
  await findWith('[role="status"]', 'The link is on the clipboard.');
  const link = await navigator.clipboard.readText();
  await reload();
  await expectTexts('.result-title', TITLE);

  await closeBrowser();
  await openPage(link);
  await expectTexts('.result-title', TITLE);
  expect(get('.result-title')).toBeVisible();
  expect(document.title).toBe(`${TITLE} · Hashslot`);
  await expectAttribute('.play', 'aria-label', 'Play');
  await reload();
  await expectTexts('.result-title', TITLE);
});

test('two runs that differ in their traffic are named by it', async () => {
  const sideOf = (rate: number) => ({
    rules: RULES,
    config: parseConfig({ deployment: 'standalone', rate }) as Config,
    seed: 7,
    timeline: [],
    at: 0,
    hash: null,
    view: { playing: false, speed: 1, director: true, selection: null, panels: [] },
  });
  await openPage(`#${await printLink({ ...sideOf(200), beside: sideOf(80) })}`);
  await expectTexts('.world-name', 'A rate 200', 'B rate 80');
});

test('each side of the result is copied as settings, and exported alone', async () => {
  await shareResult();
  expect(await copied('Settings (side A)', 'The lines of A')).toContain('sentinel monitor mymaster');

  document.head.append(
    Object.assign(document.createElement('meta'), { name: 'hashslot-editor', content: 'editor/' }),
  );
  await press(/^B · /, 'radio', dialog());
  expect(await screen.findByRole('link', { name: 'Make a figure (side B)' })).toBeVisible();
  expect(await copied('Settings (side B)', 'The lines of B')).toContain('cluster-enabled yes');
  expect(await copied('Transcript (side B)')).toMatch(/^cluster /m);
  expect((await downloaded('compose.yaml (side B)')).text).toMatch(/side B[^]*--cluster-enabled/);
});

interface StoredRun {
  readonly seed: number;
  readonly timeline: readonly string[];
  readonly beside?: StoredRun;
}

function inputsOf(file: string) {
  const run = JSON.parse(file) as StoredRun;
  return [run, run.beside].map((side) => [side?.seed, side?.timeline]);
}

test.each([
  'rules-9-compared.link.txt',
  'rules-8-remedy.link.txt',
  'rules-8-remedy.hashslot.json',
  'rules-4-compared.hashslot.json',
  'compared.hashslot.json',
])('an earlier comparison opens whole: %s', async (name) => {
  const text = released(name);
  if (name.endsWith('.txt')) await openPage(`#${text.trim().split('#').at(-1)}`);
  else {
    await openPage('?autoplay=no');
    await openShare();
    await chooseFile(get('input[type=file]'), text, name);
  }
  await find('.other-pane [data-node][data-role]');
  if (name.startsWith('rules-9'))
    await expectToContain('.result-card', /=1\+1 결정.*2,992 failed.*633 failed/);
  await openShare();
  await unfold('File');
  const file = await saved('Save as a file', dialog());
  expect(inputsOf(file.text)).toEqual(inputsOf(released(name.replace('link.txt', 'hashslot.json'))));
});
