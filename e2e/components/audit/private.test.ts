// An engineer shares a pasted deployment in every way that there is, and nothing says whose it is.
import { screen, waitFor } from '@testing-library/dom';
import { expect, test, vi } from 'vitest';
import { sampleNamed, secretsIn } from '../../../src/audit/testdata/private.ts';
import { printFile } from '../../../src/runs/share/file.ts';
import { readLink } from '../../../src/runs/share/readLink.ts';
import type { SharedRun } from '../../../src/runs/share/run.ts';
import { saved } from '../browser.ts';
import { click, find, get, press } from '../controls.ts';
import { openPage, visit } from '../page.ts';
import {
  chooseFormat,
  copied,
  dialog,
  downloaded,
  findPreview,
  openShare,
  shownHash,
  shownLink,
  unfold,
} from '../sharing/shareDialog.ts';
import { expectAddress, expectAttribute, expectToContain } from '../waiting.ts';
import { limitTrials, openPasteForm, submit } from './auditPanel.ts';

const savedWithName = async (button: string, container?: HTMLElement): Promise<string> =>
  Object.values(await saved(button, container)).join('\n');

const decoded = async (text: string): Promise<string> =>
  printFile((await readLink(text.slice(text.indexOf('#d1:') + 1))) as SharedRun);

/** Without the coordinates, which are numbers like any port. */
const wordsOf = (markup: string): string => markup.replaceAll(/<style.*?<\/style>|<[^>]*>/gs, ' ');

/** Expects that the page has logged this error, which then does not fail the test. */
function expectLogged(error: string): void {
  expect(vi.mocked(console.error).mock.calls.join()).toContain(error);
  vi.mocked(console.error).mockClear();
}

function breakOnPurpose(): never {
  throw new Error('broken on purpose');
}

test.each(['13-pods', 'one-machine', 'ipv6', '05-dead'])(
  'no export of %s has a name, and its link has a true hash',
  async (start) => {
    const sample = sampleNamed(start);
    limitTrials(start === '13-pods' ? 1 : 0);
    await openPage('?autoplay=no');
    document.head.append(
      Object.assign(document.createElement('meta'), { name: 'hashslot-editor', content: 'editor/' }),
    );
    await openPasteForm();
    await submit(sample.text);
    await find(`[data-node="${sample.model.config.servers[0]?.name}"]`);
    await expectAddress('#d1:');
    const exports: Record<string, string> = { address: await decoded(location.href), title: document.title };
    await openShare();
    await click(get('dialog .share-about input')); // a link that plays its loss leaves the instant of its hash at once
    const link = await shownLink();
    exports['link'] = await decoded(link);
    expect(exports['link']).not.toContain('"playing": true');
    await unfold('File');
    exports['file'] = await savedWithName('Save as a file', dialog());
    const download = async (format: string) => Object.values(await downloaded(format)).join('\n');
    exports['report'] = wordsOf(await download('Report'));
    for (const format of [
      'Report as Markdown',
      'Transcript of the first loss',
      'Transcript',
      'compose.yaml',
      'Notes as text',
      'Notes as JSON',
      'Writes as CSV',
    ])
      exports[format] = await download(format);
    exports['settings'] = await copied('Settings');
    await expectAttribute('.share-editor a', 'href', /#/);
    await visit(get('.share-editor a').getAttribute('href') ?? '');
    await findPreview();
    exports['svg'] = wordsOf(await savedWithName('SVG'));
    await press('Code block');
    const block = await screen.findByRole<HTMLTextAreaElement>('textbox', { name: 'Code block' });
    await waitFor(() => expect(block.value).not.toBe(''));
    exports['block'] = block.value;

    for (const [form, text] of Object.entries(exports)) expect(secretsIn(text, sample), form).toEqual([]);
    expect(exports['compose.yaml']).toContain('# Assumed, ');
    expect(exports['svg']).toMatch(/\bn1\b/);
    await openPage(link);
    await find('[data-node="n1"]');
    await openShare();
    expect(shownHash()).toBe(/"hash": "(\w+)"/.exec(exports['link'])?.[1]);
  },
);

test('an export that fails says so, and can be tried again', async () => {
  await openPage('?autoplay=no');
  await openShare();
  await chooseFormat('Notes as text');
  vi.mocked(console.error).mockReturnValue();
  vi.spyOn(URL, 'createObjectURL').mockImplementationOnce(breakOnPurpose);
  await press('Download');
  await expectToContain('[role="alert"]', 'This did not work');
  expect((await saved('Try again')).name).toContain('-notes.txt');
  expect(screen.queryByRole('alert')).toBeNull();
  expectLogged('broken on purpose');
});

test('a dialog that throws says so, and can be tried again', async () => {
  await openPage('?autoplay=no&lang=ko');
  vi.mocked(console.error).mockReturnValue();
  vi.spyOn(HTMLDialogElement.prototype, 'showModal').mockImplementationOnce(breakOnPurpose);
  await press('공유');
  await expectToContain('dialog[open] [role="alert"]', '처리하지 못했습니다');
  await press('다시 시도');
  await waitFor(() =>
    expect((get('dialog[open] [type="text"]') as HTMLInputElement).value).toContain('#d1:'),
  );
  expectLogged('broken on purpose');
});
