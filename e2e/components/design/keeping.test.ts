// A design stays through a reload, a link, Back and Forward, alone or beside another.
import { waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { goBack, goForward } from '../browser.ts';
import { find, get, openCatalogue, press, texts } from '../controls.ts';
import { closeBrowser, openPage, reload } from '../page.ts';
import { expectCount, findText } from '../waiting.ts';
import {
  add,
  addressAfter,
  applyText,
  designStage,
  designText,
  holdScorecards,
  openUnscored,
  pieces,
  play,
} from './board.ts';
import { PASSWORD, PRIVATE, contentOf, pastedText } from './pasted.ts';

const expectPieces = (expected: readonly string[]) => waitFor(() => expect(pieces()).toEqual(expected));

test('a reload, the address, Back and Forward keep a design', async () => {
  await openPage('?scenario=alone&autoplay=no');
  await holdScorecards();
  await designStage();
  const first = await addressAfter('');
  await add('replica', 3);
  const [address, built] = [await addressAfter(first), pieces()];
  await goBack();
  await find('.page');
  await goForward();
  await expectPieces(built);
  await reload();
  await expectPieces(built);
  await closeBrowser();
  await openUnscored(address);
  await expectPieces(built);
});

test('pasted names and a password stay in the tab, and never reach the URL', async () => {
  await openUnscored();
  const first = location.href;
  await applyText(pastedText);
  const [address, built] = [await addressAfter(first), pieces()];
  expect(built).toContain('cache-a, master, in eu-west-1a');
  expect(await contentOf(address)).toMatch(/requirepass/);
  expect(await contentOf(address)).not.toMatch(PRIVATE);
  await play();
  await waitFor(() => expect(location.href).not.toBe(address));
  expect(await contentOf(location.href)).not.toMatch(PRIVATE);
  await goBack();
  await expectPieces(built);
  await reload();
  await expectPieces(built);
  expect(await designText()).toContain(PASSWORD);
});

test('of two designs, one is kept while the other changes, and both survive a reload', async () => {
  await openUnscored();
  await press('Keep and compare');
  const kept = await addressAfter('');
  await press('log', 'radio');
  const summaries = () => texts('.design-say > p > span:first-child');
  const both = summaries();
  expect(both[0]).not.toBe(both[1]);
  expect(both[1]).toBe('One server, with an append-only file');
  await addressAfter(kept);
  await reload();
  await waitFor(() => expect(summaries()).toEqual(both));
  await press('Close design A');
  expect(summaries()).toEqual([both[1]]);
});

test('"Sentinel or Cluster?" has equal timeouts, marks Redis’s defaults, and says which is usual', async () => {
  await openPage('?autoplay=no');
  await holdScorecards();
  await openCatalogue();
  await press('Sentinel or Cluster?', 'button', await find('dialog[open]'));
  await expectCount('.workbench', 2);
  expect(texts('.design-say > p > span:nth-child(2)')).toEqual([
    'Timeout 5 s (Redis’s default is 30 s)',
    'Timeout 5 s (Redis’s default is 15 s)',
  ]);
  expect(get('.design-panel')).toContainElement(
    (await findText('Which is the usual choice?')) as HTMLElement,
  );
});
