// A writer makes a figure of her own run from Share: in the editor, or in the dialog where there is none.
import { screen, waitFor, within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { EDITOR_META } from '../../../src/runs/urls/siteFiles.ts';
import { saved } from '../browser.ts';
import { all, click, drop, fill, find, get, press, type } from '../controls.ts';
import { openPage, visit } from '../page.ts';
import { codeOf, expectAlt, preview, shown, transcript } from './figureMaker.ts';

const LOSSY = `cluster masters=3 replicas=1 rate=100 reads=50% cluster-node-timeout=2000 seed=7
run until=2s
cut n1 -> n4
run until=3s
kill n1
mark dead "My own words"
run for=1s
mark later
run until=10s`;

/** Drops a transcript, pauses long before its end, and opens Share. */
async function shareOwnRun({ text = LOSSY, hasEditor = false } = {}): Promise<void> {
  await openPage('?scenario=sentinel&autoplay=no');
  if (hasEditor)
    document.head.insertAdjacentHTML('beforeend', `<meta name="${EDITOR_META}" content="./editor/">`);
  await drop(text, 'own.txt');
  await waitFor(() => expect(all('[data-node="s1"]')).toEqual([]));
  await press('Pause');
  await press('Share');
}

async function toggleFigure(): Promise<void> {
  await click(await screen.findByText('Make a figure', { selector: 'summary, summary *' }));
}

test('Make a figure opens the whole run in the editor, with its marks', async () => {
  await shareOwnRun({ hasEditor: true });
  const link = await find('dialog .share-editor a[href]');
  expect(link).toHaveAccessibleName('Make a figure');
  expect(link).toHaveAttribute('target', '_blank');
  await visit(link.getAttribute('href') ?? '');
  await expectAlt(/writes were lost\.$/);
  expect(transcript()).toContain('mark dead "My own words"');
  expect(await shown()).toContain('>00:10.000<');
});

test('without an editor, Share has the same choices and exports', async () => {
  await shareOwnRun();
  await toggleFigure();
  await press('dead');
  await expectAlt(/^My own words/);
  const still = (await saved('SVG')).text;
  expect(still).toBe(await shown());
  expect(still).not.toMatch(/ class=|var\(|light-dark|<script|foreignObject/);
  expect(await codeOf('Code block')).toMatch(/^```hashslot view=ring t=1s .* animate=yes\ncluster /);
  await fill(screen.getByLabelText('Buttons for readers'), 'restart n1; kil n2');
  expect(await screen.findByText(/not kil$/)).toBeVisible();
});

test('a run that is too long for a transcript gets its figure in Share', async () => {
  await shareOwnRun({ text: 'standalone\nrun for=61m', hasEditor: true });
  await toggleFigure();
  expect(await shown()).toContain('>61:00.000<');
  expect(await codeOf('Link')).toContain('#d1:');
});

test('a time range that ends before it starts is not exported, and stays while Share is folded', async () => {
  const MESSAGE = 'The time range must end after it starts';
  await shareOwnRun();
  await toggleFigure();
  await press('Time range');
  await fill(screen.getByLabelText('Start'), 'later');
  await fill(screen.getByLabelText('End'), 'dead');
  expect(screen.getByLabelText('End')).toHaveAccessibleDescription(new RegExp(MESSAGE));
  await type('{Escape}');
  await toggleFigure();
  expect(preview()).not.toBeVisible();
  await toggleFigure();
  await press('GIF');
  expect(await within(get('.figure-maker')).findByRole('alert')).toHaveTextContent(MESSAGE);
  await press('Link');
  await waitFor(() => expect(get('.figure-code')).toHaveTextContent(MESSAGE));

  await press('Sequence', 'radio', get('.figure-maker'));
  await press('Time range');
  await fill(screen.getByLabelText('Start'), 'dead');
  await type('{Escape}');
  await press('SVG');
  expect(within(get('.figure-foot')).getByRole('status')).toHaveTextContent(MESSAGE);
});
