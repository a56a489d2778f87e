// The articles at example/, one figure at a time: the links, numbers and sliders in their text.
import { readFileSync } from 'node:fs';
import { fireEvent, screen, waitFor } from '@testing-library/dom';
import MarkdownIt from 'markdown-it';
import { expect, test, vi } from 'vitest';
import { markdownItHashslot } from '../../../src/figures/codeBlock/markdownIt.ts';
import { allowMotion } from '../browser.ts';
import { FRAME_MS, pass } from '../clock.ts';
import { all, click, fill, find, get, node, textOf } from '../controls.ts';
import { setAttributes, shadowOf, showFigure } from './hostPage.ts';

/** Shows one figure of an article, with the paragraphs that link to it. */
function showArticle(id: string, folder = 'example') {
  const parts =
    readFileSync(`public/${folder}/article.md`, 'utf8').match(/^```hashslot[^]*?^```$|^.+$/gm) ?? [];
  const markdown = parts.filter((part) => new RegExp(` id=${id} |\\]\\(#${id}[ )]`).test(part)).join('\n\n');
  return showFigure(new MarkdownIt({ html: true }).use(markdownItHashslot, { src: '/' }).render(markdown));
}

const link = (id: string, does: string) => get(`hashslot-link[figure="${id}"][${does}]`);
const buttonOf = (words: Element) => get('[role="button"]', shadowOf(words));
const numberOf = (words: Element) => textOf(get('b', shadowOf(words)));

async function slide(slider: HTMLElement, value: number): Promise<void> {
  fireEvent.input(slider, { target: { value } });
  await pass(FRAME_MS);
}

const appendfsync = () => get('input[aria-label="appendfsync"]', shadowOf(link('disk', 'set')));

test('a link plays to its mark, and a number follows', async () => {
  allowMotion();
  const player = await showArticle('failover');
  await waitFor(() => expect(all('[data-node]')).toHaveLength(5));
  await click(buttonOf(link('failover', 'go="dead"')));
  await waitFor(() =>
    expect([player.currentTime, player.paused, player.currentHeadline]).toEqual([
      4.5,
      true,
      'n1 is dead, and the sentinels wait',
    ]),
  );
  const pause = link('failover', 'total^="longestPause"');
  expect(numberOf(pause)).toBe(''); // it belongs to the next mark
  fireEvent.keyDown(buttonOf(link('failover', 'go="replaced"')), { key: 'Enter' });
  await waitFor(() => expect(numberOf(pause)).toBe(textOf(pause)));
  expect(node('n2')).toHaveAttribute('data-role', 'master');
});

test('the first figure waits, and a number at a mark is not that of another moment', async () => {
  const player = await showArticle('memory');
  await pass(1000);
  expect([player.currentTime, player.paused]).toEqual([0, true]);
  const lost = link('memory', 'total');
  const goTo = (mark: string) => click(buttonOf(link('memory', `go="${mark}"`)));
  lost.textContent = 'some';
  await goTo('snapshot');
  await waitFor(() => expect([player.currentTime, player.totals?.writesLost]).toEqual([2, 0]));
  expect(numberOf(lost)).toBe('');
  await goTo('dead');
  await waitFor(() => expect(numberOf(lost)).toBe('3'));
  await goTo('snapshot');
  await waitFor(() => expect(player.totals?.writesLost).toBe(0));
  expect(numberOf(lost)).toBe('3');
  await setAttributes(lost, { total: 'writesLost at daed' });
  expect(textOf(get('small', shadowOf(lost)))).toBe('(there is no mark daed)');
});

test('a reader of the article on clusters drags the traffic', async () => {
  const player = await showArticle('busy', 'example/cluster');
  const traffic = await screen.findByRole('slider', { name: 'Traffic' });
  await slide(traffic, 150);
  fireEvent.change(traffic);
  await waitFor(() => expect(player.totals?.requestsWaiting).toBeGreaterThan(20));
});

test('a reader of the article on clusters types a key', async () => {
  await showArticle('slots', 'example/cluster');
  await fill(await find('#root input'), 'user:3');
  expect((await screen.findAllByText(/slot 2648/))[0]).toBeVisible();
});

test('a slider runs the figure again, without another engine', async () => {
  await showArticle('disk');
  const lost = link('disk', 'total');
  await waitFor(() => expect(numberOf(lost)).toBe(textOf(lost)));
  const startWorker = vi.fn<() => never>(function refuse() {
    throw new Error('no workers here');
  });
  vi.stubGlobal('Worker', startWorker);
  await slide(appendfsync(), 0);
  await waitFor(() => expect(numberOf(lost)).toBe('0'));
  await slide(appendfsync(), 1);
  await waitFor(() => expect(numberOf(lost)).toBe(textOf(lost)));
  expect(startWorker).not.toHaveBeenCalled();
});

test('a slider also works where the transcript waits for a reply', async () => {
  const player = await showArticle('disk');
  await setAttributes(player, {
    transcript:
      'standalone appendonly=yes\nrun until=1.5s\nclient c1 SET a 1\nunplug n1\nrun for=1s\nmark off',
  });
  await slide(appendfsync(), 2);
  await waitFor(() => expect(numberOf(link('disk', 'total'))).toBe('1'));
  await slide(appendfsync(), 0);
  await waitFor(() => expect(numberOf(link('disk', 'total'))).toBe('0'));
});
