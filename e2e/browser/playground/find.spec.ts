// The field's list in a browser: while it is on its way, when it cannot be loaded, and above a phone's keyboard.
import type { Page } from '@playwright/test';
import { expect, node, openPage, seriousViolations, test } from '../fixtures.ts';
import { holdScripts } from '../holdScripts.ts';

const LIST_SCRIPT = /assets\/FindList-.*\.js$/;
const field = (page: Page) => page.getByRole('combobox', { name: 'Try a key or a command' });
const options = (page: Page) => page.locator('.find-list').getByRole('option');

async function enter(page: Page, line: string): Promise<void> {
  await field(page).fill(line);
  await field(page).press('Enter');
}

test('before the list has arrived, a command is sent, and a phrase waits to be seen', async ({ page }) => {
  const arrive = await holdScripts(page, LIST_SCRIPT);
  await openPage(page, '?autoplay=no&t=2s');
  await enter(page, 'SET name Ada');
  await expect(page.locator('.field-answer')).toContainText('OK');
  await enter(page, 'kill n1');
  arrive();
  await expect(options(page).first()).toHaveText('Kill n1');
  await expect(field(page)).toHaveValue('kill n1');
  expect(await seriousViolations(page)).toEqual([]);
  await field(page).press('Enter');
  await expect(node(page, 'n1')).toHaveAccessibleName(/dead/);
});

test('without the list, the field reads a phrase as a key', async ({ page }) => {
  await page.route(LIST_SCRIPT, (route) =>
    route.fulfill({ contentType: 'text/javascript', body: 'throw 0' }),
  );
  await openPage(page, '?autoplay=no&t=2s');
  await enter(page, 'kill n1');
  await expect(page.locator('.field-answer')).toContainText('GET "kill n1"');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the list fits above the keyboard, and a tap sends to the selected server', async ({ page }) => {
    await openPage(page, '?autoplay=no&t=2s');
    await node(page, 'n4').tap();
    await page.locator('.type-button').tap();
    await page.setViewportSize({ width: 390, height: 360 });
    await field(page).fill('failover');
    await expect(options(page)).toHaveCount(4);
    for (const option of await options(page).all()) await expect(option).toBeInViewport({ ratio: 1 });
    await field(page).fill('SET a 1');
    await options(page).filter({ hasText: 'Send to n4 alone' }).tap();
    await expect(page.locator('.field-answer')).toContainText('MOVED');
  });
});
