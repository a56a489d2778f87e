// The board's Share dialog.
import { screen, waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { saved } from '../browser.ts';
import { all, find, get, press, texts, type } from '../controls.ts';
import { closeBrowser } from '../page.ts';
import { expectCount, expectToContain, findText } from '../waiting.ts';
import { add, applyText, openBoard, openUnscored, pieces, remove, untilScored } from './board.ts';
import { PASSWORD, PRIVATE, contentOf, pastedText } from './pasted.ts';

const shownLink = (): Promise<string> =>
  waitFor(() => {
    const { value } = get('dialog .share-link input') as HTMLInputElement;
    expect(value).toMatch(/^http:\/\/localhost:3000\/\?design#d1:/);
    return value;
  });

const shownPicture = async (): Promise<string> =>
  decodeURIComponent((await find('.design-preview')).getAttribute('src') ?? '');

async function copiedSettings(button = 'Copy settings'): Promise<string> {
  await press(button);
  await expectToContain('.share-outcome', /^The lines/);
  return navigator.clipboard.readText();
}

test('the picture has the numbers on the board, light or dark', async () => {
  await openBoard();
  await untilScored();
  await press('Share');
  const light = await shownPicture();
  for (const text of texts('.design-headline, .score-counts, .score-label strong').filter(
    (each) => !each.includes('cut off'),
  ))
    expect(light.replaceAll(/<\/text><text[^>]*>|\u00a0/g, ' ')).toContain(text);
  await press(/^dark$/i, 'radio');
  expect(await shownPicture()).not.toBe(light);
});

test('two designs have one link, and each its settings and compose.yaml; unfinished numbers get no picture', async () => {
  await openUnscored();
  await press('Keep and compare');
  await add('master', 2);
  await press('log', 'radio');
  const built = pieces();
  await press('Share');
  const link = await shownLink();
  expect(get('dialog')).toHaveTextContent('Running the faults');
  expect(screen.queryAllByRole('button', { name: /picture/ })).toEqual([]);
  expect(await copiedSettings('Copy A’s settings')).toMatch(/cluster-enabled yes.*appendonly yes/s);
  expect((await saved('Save A’s compose.yaml')).text).toMatch(/^ {2}n2:/m);
  expect((await saved('Save B’s compose.yaml')).text).not.toMatch(/^ {2}n2:/m);
  await closeBrowser();
  await openUnscored(link);
  await expectCount('.workbench', 2);
  expect(pieces()).toEqual(built);
});

test('names and passwords are replaced in link, picture and settings, unless they are asked for', async () => {
  await openBoard();
  await applyText(pastedText);
  await press('Share');
  expect(await contentOf(await shownLink())).not.toMatch(PRIVATE);
  expect(await shownPicture()).not.toMatch(PRIVATE);
  expect(await copiedSettings()).not.toMatch(PRIVATE);
  const { text: compose } = await saved('Save compose.yaml');
  expect(compose).toContain(PASSWORD);
  expect(compose.replaceAll(PASSWORD, '')).not.toMatch(PRIVATE);

  await press(/^Share the names/, 'checkbox');
  expect(await contentOf(await shownLink())).toMatch(/(?=.*cache-a)(?=.*hunter2)/);
  expect(await shownPicture()).toMatch(/eu-west-1a.*cache-a/s);
  expect(await shownPicture()).not.toContain(PASSWORD);
  expect(await copiedSettings()).toContain(`requirepass ${PASSWORD}`);
  expect(await contentOf(location.href)).not.toMatch(PRIVATE);
});

test('a board without a master has nothing to share, and the dialog opens again after it was closed', async () => {
  await openUnscored();
  await remove('n1');
  await press('Share');
  await expectToContain('dialog[open]', 'Add a master');
  await type('{Escape}');
  expect(all('dialog')).toEqual([]);
  await press('Undo');
  await press('Share');
  expect(await findText('Share this design')).toBeVisible();
  await shownLink();
});
