// The run that a browser keeps: after a reload, and from the first release.
import { readFileSync } from 'node:fs';
import { waitFor, within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { all, chooseAction, get, openTimeMenu, press } from '../controls.ts';
import { openPage, reload } from '../page.ts';
import { expectCount, expectToContain, findText } from '../waiting.ts';

/** A tab saves its run once a second. */
const expectKept = (action: string) =>
  waitFor(() => expect(localStorage.getItem('hashslot.run')).toContain(action));

test('a run that plays goes on after a reload', async () => {
  await openPage('?scenario=three-masters&seed=7');
  await press('Kill n1');
  await expectKept('kill n1');
  await reload();
  await expectToContain('.headline', 'n4');
});

test('a reload during a switch of masters puts the borrowed settings back', async () => {
  await openPage('?scenario=sentinel&seed=7');
  await chooseAction('n3', 'Make n3 the master');
  await expectKept('replica-priority 1');
  await reload();
  await expectKept('n3 CONFIG SET replica-priority 100');
  await expectKept('n3 CONFIG REWRITE');
  expect(localStorage.getItem('hashslot.run')).not.toContain('FAILOVER');
});

test('a run that the first release kept opens whole', async () => {
  localStorage.setItem('hashslot.run', readFileSync('src/runs/share/testdata/released-kept.txt', 'utf8'));
  await openPage();
  await findText('A network split, 3 actions, at 0:13.8');
  await press('Back to your run');
  const dead = () => all('[data-node][data-process="dead"]').map(({ dataset }) => dataset['node']);
  await waitFor(() => expect(new Set(dead())).toEqual(new Set(['n2', 'n6'])));
  await openTimeMenu();
  expect(within(get('.time-menu')).getAllByRole('button', { name: /^Compare with/ })).toHaveLength(1);
});

test('a run that was compared with another world comes back with it', async () => {
  const killed = '[data-node="n1"][data-process="dead"]';
  await openPage('?version=redis-8&compare=valkey&autoplay=no&t=2s');
  await press(/^Kill n1/);
  await expectCount(killed, 2);
  await expectKept('kill n1');
  await reload();
  await expectCount(killed, 2);
  await expectToContain('.other-pane .world-name', 'Valkey 9.1');
});
