// The ways into the catalogue, and out of it from a lesson.
import { screen, waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { PHONE, resizeWindow } from '../browser.ts';
import { find, press, type } from '../controls.ts';
import { visit } from '../page.ts';

test('?lesson without a name opens the catalogue', async () => {
  await visit('?lesson');
  expect(await screen.findByRole('dialog', { name: 'What do you want to see?' })).toBeVisible();
});

test("in Present, the clicker goes from a lesson's end through the catalogue to the next lesson", async () => {
  await visit('?tour&step=compare&present');
  await press(/Lessons/i);
  expect(await find('.topics')).toBeVisible();
  await type('{PageDown}');
  await waitFor(() => expect(location.href).not.toMatch(/step=compare/));
  expect(screen.queryByRole('dialog')).toBeNull();
});

test.each([
  ['What happens when a master dies?', '.page'],
  ['Sentinel or Cluster?', '.design[data-sides="2"]'],
])('on a phone, "%s" leads from a lesson to its page, and closes the catalogue', async (name, page) => {
  resizeWindow(PHONE);
  await visit('?tour&step=compare');
  await press(/Lessons/i);
  await press(name, 'button', await screen.findByRole('dialog'));
  expect(await find(page)).toBeVisible();
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
});
