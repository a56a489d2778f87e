// The one place to act, the rows after the story, and what the time bar takes back.
import { screen } from '@testing-library/dom';
import { expect, test } from 'vitest';
import {
  all,
  chooseInTimeMenu,
  get,
  openTab,
  openTimeMenu,
  press,
  texts,
  typeInKeyField,
} from '../controls.ts';
import { openPage } from '../page.ts';
import { expectProcess, expectRole, expectTexts } from '../waiting.ts';
import { buttons } from './steps.ts';

const MAIN = '.action-bar .primary';

async function failOver(): Promise<void> {
  await openPage('?speed=10');
  await press('Kill n1');
  await expectTexts(MAIN, 'Bring n1 back');
}

test('only the first Kill is beside its server, and a later one is the main button of the bar', async () => {
  await openPage('?speed=10');
  await expectTexts('button.primary', 'Kill n1');
  expect(all(MAIN)).toEqual([]);
  await press('Kill n1');
  await press('Bring n1 back');
  await expectRole('n1', 'replica');
  await typeInKeyField('SET name Ada');
  await expectTexts(MAIN, 'Kill n2');
  expect(all('button.primary')).toHaveLength(1);
});

test('the counters and two rows follow the story, and Settings has the whole panel', async () => {
  await failOver();
  await expectTexts('#panel .guide button', 'Would a shorter timeout help?', /^Next: /);
  expect(get('#panel .counters')).toHaveTextContent('without service');
  await openTab('Settings');
  expect(all('.guide, .counters')).toEqual([]);
  expect(texts(MAIN)).toEqual(['Bring n1 back']);
});

test('Undo and Start again appear after an action, and the menu has only the rest', async () => {
  await openPage('?speed=10');
  expect(buttons(/^(Undo|Start again)$/)).toEqual([]);
  await press('Kill n1');
  await expectRole('n4', 'master');
  expect(buttons(/^(Undo|Start again)$/, get('.transport'))).toHaveLength(2);
  await press('Pause');
  await chooseInTimeMenu(/^Replay/);
  await expectRole('n4', 'replica');
  await expectProcess('n1', 'dead');
  await openTimeMenu();
  expect(screen.queryAllByRole('menuitem', { name: /^(Undo|Start again)/ })).toEqual([]);
});
