// A player takes the levels of "Keep the shop open", and a teacher presents and marks them.
import { readFileSync } from 'node:fs';
import { fireEvent, screen, waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { runOfDesigns } from '../../../src/design/page/share/sharedDesigns.ts';
import { startOf } from '../../../src/lessons/play/levelDesigns.ts';
import { printLessonLink, printLink } from '../../../src/runs/share/codec.ts';
import { goBack, goForward } from '../browser.ts';
import { all, choose, fill, find, get, openCatalogue, press, type } from '../controls.ts';
import { openPage, reload, visit } from '../page.ts';
import { expectAttribute, expectCount, expectText, expectToContain } from '../waiting.ts';
import { pressMain } from './student.ts';

const NOTE = '.level-note';
const expectScored = () => expectAttribute('.workbench', 'data-status', 'done');
const expectLevel = (title: string) => expectText('.level-title', title);
const expectDesign = (summary: string) => expectToContain('.design-say', summary);

async function add(role: string, ...zones: readonly number[]): Promise<void> {
  for (const zone of zones) {
    await press(`Add to zone ${zone}`);
    await choose(new RegExp(`^Add a ${role}`));
  }
}

async function handIn(): Promise<string> {
  await press('Hand in');
  const { value } = await screen.findByRole<HTMLInputElement>('textbox', { name: 'Hand it in' });
  await type('{Escape}');
  return value;
}

test('a player grows one server into a cluster, and the teacher marks it', { timeout: 120_000 }, async () => {
  await visit('?lesson=shop&seed=12');
  await press('log', 'radio');
  await pressMain('Next level');
  await expectLevel('Level 2: The power fails');
  await add('replica', 2);
  await add('sentinel', 1, 2, 3);
  fireEvent.change(await screen.findByRole('slider'), { target: { value: 3 } });
  await pressMain('Next level');
  await expectLevel('Level 3: The network splits');
  await add('replica', 3);
  await press('Write only with a replica', 'switch');
  await expectText('.design-headline', 'Your design meets the goals'); // most orders of a split still fail
  await pressMain('Next level');
  await expectLevel('Level 4: A rush');
  await add('master', 2);
  await expectDesign('A cluster needs no sentinels');
  await add('master', 3);
  await add('replica', 1);
  await expectScored();
  await expectToContain('.design-headline', 'loses power'); // a split loses more, but within its goal
  await press('Give me a hint');
  await expectToContain(NOTE, 'does harm here');
  await press('Write only with a replica', 'switch');
  expect(all('.level-goals [data-holds="true"]').length).toBeLessThan(5);
  await screen.findByRole('button', { name: 'Share my design' });
  await expectToContain(NOTE, 'does not test');
  expect(localStorage.getItem('hashslot.lessons')).toBe('{"shop":4}');
  await press('Share my design');
  await waitFor(() =>
    expect((get('dialog .share-link input') as HTMLInputElement).value).toContain(
      '/?lesson=shop&step=4&beat#d1:',
    ),
  );
  await type('{Escape}');
  const link = await handIn();
  expect(link).toContain('?handed=shop.rush&no=12');
  await openPage('?class');
  await fill(await screen.findByLabelText('Links'), `Ada\t${link}`);
  await expectToContain('.handed-rows tbody tr', /Adareached/);
  expect((await find('.handed-rows')).textContent).not.toContain('another world');
});

test('hints name the cause and the remedy, and the solution does not count', async () => {
  await openPage();
  await openCatalogue();
  const link = await find('.catalogue-start a[href="?lesson=shop"]');
  expect(link).toHaveTextContent('Keep the shop open · a game in 4 levels');
  link.click();
  await expectScored();
  await press('Give me a hint');
  await expectText(NOTE, 'Redis keeps the orders in memory, and restarts with only what is on its disk.');
  await press('Another hint');
  await expectToContain(NOTE, 'Set “On disk” to log');
  await press('Show one way');
  await expectCount('.level-goals [data-holds="true"]', 2);
  expect(localStorage.getItem('hashslot.lessons')).toBeNull();
  await press('Your turn');
  await expectDesign('nothing on disk');
});

test('a design stays after a watched run, a reload, Back and Forward', async () => {
  await visit('?lesson=shop');
  await press('snapshot', 'radio');
  await expectScored();
  await pressMain('Watch the worst run');
  await screen.findAllByText('n1 is killed');
  expect(document.body).not.toHaveTextContent('You killed');
  await press(/Back to the design/);
  await expectDesign('with snapshots');
  await reload();
  await expectDesign('with snapshots');
  await press('log', 'radio');
  await pressMain('Next level');
  await expectLevel('Level 2: The power fails');
  await add('replica', 2);
  await goBack();
  await expectDesign('One server, with an append-only file');
  await goForward();
  await expectDesign('Replication');
});

test('a clicker shows the solution and goes on, and nothing is stored', async () => {
  await visit('?lesson=shop&present=yes');
  await expectDesign('nothing on disk');
  await type('{PageDown}');
  await expectDesign('append-only file');
  await type('{PageDown}');
  await expectLevel('Level 2: The power fails');
  await type('{PageUp}');
  await expectLevel('Level 1: Redis crashes');
  expect(localStorage.getItem('hashslot.lessons')).toBeNull();
  expect(localStorage.getItem('hashslot.work') ?? '').not.toContain('shop');
});

test("a teacher's lesson has a level after an ordinary step, with a hint of its own", async () => {
  const link = await printLessonLink(readFileSync('src/lessons/testdata/own-level.txt', 'utf8'));
  await openPage(`?seed=5#${link}`);
  await pressMain('Next');
  await expectScored();
  await pressMain('Watch the worst run');
  await press(/Back to the design/);
  await expectScored();
  for (const label of ['Give me a hint', 'Another hint', 'Another hint']) await press(label);
  await expectToContain(NOTE, 'Think of a diary.');
  await press('log', 'radio');
  await expectToContain(NOTE, 'The file has every order.');
  await press('Back');
  await find('.lesson');
  expect(await handIn()).toContain('?handed=own.2&');
});

test("a friend beats the design in a link, and the friend's own work stays", async () => {
  const run = runOfDesigns([startOf(['standalone save="" seed=7'])]);
  const expectBeaten = () => expectToContain(NOTE, 'You beat your friend’s design!');
  await visit('?lesson=shop');
  await press('snapshot', 'radio');
  await visit(`?lesson=shop&step=1&beat#${run && (await printLink(run))}`);
  await expectDesign('nothing on disk');
  await expectToContain('.level-goals', /Beat your friend’s design: 40 lost, \d+ fail in total/);
  await expectScored();
  for (const label of ['Give me a hint', 'Another hint']) await press(label);
  expect(screen.queryByRole('button', { name: 'Show one way' })).toBeNull();
  await press('log', 'radio');
  await expectBeaten();
  (await find('.score-box')).click();
  await waitFor(() => expect(location.search).not.toContain('beat'));
  await press(/Back to the design/);
  await expectBeaten();
  await reload();
  await expectBeaten();
  expect(localStorage.getItem('hashslot.lessons')).toBeNull();
  await visit('?lesson=shop');
  await expectDesign('with snapshots');
  await expectCount('.level-goals li', 2);
});
