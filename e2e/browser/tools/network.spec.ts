// Cuts by a line across the stage.
import type { Page } from '@playwright/test';
import { enlarge, expect, node, openPage, test } from '../fixtures.ts';

const menu = (page: Page) => page.locator('.target-menu');
const paused = '?scenario=three-masters&seed=7&autoplay=no';

type Place = readonly [x: number, y: number];

async function middleOf(page: Page, selector: string): Promise<Place> {
  const box = await page.locator(selector).first().boundingBox();
  if (!box) throw new Error(`${selector} is not on the stage`);
  return [box.x + box.width / 2, box.y + box.height / 2];
}

async function drag(page: Page, first: Place, ...others: readonly Place[]): Promise<void> {
  await page.mouse.move(...first);
  await page.mouse.down();
  for (const place of others) await page.mouse.move(...place, { steps: 4 });
  await page.mouse.up();
}

test('a line previews the cut of the smaller side; Escape cancels it, and one press confirms it', async ({
  page,
}) => {
  await openPage(page, paused);
  const [x, y] = await middleOf(page, '.hs-client > rect');
  const line = [
    [x + 110, y + 200],
    [x + 110, y - 240],
  ] as const;
  await drag(page, ...line);
  await expect(menu(page)).toContainText('between n1, n4 and the rest');
  await expect(page.locator('.cut-line circle')).toHaveCount(2);
  await page.keyboard.press('Escape');
  await expect(page.locator('.cut-line circle')).toHaveCount(0);
  await expect(node(page, 'n1')).not.toHaveAttribute('data-cut-off', 'true');
  await drag(page, ...line);
  await menu(page).getByRole('menuitem', { name: 'Cut it' }).click();
  await expect(node(page, 'n1')).toHaveAttribute('data-cut-off', 'true');
  await page.mouse.click(30, y + 120);
  await menu(page)
    .getByRole('menuitem', { name: /^Heal the network/ })
    .click();
  await expect(node(page, 'n1')).not.toHaveAttribute('data-cut-off', 'true');
});

test('nodes that are only painted can be cut off, too', async ({ page }) => {
  await enlarge(page, { masters: 100, replicas: 2 });
  await page.goto('?scenario=six-masters-two-replicas&seed=7&autoplay=no');
  await expect(page.locator('.hs-client > rect')).toBeVisible();
  const [x, y] = await middleOf(page, '.hs-client > rect');
  await drag(page, [x + 80, y], [x + 80, y + 200]);
  await expect(page.locator('.cut-line circle').nth(50)).toBeAttached();
});

test('the keyboard reaches and unfolds each form for the network', async ({ page }) => {
  await openPage(page, paused);
  await page.getByRole('tab', { name: 'Details' }).press('Enter');
  for (const name of ['Cut the network', 'Slow or lossy links', 'Chaos']) {
    const title = page.locator('.fold').getByRole('button', { name, exact: true });
    const field = title.locator('..').locator('input').first();
    await expect(title).toHaveAttribute('aria-expanded', 'false');
    await title.press('Shift+Tab');
    await page.keyboard.press('Tab');
    await expect(title).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(field).toBeVisible();
    await page.keyboard.press('Space');
    await expect(field).toBeHidden();
  }
});
