// Menus and the explanations of words, by keyboard and mouse, in a browser without the Popover API.
import { expect, openPage, seriousViolations, test } from '../fixtures';

test.beforeEach(async ({ page }) => {
  await page.addInitScript(
    'delete HTMLElement.prototype.showPopover; delete HTMLElement.prototype.hidePopover',
  );
  await openPage(page, '?scenario=three-masters&seed=7&autoplay=no&t=2s');
  await page.getByRole('tab', { name: 'Details' }).click();
});

test('one menu is open at a time; Escape closes only the menu and returns the focus', async ({ page }) => {
  const tools = page.getByRole('button', { name: 'Tools', exact: true });
  const terminal = page.getByRole('button', { name: /^Terminal/ });
  await page.getByRole('button', { name: 'Menu' }).click();
  await tools.press('Enter');
  await expect(page.getByLabel('Language')).toBeHidden();
  await expect(tools).toHaveAttribute('aria-expanded', 'true');
  expect(await seriousViolations(page)).toEqual([]);
  await page.keyboard.press('Tab');
  await expect(terminal).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(terminal).toBeHidden();
  await expect(tools).toBeFocused();
  await expect(page.getByRole('tab', { selected: true })).toHaveText('Details');
  for (const closer of [tools, page.locator('.logo')]) {
    await tools.click();
    await expect(terminal).toBeVisible();
    await closer.click();
    await expect(terminal).toBeHidden();
  }
});

test('an explanation takes the focus, and Tab goes on from its word', async ({ page }) => {
  const terms = page.locator('.panel .term').filter({ visible: true });
  await terms.last().press('Enter');
  await expect(page.getByRole('dialog')).toBeFocused();
  await expect(page.getByRole('dialog')).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Tab');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(page.locator('[data-table-node="n1"] button')).toBeFocused();
});
