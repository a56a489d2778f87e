// A writer makes her own figure in the editor: the preview, the drafts, and the options that follow the text.
import { screen, waitFor } from '@testing-library/dom';
import { expect, test, vi } from 'vitest';
import { printTranscriptLink } from '../../../src/runs/share/transcriptLink.ts';
import { saved } from '../browser.ts';
import { click, fill, get, press, textOf, type, user } from '../controls.ts';
import { reload } from '../page.ts';
import {
  codeOf,
  editorView,
  expectAlt,
  inField,
  insert,
  openEditor,
  preview,
  shown,
  transcript,
  write,
} from './figureMaker.ts';

const FAILOVER = `cluster cluster-node-timeout=1s
server red slots=0-5460
server green slots=5461-10922
server blue slots=10923-16383
server pink master=red
run for=1s
kill red
mark dead "red is <b>gone</b> & {{quiet}}"
run until=promoted
mark over "pink takes over"`;

const goToLine = (line: number): void =>
  editorView().dispatch({ selection: { anchor: editorView().state.doc.line(line).to } });

/** Types over the first occurrence of some words. */
function retype(words: string, text: string): Promise<void> {
  const anchor = transcript().indexOf(words);
  return insert(text, { anchor, head: anchor + words.length });
}

test('the figure follows the text and the cursor, outlasts a mistake, and survives a reload', async () => {
  await openEditor();
  await write(FAILOVER);
  await expectAlt(/^pink takes over/);
  goToLine(8);
  await expectAlt(/^red is <b>gone<\/b> & \{\{quiet\}\}/);

  goToLine(10);
  await expectAlt(/^pink takes over/);
  const good = await shown();
  await insert('\nkill purple');
  await waitFor(() =>
    expect(textOf(get('.problems'))).toBe('Line 11: expected a process such as red, not purple'),
  );
  await waitFor(() => expect(textOf(inField('.cm-lintRange-error'))).toBe('purple'));
  expect(await shown()).toBe(good);
  expect(screen.getByText(/Not up to date/)).toBeVisible();

  await retype('kill purple', 'client c1 SETT a 1');
  await waitFor(() => expect(get('.problems')).toHaveTextContent(/Warning:.*11.*unknown command/));
  await reload();
  await expectAlt(/^pink takes over/);
  expect(transcript()).toContain('SETT a 1');

  await press('Examples');
  await press(/^Hash slots/);
  expect(transcript()).not.toContain('pink');
  await press(/^Examples/);
  await press('pink takes over');
  expect(transcript()).toContain('SETT a 1');
});

test('a file can be opened without dragging it', async () => {
  await openEditor('?example=failover');
  await press(/^Examples/);
  const input = get('dialog input[type="file"]');
  const showChooser = vi.spyOn(input, 'click');
  await press('Open a file …');
  expect(showChooser).toHaveBeenCalledOnce();
  await user().upload(input, new File(['standalone\nmark a "From a file"'], 'a.txt', { type: 'text/plain' }));
  await expectAlt(/^From a file/);
});

test("the editor's code has the names of somebody's own servers only when they are asked for", async () => {
  const link = await printTranscriptLink('standalone\nserver shop-prod 10.7.1.1:6379 epoch=1\nrun for=1s');
  await openEditor(`#${link}`);
  expect(await codeOf('Element')).not.toMatch(/shop-prod|10\.7/);
  await press(/^Keep the names/, 'checkbox');
  await waitFor(() => expect(get('.figure-code textarea')).toHaveDisplayValue(/shop-prod 10\.7/));
});

test('a hidden headline returns, and the readers’ buttons follow a server that is retyped', async () => {
  await openEditor('?example=failover');
  await write(FAILOVER);
  await press('Text');
  await fill(screen.getByLabelText('Headline'), 'blue is the master');
  await expectAlt(/^blue is the master/);
  await click(screen.getByLabelText('No headline'));
  await type('{Escape}');
  await shown();
  expect(preview().getAttribute('alt')).not.toMatch(/^blue is/);
  expect(await codeOf('Element')).not.toContain('is the master');
  expect((await saved('Save draft')).text).not.toContain('is the master');
  await reload();
  await press('Text');
  await click(screen.getByLabelText('No headline'));
  await type('{Escape}');
  await expectAlt(/^blue is the master/);

  await press('Element');
  const buttons = () => screen.getByLabelText('Buttons for readers');
  await fill(await waitFor(buttons), 'kill blue');
  await retype('blue', 'master');
  await waitFor(() => expect(buttons()).toHaveValue('kill master'));
  await insert('-3');
  await waitFor(() => expect(buttons()).toHaveValue('kill master-3'));
  await expectAlt(/^master-3 is the master\./);
});

test('another text does not inherit an example’s options, but keeps those that the writer chose', async () => {
  await openEditor();
  const draftOptions = async () => (await saved('Save draft')).text.split('\n', 1).join();
  await user().selectOptions(screen.getByLabelText('Width'), '560');
  await insert('', { anchor: transcript().indexOf('mark one'), head: transcript().length });
  expect(await draftOptions()).toMatch(/view=shards bare=yes/);

  await write(FAILOVER);
  await expectAlt(/^pink takes over/);
  expect(await draftOptions()).toBe('```hashslot width=560');
});
