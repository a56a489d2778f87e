// Building a design with menus and settings. No box is run here.
import { fireEvent, screen, within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { all, choose, chooseAction, click, fill, get, press, texts, type } from '../controls.ts';
import { openPage } from '../page.ts';
import { expectCount, expectNode, expectRole, expectText, findText } from '../waiting.ts';
import {
  add,
  applyText,
  chooseFor,
  designStage,
  designText,
  holdScorecards,
  openUnscored,
  pieces,
  play,
  remove,
  summary,
  unfold,
} from './board.ts';

test('the deployment follows from the pieces, and Undo brings back the sentinels that a cluster sent away', async () => {
  await openUnscored();
  expect(pieces()).toEqual(['n1, master, in zone 1']);
  await press('Add a replica');
  await choose('Add to zone 2');
  expect(summary()).toBe('Replication, with 1 master and 1 replica');
  for (const zone of [1, 2, 3]) await add('sentinel', zone);
  expect(summary()).toBe('Sentinel, with 1 master, 1 replica and 3 sentinels');
  const withSentinels = pieces();
  await add('master', 3);
  expect(summary()).toBe('Cluster, with 2 masters and 1 replica');
  expect(all('[data-piece="sentinel"]', get('.zones'))).toEqual([]);
  await click(get('.zone-add'));
  expect(screen.getByRole('menuitem', { name: /^Add a sentinel/ })).toHaveAttribute('aria-disabled', 'true');
  await type('{Escape}');
  await press('Undo');
  expect(pieces()).toEqual(withSentinels);
});

test('a replica is dealt to a master in another zone, until its menu chooses one', async () => {
  await openUnscored();
  await add('master', 2);
  await add('replica', 1);
  expect(pieces()).toContain('n3, replica of n2, in zone 1');
  await chooseFor('n3', 'Make it a replica of n1');
  expect(pieces()).toContain('n3, replica of n1, in zone 1');
  await chooseFor('n3', 'Move to zone 3');
  expect(pieces()).toContain('n3, replica of n1, in zone 3');
});

test('without a master, the board only asks for one', async () => {
  await openUnscored();
  await remove('n1');
  await expectText('.design-headline', 'Add a master');
  expect(all('.score-box')).toEqual([]);
  expect(screen.getByRole('button', { name: 'Play' })).toHaveAttribute('aria-disabled', 'true');
  await add('master', 2);
  expect(all('.score-box').map(({ dataset }) => dataset['box'])).toEqual(['crash z2', 'power z2', 'rush']);
});

test('the three settings and All settings write the lines of the design', async () => {
  await openUnscored();
  expect(screen.getByRole('slider')).toBeDisabled();
  await add('replica', 2);
  for (const zone of [1, 2, 3]) await add('sentinel', zone);
  await press('log', 'radio');
  fireEvent.change(screen.getByRole('slider', { name: /^Fail over after 30/ }), { target: { value: 3 } });
  await press('Write only with a replica', 'switch');
  await unfold('All settings');
  expect(within(get('[data-setting="quorum"]')).getByRole('radio', { name: /^2/ })).toBeChecked();
  await press(/^3/, 'radio', get('[data-setting="quorum"]'));
  await press(/^before each reply/, 'radio', get('[data-setting="fsync"]'));
  const lines = [
    'appendonly=yes',
    'down-after-milliseconds=3000',
    'min-replicas-to-write=1',
    'min-replicas-max-lag=2',
    'quorum=3',
    'appendfsync=always',
  ];
  expect((await designText()).split(/\s/)).toEqual(expect.arrayContaining(lines));
});

test('Edit as text names the line of a mistake, and changes nothing until it is mended', async () => {
  await openUnscored();
  await applyText('# mine\nsentinel replicas=many');
  expect(get('.design-text [role="alert"]')).toHaveTextContent(/^Line 2: .*replicas/);
  await applyText('sentinel\nkill n1');
  expect(get('.design-text [role="alert"]')).toHaveTextContent('Remove the actions');
  expect(pieces()).toHaveLength(1);
  await applyText('sentinel replicas=2');
  expect(summary()).toBe('Sentinel, with 1 master, 2 replicas and 3 sentinels');
});

test('the playground’s world opens as it is now, says that it was dealt, and is played again', async () => {
  await openPage('?scenario=replicas&speed=10');
  await chooseAction('n1', 'Kill n1');
  await chooseAction('n2', 'Make n2 the master');
  await expectRole('n2', 'master');
  await expectNode('n3', 'aria-label', /replica of n2/);
  await holdScorecards();
  await designStage();
  expect(pieces().join()).toMatch(/n2, master.*n3, replica of n2/);
  expect(await findText('These servers had no zone')).toBeVisible();
  await add('replica', 3);
  expect(document.body).not.toHaveTextContent('These servers had no zone');
  await play();
  await expectCount('[data-node]', 4);
  await expectRole('n2', 'master');
});

test('more than twelve servers have counters, and their scorecard waits for a press', async () => {
  await openUnscored();
  await applyText('cluster masters=7 replicas=1');
  expect(pieces()).toEqual([]);
  expect(texts('.zone > p').join()).toMatch(/^\w+ servers,\w+ servers,\w+ servers$/);
  await expectText('.design-headline', 'The faults have not been run yet');
  await press('Run the faults');
  await expectText('.design-headline', 'Running the faults …');
  await fill(screen.getByLabelText('Masters'), '8');
  await type('{Enter}');
  await expectText('.design-headline', 'The faults have not been run yet');
  await fill(screen.getByLabelText('Masters'), '3');
  await type('{Enter}');
  expect(pieces()).toHaveLength(6);
});

test('after Undo, the text is that of the design again', async () => {
  await openUnscored();
  await applyText('cluster seed=7');
  await press('Undo');
  expect(get('.design-text textarea')).toHaveDisplayValue(/^standalone/);
});
