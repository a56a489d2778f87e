// A password leaves the page only on request. Boundary: privateExports.long.test.ts tries every export without a page.
import { screen, waitFor, within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { printTranscriptLink } from '../../../src/runs/share/transcriptLink.ts';
import { unpack } from '../../../src/runs/share/unpack.ts';
import { chooseFile } from '../browser.ts';
import { pass } from '../clock.ts';
import { chooseInMenu, fill, get, press, typeInKeyField } from '../controls.ts';
import { send } from '../learn/student.ts';
import { openPage, reload, visit } from '../page.ts';
import { expectAddress, expectCount, expectToContain, findText } from '../waiting.ts';
import { copied, dialog, downloaded, openShare, shownLink } from './shareDialog.ts';

const TRANSCRIPT = 'replication requirepass=tiger masterauth=tiger rate=0\nrun for=1s\n';

async function contentOf(address: string): Promise<string> {
  const link = await unpack(new URL(address).hash.slice(1), ['d1', 'f1']);
  return 'text' in link ? link.text : expect.fail(link.why);
}

test('Share and the address bar replace a password, and compose.yaml and the tab keep it', async () => {
  await openPage();
  await openShare();
  await chooseFile(get('input[type="file"]'), TRANSCRIPT);
  await expectAddress('#d1:');
  expect(await contentOf(location.href)).toContain('"requirepass":"hidden1"');
  await reload();
  const link = await openShare();
  expect(dialog()).toHaveTextContent('Otherwise they are replaced.');
  expect(await contentOf(link)).not.toContain('tiger');
  expect(await copied('Settings')).not.toContain('tiger');
  expect((await downloaded('compose.yaml')).text).toContain('tiger');
  await press(/Share the passwords/, 'checkbox');
  expect(await contentOf(await shownLink())).toContain('tiger');
});

test('the copied commands have a password only on request', async () => {
  await openPage('?scenario=alone');
  await typeInKeyField('CONFIG SET masterauth tiger');
  await typeInKeyField('CONFIG GET masterauth');
  await pass(1000);
  await openShare();
  expect(await copied('Commands and replies')).toMatch(/^(?![^]*tiger)[^]*"hidden1"/);
  await press(/Share the passwords/, 'checkbox');
  expect(await copied('Commands and replies')).toContain('"tiger"');
});

test('a draft with a mistake gets a link only when it is asked for as it is', async () => {
  await visit(`editor/#${await printTranscriptLink(`${TRANSCRIPT}run for=5`)}`);
  await press('Copy link to this draft');
  await findText('No link was copied. Line 3 has a mistake');
  await press('Copy a link to the text as it is');
  await findText('The link is on the clipboard.');
  expect(await contentOf(await navigator.clipboard.readText())).toContain('tiger');
});

test("a figure's link to the playground has a stand-in", async () => {
  await visit(`embed.html?autoplay=no#${await printTranscriptLink(TRANSCRIPT)}`);
  await expectCount('a[href*="#d1:"]', 1);
  const { href } = get('a[href*="#d1:"]') as HTMLAnchorElement;
  expect(await contentOf(href)).toContain('"requirepass":"hidden1"');
});

test("handed-in work has the lesson's password and not the student's, and is marked", async () => {
  await openPage('?lesson=case-change&step=task');
  for (const password of ['swordfish', '""']) await send('n6', `CONFIG SET masterauth ${password}`);
  await findText('You did it.');
  await chooseInMenu('Hand in');
  const address = await waitFor(() => {
    const { value } = within(dialog()).getByRole<HTMLInputElement>('textbox', { name: 'Hand it in' });
    expect(value).toContain('#d1:');
    return value;
  });
  expect((await contentOf(address)).match(/masterauth \w+/g)).toEqual([
    'masterauth s3cret',
    'masterauth hidden1',
  ]);
  await openPage('?class');
  await fill(await screen.findByLabelText('Links'), `Ada\t${address}`);
  await expectToContain('tbody tr', 'Adareached');
  expect(get('tbody tr')).not.toHaveTextContent(/hash/i);
});
