// A reload, Back and Forward keep what was on the screen, and a run file has all branches.
import { readFileSync } from 'node:fs';
import { screen, waitFor } from '@testing-library/dom';
import { expect, test, vi } from 'vitest';
import { chooseFile, goBack, goForward, saved } from '../browser.ts';
import {
  all,
  chooseAction,
  chooseInTimeMenu,
  chooseScenario,
  click,
  drop,
  fill,
  find,
  get,
  openTimeMenu,
  press,
  texts,
  type,
} from '../controls.ts';
import { openPage, reload } from '../page.ts';
import {
  expectAddress,
  expectAttribute,
  expectCount,
  expectProcess,
  expectTexts,
  expectToContain,
  findText,
  findWith,
} from '../waiting.ts';
import { dialog, openShare, unfold } from './shareDialog.ts';

const PAUSED = '?scenario=three-masters&seed=7&autoplay=no&t=2s';

const shownInstant = (): string => get('.strip').getAttribute('aria-valuenow') ?? '';
const expectInstant = (at: string) => expectAttribute('.strip', 'aria-valuenow', at);
const expectPaused = () => expectAttribute('.play', 'aria-label', 'Play');

async function kill(id: string): Promise<void> {
  await chooseAction(id, `Kill ${id}`);
  await expectProcess(id, 'dead');
}

/** Kills n1 at 2 s, and n2 at 0 s in a second branch with the name "what if". */
async function makeTwoBranches(): Promise<void> {
  await openPage(PAUSED);
  await kill('n1');
  await type('{Home}', get('.strip'));
  await expectProcess('n1', 'up');
  await kill('n2');
  await openTimeMenu();
  await press(/^Rename “Kill n2/);
  await fill(screen.getByLabelText('Name of the branch'), 'what if');
  await type('{Enter}');
  await screen.findByRole('button', { name: 'what if, shown now' });
  await type('{Escape}');
}

async function expectTwoBranches(): Promise<void> {
  await expectProcess('n2', 'dead');
  await openTimeMenu();
  expect(texts('.version-name')).toEqual(['The first run', 'what if']);
  await type('{Escape}');
}

test('a reload shows the run on the screen, also before the address has named it', async () => {
  await openPage('?scenario=alone');
  const slowAddress = vi.spyOn(history, 'pushState').mockImplementation(() => expect.fail('not yet'));
  await drop(readFileSync('src/runs/share/testdata/marked.txt', 'utf8'));
  await waitFor(() => expect(all('.strip-flag')).toHaveLength(3));
  expect(location.search).toBe('?scenario=alone');
  await reload();
  slowAddress.mockRestore();
  await waitFor(() => expect(all('.strip-flag')).toHaveLength(3));
  await waitFor(() => expect(location.search + location.hash).toMatch(/^#d1:/));
});

test('two compared branches keep their names and their moment, also after the next press', async () => {
  await makeTwoBranches();
  await openTimeMenu();
  await press('Compare with “The first run”');
  await find('.other-pane [data-node="n1"][data-process="dead"]');
  await press('Pause');
  await expectPaused();
  const at = shownInstant();
  await reload();
  await reload();
  await expectTexts('.main .world-name', 'A what if', 'B The first run');
  await expectInstant(at);
  await kill('n3');
  await reload();
  await expectProcess('n3', 'dead');
  await expectTwoBranches();
});

test('Redo is still there', async () => {
  await openPage(PAUSED);
  await kill('n1');
  await type('{Control>}z{/Control}');
  await expectProcess('n1', 'up');
  await reload();
  await chooseInTimeMenu(/^Redo/);
  await expectProcess('n1', 'dead');
});

test('a scenario that was only watched keeps its moment, and the events after it', async () => {
  await openPage('?scenario=partition&autoplay=no&t=20s');
  await expectInstant('20000');
  const marks = all('.strip-mark').length;
  expect(marks).toBeGreaterThan(0);
  await type('{Home}', get('.strip'));
  await expectInstant('0');
  await reload();
  await expectCount('.strip-mark', marks);
  await expectInstant('0');
});

test('each entry of the history keeps its own run, also across a reload', async () => {
  await makeTwoBranches();
  await chooseScenario('Six masters');
  await expectAddress('six-masters');
  await expectProcess('n18', 'up');
  await kill('n3');
  await reload();
  await expectProcess('n3', 'dead');
  await goBack();
  await expectTwoBranches();
  await goForward();
  await expectProcess('n3', 'dead');
});

test('a file has all branches, and Share says that a link has one', async () => {
  await makeTwoBranches();
  await openShare();
  await findText('A link has only what is on the screen.');
  await unfold('File');
  const { text } = await saved('Save as a file');
  await openPage('?scenario=smallest');
  await openShare();
  expect(dialog()).not.toHaveTextContent('A link has only');
  await chooseFile(get('input[type=file]'), text, 'a.json');
  await expectTwoBranches();
  expect(all('.notice')).toEqual([]);
  await reload();
  await expectTwoBranches();
});

test('the result of a mitigation stays, and "Stop comparing" still leads back', async () => {
  const question = 'Would an append-only file help?';
  await openPage('?scenario=alone-rdb');
  await press('Kill n1');
  await click(await findWith('button', 'Bring n1 back'));
  await findWith('button', question);
  await press('Pause');
  await expectPaused();
  const at = shownInstant();
  await press(question);
  await find('.other-pane');
  await reload(); // the replay goes on, and pauses at its result
  await expectToContain('.result-card h2', 'no write is lost');
  await expectPaused();
  await reload();
  await expectToContain('.result-card h2', 'no write is lost');
  await press('Back to the story');
  await press('Stop comparing');
  await expectInstant(at);
  await reload();
  await expectTexts('.action-bar .primary', 'Kill n1');
});

test.each(['Play', 'Pause'])(
  'a reloaded run says that it is catching up, and its button is still %s',
  async (button) => {
    const notice = 'Catching up with this run';
    await openPage('?scenario=three-masters&seed=7&autoplay=no&t=10s');
    await kill('n1');
    if (button === 'Pause') await press('Play');
    await expectAttribute('.play', 'aria-label', button);
    const now = performance.now.bind(performance);
    let workMs = 0; // on a clock that stands still, the engine would be there after one tick
    const busyClock = vi.spyOn(performance, 'now').mockImplementation(() => now() + (workMs += 5));
    await reload();
    await expectToContain('.sentence', new RegExp(`${notice} At 0:0\\d of 0:10`));
    busyClock.mockImplementation(() => now() + workMs);
    await expectProcess('n1', 'dead');
    await waitFor(() => expect(get('.sentence')).not.toHaveTextContent(notice));
    await expectAttribute('.play', 'aria-label', button);
  },
);
