// An action is found on the thing that it acts on: the list behind "More", and a key's menu.
import { screen, waitFor, within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import {
  all,
  choose,
  chooseAction,
  find,
  node,
  openMore,
  textOf,
  type,
  typeInKeyField,
  user,
} from '../controls.ts';
import { openPage } from '../page.ts';
import { expectNode, expectToContain } from '../waiting.ts';
import { buttons, choiceOf, chooseSetting, last, menuItem } from './steps.ts';

const PAUSED = '?autoplay=no&t=1s';

test('"More" continues in the same place, and Escape goes back one level at a time', async () => {
  await openPage(PAUSED);
  await type('{Enter}', node('n4'));
  await type('{Enter}', menuItem('More'));
  expect(await screen.findByRole('menuitem', { name: 'Back' })).toHaveFocus();
  expect(textOf(screen.getByRole('tab', { selected: true }))).toBe('Story');
  expect(menuItem('Restart n4 as Redis 8.8')).toBeVisible();
  expect(screen.queryByRole('menuitem', { name: 'Kill n4' })).toBeNull();
  await type('{Escape}');
  expect(menuItem('More')).toHaveFocus();
  await type('{Escape}');
  expect(all('.node-menu')).toEqual([]);
  expect(node('n4')).toHaveFocus();
});

test('a running server restarts as another version', async () => {
  await openPage('?speed=1');
  await chooseAction('n4', 'Restart n4 as Redis 8.8');
  expect(all('.node-menu')).toEqual([]);
  await expectToContain('#story', 'Redis 8.8');
  await expectNode('n4', 'data-process', 'up');
});

test('under Sentinel, a replica with the best priority is promoted', async () => {
  const priority = 'Priority as a replica';
  const target = () => screen.getByLabelText(/Settings of/);
  await openPage('?scenario=sentinel&speed=5');
  await openMore('n3');
  await choose('Settings');
  expect(await waitFor(target)).toHaveValue('n3');
  await chooseSetting(priority, '1: promoted first');
  await waitFor(() => expect(choiceOf(priority, '1: promoted first')).toBeChecked());
  await user().selectOptions(target(), 'n2');
  expect(choiceOf(priority, '100 (default)')).toBeChecked();
  await user().selectOptions(target(), 'n1');
  await chooseAction('n1', 'Cut the power to n1');
  expect(within(screen.getByLabelText(priority)).getAllByRole('radio')[0]).toBeDisabled();
  await expectNode('n3', 'data-role', 'master');
});

test("a key's menu shows its whole value, and says why its slot cannot move", async () => {
  const openMenuOfKey = async (key: string) =>
    type('{Enter}', await waitFor(() => last(buttons(`key ${key}`))));
  await openPage(PAUSED);
  const long = 'x'.repeat(300);
  for (const [key, line, rows] of [
    ['board', 'ZADD board 100 철수 90 b 95 c 1 d', ['d1', 'b90', 'c95', '철수100']],
    ['ada', `HSET ada bio ${long} born 1815`, [`bio${long}`, 'born1815']],
  ] as const) {
    await typeInKeyField(line);
    await find(`[data-key="${key}"]`);
    await openMenuOfKey(key);
    const value = await screen.findByRole('list', { name: 'Value' });
    await waitFor(() => expect(within(value).getAllByRole('listitem').map(textOf)).toEqual(rows));
    await type('{Escape}');
  }
  await chooseAction('n6', 'Freeze n6');
  await openMenuOfKey('ada');
  await expectToContain('.node-menu', 'Slots can move once all nodes are well');
});
