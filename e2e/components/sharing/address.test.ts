// The address and the page agree: Back and Forward show what the address says, and a reload shows what was opened last.
import { screen } from '@testing-library/dom';
import { expect, test, vi } from 'vitest';
import { goBack, goForward } from '../browser.ts';
import { chooseScenario, fill, openDetailsOf, press, type } from '../controls.ts';
import { add, designStage, holdScorecards, play } from '../design/board.ts';
import { openPage, reload } from '../page.ts';
import { expectAddress, expectAttribute, expectCount, expectProcess } from '../waiting.ts';
import { shareLink } from './shareDialog.ts';

const NODES = '.main > .scene [data-node][data-role]';

const seed = () => screen.findByRole('textbox', { name: /Seed/ });

test('a chosen world has its own address, and another seed changes it without a new step back', async () => {
  await openPage('?scenario=smallest&lang=en');
  await chooseScenario('Six masters');
  await expectCount(NODES, 18);
  await expectAddress(/\?scenario=six-masters-two-replicas&lang=en$/);
  const before = history.length;
  await press('Menu');
  await fill(await seed(), '99');
  await type('{Enter}');
  await expectAddress(/\?scenario=six-masters-two-replicas&seed=99&lang=en$/);
  expect(history.length).toBe(before);
  await reload();
  await expectCount(NODES, 18);
  await press('Menu');
  expect(await seed()).toHaveValue('99');
  await goBack();
  await expectCount(NODES, 3);
  await goForward();
  await expectCount(NODES, 18);
});

test('a world without a name has a link as its address', async () => {
  await openPage('?scenario=smallest');
  await designStage();
  await holdScorecards();
  await add('master', 1);
  await add('master', 2);
  await play();
  await expectCount(NODES, 5);
  await expectAddress(/\/(?:index\.html)?#d1:/);
  await reload();
  await expectCount(NODES, 5);
  await goBack();
  await expectCount('.piece', 5);
  await goBack();
  await expectCount(NODES, 3);
});

test('a comparison and a slide are in the address while they are on the page', async () => {
  await openPage('?scenario=three-masters&compare=smallest&autoplay=no');
  await expectCount('.other-pane [data-node][data-role]', 3);
  await press('Stop comparing');
  await expectAddress(/\?scenario=three-masters&autoplay=no$/);
  await type('p');
  await expectAddress('present=yes');
  await reload();
  await expectAttribute('.page', 'data-presenting', 'true');
  await type('{Escape}');
  expect(location.href).not.toContain('present');
});

test('an action leaves the address of the run, and a reload returns to the action', async () => {
  await openPage('?scenario=three-masters&seed=5&autoplay=no&t=2s');
  const link = await shareLink();
  await openPage(link);
  await press('Kill n1');
  await expectProcess('n1', 'dead');
  await reload();
  await expectProcess('n1', 'dead');
  expect(location.href).toBe(link);
});

test('a link shows the stage as the same server sees it', async () => {
  await openPage('?autoplay=no&t=1s');
  await openDetailsOf('n2');
  await press(/See as n2/);
  await openPage(await shareLink());
  await expectAttribute('.stage-frame', 'data-eyes', 'true');
});

test('an address that the browser has refused is written with the next change', async () => {
  await openPage('?scenario=smallest');
  const pushState = vi.spyOn(history, 'pushState').mockImplementationOnce(() => {
    throw new DOMException('too many calls', 'SecurityError');
  });
  await chooseScenario('Six masters');
  await expectCount(NODES, 18);
  expect(pushState).toHaveBeenCalledOnce();
  expect(location.search).toContain('scenario=smallest');
  await type('p');
  await expectAddress(/scenario=six.*present/);
});
