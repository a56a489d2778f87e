// What can be done stands right at the node: its menu, the list behind "More", and what Details says of each command.
import { screen, waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { openFile } from '../browser.ts';
import {
  all,
  choose,
  click,
  fill,
  find,
  get,
  node,
  openDetailsOf,
  openMenuOf,
  openMore,
  press,
  texts,
  type,
} from '../controls.ts';
import { openPage } from '../page.ts';
import { expectCount, expectNode, expectToContain } from '../waiting.ts';
import { button, buttons, last, menuItem } from './steps.ts';

const ENTRIES = '.node-menu [role="menuitem"]';

test('a click opens the menu of its node, another one closes it, and a fault that is on cannot be chosen', async () => {
  await openPage('?scenario=three-masters&seed=7&autoplay=no');
  await openMenuOf('n4');
  expect(texts(ENTRIES)).toEqual([
    'Kill n4',
    'Cut the power to n4',
    'Freeze n4',
    'Cut n4 off',
    'Make n4 the master',
    'Remove n4 from the cluster',
    'More',
  ]);
  await click(node('n4'));
  expect(all('.node-menu')).toEqual([]);
  await openMenuOf('n3');
  await choose('Freeze n3');
  expect(all('.node-menu')).toEqual([]);
  await openMenuOf('n3');
  expect(texts(ENTRIES)[4]).toBe('Thaw n3');
  expect(texts(ENTRIES)[2]).toBe('Freeze n3');
  expect(all(ENTRIES)[2]).toHaveAttribute('aria-disabled', 'true');
  await type('{Home}{ArrowDown}{ArrowDown}{Enter}');
  expect(all(ENTRIES)[2]).toHaveFocus(); // a choice would have closed the menu
});

test('by keyboard: Enter opens, arrows move, Escape gives the node back, Enter does it', async () => {
  await openPage('?scenario=three-masters&seed=7');
  await type('{Enter}', node('n2'));
  expect(menuItem('Kill n2')).toHaveFocus();
  for (const [key, entry] of [
    ['{ArrowDown}', 'Cut the power to n2'],
    ['{End}', 'More'],
    ['{ArrowDown}', 'Kill n2'],
  ] as const) {
    await type(key);
    expect(menuItem(entry)).toHaveFocus();
  }
  await type('{Escape}');
  expect(all('.node-menu')).toEqual([]);
  expect(node('n2')).toHaveFocus();
  await type('{Enter}');
  await type('{Enter}');
  await expectNode('n2', 'data-process', 'dead');
  expect(node('n2')).toHaveFocus();
});

test('a screen reader hears what the failover has cost', async () => {
  await openPage('?scenario=three-masters&seed=7');
  await type('{Enter}', button('Kill n1'));
  await expectNode('n1', 'data-countdown', 'silence');
  await expectToContain('.announcer', /n4 is the new master\. .*\d s.* lost/);
});

test('an entry names its command, and Details has what was answered', async () => {
  await openPage('?scenario=replicas&speed=10');
  await openDetailsOf('n2');
  await openMore('n2');
  expect(get('[data-offer="follow"]')).toHaveAttribute('title', 'n2> REPLICAOF 127.0.0.1 7002');
  await choose('Make n2 a replica of n3');
  await expectToContain('.said [data-line="sent"]', 'n2> REPLICAOF 127.0.0.1 7002');
  await waitFor(() => expect(texts('.said [data-line="answered"]')).toEqual(['OK']));
  await expectNode('n2', 'aria-label', /replica of n3/);
});

test('WAIT says how many replicas have the write; numbers out of range are refused in place', async () => {
  await openPage('?scenario=replicas&speed=10');
  await openDetailsOf('n1');
  await press('Write and WAIT');
  const replicas = await screen.findByLabelText('Replicas');
  const write = 'Write to n1 and wait for its replicas';
  await fill(replicas, '100');
  await press(write);
  expect(replicas).toHaveAttribute('aria-invalid', 'true');
  expect(screen.getByRole('alert')).toHaveTextContent('A whole number from 0 to 99');
  expect(all('.said')).toEqual([]);
  await fill(replicas, '2');
  await press(write);
  await waitFor(() =>
    expect(texts('.said [data-line]').join('\n')).toMatch(
      /n1> SET waited 1.*\n.*OK.*\n.*n1> WAIT 2 1000.*\n.*\(integer\) 2/s,
    ),
  );
});

test('an interrupted reshard leaves a slot open, and the page mends it', async () => {
  await openPage('?scenario=three-masters&speed=1/4');
  await openDetailsOf('n3');
  await openMenuOf('n3');
  await choose(/slots/);
  await expectToContain('.said', 'Moving 2731 slots');
  await press('Interrupt Ctrl-C');
  await expectToContain('.said', '— ended with an error');
  await type('{Escape}>>>>', get('main'));
  await openMore(null);
  await click(await find('[data-offer="repair"]'));
  await expectCount('.said [data-line="ended"]', 2);
  expect(get('.said')).toHaveTextContent('[OK] All 16384 slots covered.');
});

test('the suggestion after a stopped job goes on with that job', async () => {
  await openPage('?scenario=three-masters&speed=1');
  await openMenuOf('n3');
  await choose(/slots/);
  await expectToContain('.progress', /[1-9]\d* of .* slots/);
  await press('Stop');
  const finish = await waitFor(() => last(buttons(/inish the move$/)));
  expect(buttons('Stop')).toEqual([]);
  await click(finish);
  expect(await screen.findByRole('button', { name: 'Stop' })).toBeVisible();
});

test('behind a password, the list of actions says why some are missing', async () => {
  await openPage();
  await openFile('cluster masters=4 requirepass=pw masterauth=pw rate=0 seed=7\nrun until=1s');
  await screen.findByRole('button', { name: 'Topics: Your own' });
  await openMore('n8'); // a replica that the previous run does not have
  expect(screen.getByText(/does not know the password/)).toBeVisible();
  expect(all('[data-offer="promote"]')).toEqual([]);
});
