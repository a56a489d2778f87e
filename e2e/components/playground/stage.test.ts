// Around the stage: time, notices, and what the menu explains.
import { screen, waitFor, within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import summary from '../../redis/recordings/summary.json' with { type: 'json' };
import { all, chooseAction, chooseInMenu, get, node, openTimeMenu, textOf, type } from '../controls.ts';
import { openPage } from '../page.ts';
import { expectCount, findWith } from '../waiting.ts';
import { isPlaying, untilRest } from './steps.ts';

test('time: Space pauses and plays, a step goes on to the next note and stops there', async () => {
  await openPage('?scenario=three-masters&seed=7');
  await type(' ');
  expect(isPlaying()).toBe(false);
  await chooseAction('n1', 'Kill n1');
  expect(node('n1')).toHaveAttribute('data-process', 'dead');
  const stopped = textOf(get('.clock'));
  await chooseAction('n5', 'Kill n5');
  expect(node('n5')).toHaveAttribute('data-process', 'dead');
  expect(textOf(get('.clock')), 'nothing moves on while it is paused').toBe(stopped);
  await openTimeMenu();
  await type('{Escape}');
  get('.stage-frame').focus();
  const exact = () => textOf(get('.time-menu legend span')); // the next note is a few microseconds away
  const before = exact();
  await type('.');
  await waitFor(() => expect(exact()).not.toBe(before));
  await untilRest();
  await type(' ');
  expect(isPlaying()).toBe(true);
});

test('closing a notice by keyboard goes on to the next one, and then to the stage', async () => {
  await openPage('?scenario=three-masters&seed=abc&theme=blue&autoplay=no');
  await expectCount('.notice', 2);
  await type('{Enter}', get('.notice button'));
  expect(all('.notice')).toHaveLength(1);
  expect(get('.notice button')).toHaveFocus();
  await type('{Enter}');
  expect(all('.notice')).toEqual([]);
  expect(node('n1')).toHaveFocus();
});

test('the menu has the legend, and what is simulated, with every difference from Redis', async () => {
  await openPage('?scenario=three-masters&seed=7&autoplay=no');
  await chooseInMenu('Legend');
  expect(textOf(get('svg', await findWith('dialog li', 'A full resync')))).toBe('RDB');
  expect(screen.getByRole('dialog')).toHaveTextContent('A redirect');
  expect(screen.getByRole('dialog')).not.toHaveTextContent('A sentinel watches'); // a sign of Flow
  await type('{Escape}');
  expect(screen.queryByRole('dialog')).toBeNull();
  await chooseInMenu('What is simulated');
  const dialog = await screen.findByRole('dialog', { name: 'What is simulated' });
  await waitFor(() => expect(dialog).toHaveTextContent('Redis 7.0, Redis 8.8 and Valkey 9.1'));
  expect(dialog).toHaveTextContent('redis-server 7.0.15');
  expect(dialog).toHaveTextContent(`${(summary.replies - summary.differing).toLocaleString('en-US')} of`);
  for (const request of Object.values(summary.differences).flat())
    expect(within(dialog).getByText(request)).toBeVisible();
});
