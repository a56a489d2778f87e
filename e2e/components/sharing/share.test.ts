// A run is handed on as a link, as a file or as text, and opens as it was.
import { fireEvent, screen, waitFor } from '@testing-library/dom';
import { expect, test, vi } from 'vitest';
import { create } from '../../../src/engine/index.ts';
import { printLink } from '../../../src/runs/share/codec.ts';
import { RULES } from '../../../src/runs/share/rules.ts';
import type { SharedRun } from '../../../src/runs/share/run.ts';
import { isMistake, parseTranscript, runTranscript } from '../../../src/runs/transcript/index.ts';
import { addressOf, base } from '../../browser/sharing/sharedRun.ts';
import { chooseFile, goToFragment, saved } from '../browser.ts';
import {
  all,
  chooseAction,
  drop,
  fill,
  find,
  get,
  jumpTo,
  node,
  openTool,
  press,
  texts,
  type,
} from '../controls.ts';
import { closeBrowser, openPage, visit } from '../page.ts';
import {
  allWithText,
  expectAttribute,
  expectCount,
  expectProcess,
  expectRole,
  expectTexts,
  expectToContain,
  findText,
} from '../waiting.ts';
import { chooseFormat, copied, offeredFormats, dialog, openShare, shownHash, unfold } from './shareDialog.ts';

const PAUSED = '?scenario=three-masters&seed=7&autoplay=no&t=2s';

const expectFailed = () => expectAttribute('[data-node="n1"]', 'data-state', 'failed');

/** A failover that is under way, standing still. */
async function failover(): Promise<void> {
  await openPage(PAUSED);
  await press('Kill n1');
  await jumpTo('agreed: n1 has failed');
  await expectFailed();
}

async function dragAndDrop(text: string, name: string): Promise<void> {
  const hint = 'Drop the file to open its run';
  fireEvent(
    document.body,
    Object.assign(new Event('dragenter', { bubbles: true }), { dataTransfer: { types: ['Files'] } }),
  );
  await findText(hint);
  await drop(text, name);
  expect(allWithText(hint)).toEqual([]);
}

test('a link to a long run says that it is catching up, until it is there', async () => {
  const notice = 'Catching up with this run';
  const now = performance.now.bind(performance);
  let workMs = 0; // on a clock that stands still, the engine would be there after one tick
  const busyClock = vi.spyOn(performance, 'now').mockImplementation(() => now() + workMs++);
  await visit(`#${await printLink({ ...base, at: 300_000_000 })}`);
  await findText(notice);
  expect(get('.page')).toHaveTextContent(/At \d:\d\d of 5:00/);
  busyClock.mockImplementation(() => now() + workMs);
  await waitFor(() => expect(allWithText(notice)).toHaveLength(0));
  await findText('5:00.0');
});

test('two worlds that are compared are handed on together, and stand where they stood', async () => {
  async function expectBothWorlds(): Promise<void> {
    await expectCount('.other-pane [data-node]', 3);
    await expectAttribute('.main > .scene [data-node="n4"]', 'data-role', 'master');
    await expectAttribute('.other-pane [data-node="n1"]', 'data-state', 'failed');
  }
  await openPage(`${PAUSED}&compare=smallest`);
  await expectCount('.other-pane [data-node]', 3);
  await chooseAction('n1', 'Kill n1');
  await jumpTo('n4 becomes master');
  await expectBothWorlds();
  const link = await openShare();
  const hash = shownHash();

  await closeBrowser();
  await openPage(link);
  await expectBothWorlds();
  expect(await openShare()).toBe(link); // the other world too, to the bit
  expect(shownHash()).toBe(hash);
  expect(all('.notice')).toEqual([]);
});

test('it opens as it was looked at, and plays only if it is to', async () => {
  await openPage(await addressOf());
  expect(await screen.findByRole('tab', { name: 'Details' })).toHaveAttribute('aria-selected', 'true');
  expect(node('n4')).toHaveAttribute('aria-pressed', 'true');
  expect(get('.play')).toHaveAttribute('aria-label', 'Play');
  await openPage(await addressOf({ view: { ...base.view, playing: true, speed: 10 } }));
  await expectFailed();
});

test('under other rules it runs, with a banner only if its hash differs', async () => {
  const hash = '0123456789abcdef';
  await openPage(await addressOf({ rules: RULES + 1, view: { ...base.view, playing: true } }));
  await expectAttribute('.play', 'aria-label', 'Pause'); // it plays once the hash has been compared
  expect(allWithText('under rules')).toEqual([]);
  await openPage(`?t=0s${await addressOf({ rules: 2, hash })}`);
  expect(await findText('under rules 2')).toHaveTextContent('Its hash differs');
  await openPage(await addressOf({ rules: RULES + 1, hash }));
  expect(await findText(`under rules ${RULES + 1}`)).toHaveTextContent('Its hash differs');
  await expectProcess('n1', 'dead');
  await goToFragment(await addressOf({ hash }));
  await findText('it was changed after it was shared');
});

test('a link that is too long for comfort says so, with its length, and a file is offered', async () => {
  const timeline = Array.from({ length: 400 }, (_, i) => ({
    at: 1000 * i,
    action: { type: 'command', id: 'c1', argv: ['SET', `key:${i}`, `${Math.sin(i)}${Math.cos(i)}`] },
  })) as unknown as SharedRun['timeline'];
  await openPage(await addressOf({ timeline, at: 500_000 }));
  expect((await openShare()).length).toBeGreaterThan(8000);
  expect(dialog()).toHaveTextContent('A file is safer');
  await unfold('File');
  await findText('Save as a file');
});

test('a run is saved as a file and opened again, chosen or dropped; a bad one changes nothing', async () => {
  await failover();
  await fill(screen.getByRole('combobox', { name: /Try a key or a command/ }), 'GET 열쇠');
  await type('{Enter}');
  await expectToContain('.field-answer', 'Press Play');
  await openShare();
  const hash = shownHash();
  await unfold('File');
  const { name, text } = await saved('Save as a file');
  expect(name).toMatch(/^hashslot-seed-7-at-\d+ms\.hashslot\.json$/);

  await openPage('?scenario=alone');
  await dragAndDrop('nothing of ours', 'notes.txt');
  expect(await findText('notes.txt cannot be opened')).toHaveTextContent('not a Hashslot run');
  expect(all('[data-node]').map(({ dataset }) => dataset['node'])).toEqual(['n1']);

  await dragAndDrop(text, 'a.hashslot.json');
  await screen.findByRole('button', { name: 'Stop following 열쇠' });
  await expectFailed();
  await openShare();
  expect(shownHash()).toBe(hash);

  await openPage('?scenario=alone');
  await openShare();
  await chooseFile(screen.getByLabelText(/Open a file/), text, 'b.hashslot.json');
  await expectFailed();
});

test('compose.yaml has the roles on the screen, and the dialog says what it leaves out', async () => {
  await openPage(PAUSED);
  await press('Kill n1');
  await jumpTo('n4 becomes master');
  await expectRole('n4', 'master');
  await openShare();
  await chooseFormat('compose.yaml');
  const save = screen.getByRole('button', { name: 'Download' });
  await waitFor(() =>
    expect(save).toHaveAccessibleDescription(/The role of n1. It starts as a replica of n4/),
  );
  const { text } = await saved('Download');
  expect(text).toContain('# - The role of n1.');
  expect(text).toContain('-p 7104 CLUSTER ADDSLOTSRANGE 0 5460');
});

test.each([
  ['Writes', 'Writes as CSV'],
  ['Terminal', 'Transcript'],
  ['Compare', 'Picture'],
])('while %s is open, the first format is %s', async (tool, format) => {
  await openPage(PAUSED);
  await openTool(tool);
  await openShare();
  const formats = await offeredFormats();
  expect(formats[0]).toBe(format);
  expect(formats).not.toContain('Report');
  expect(formats).not.toContain('Commands and replies');
});

test('a copied transcript is replayed by the command line to the same hash', async () => {
  await failover();
  await openShare();
  const hash = shownHash();
  const text = await copied('Transcript');
  expect((await saved('Download')).text).toBe(text);
  const script = parseTranscript(text);
  if (isMistake(script)) throw new Error(script.message);
  const finished = runTranscript(script, {
    create: (world, listener) => create(world.config, world.seed, { listener }),
  });
  expect(finished).toMatchObject({ hash });
});

test('what the address says in front of a link counts more than what was shared', async () => {
  await openPage(
    `embed.html?t=500ms&autoplay=no${await addressOf({ view: { ...base.view, playing: true } })}`,
  );
  await screen.findByRole('button', { name: 'Play' });
  expect(node('n1')).toHaveAttribute('data-process', 'up'); // it is killed at 1 s
});

test('End goes to the end of a dropped transcript, and its news do not outlive it', async () => {
  const news = () => texts('[role="status"], output').filter((text) => text.includes('n4'));
  await openPage('?scenario=alone');
  await dragAndDrop('cluster masters=3 replicas=1 seed=7\nrun until=1s\nkill n1\nrun until=40s\n', 'a.txt');
  await find('[data-node="n6"]');
  await type('{End}', get('.strip'));
  await expectTexts('.transport .clock', '0:40.0');
  await waitFor(() => expect(news()).toHaveLength(1));
  await dragAndDrop('cluster masters=3 replicas=1 seed=8\nrun until=1s\n', 'b.txt');
  await expectProcess('n1', 'up');
  expect(news()).toEqual([]);
});
