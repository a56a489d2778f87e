// An action is found on the thing that it acts on: the list behind "More", a key's menu, and the size of fields on a phone.
import type { Page } from '@playwright/test';
import { expect, menuItem, node, openDetailsOf, openPage, test, typeInKeyField } from '../fixtures.ts';

const PAUSED = '?autoplay=no&t=1s';
const menu = (page: Page) => page.locator('.node-menu');

for (const view of ['ring', 'shards'])
  test(`the pin at a key's slot opens the key's menu, which moves the slot, in ${view}`, async ({ page }) => {
    await openPage(page, `${PAUSED}&view=${view}`);
    await typeInKeyField(page, 'SET name Ada');
    await expect(page.locator('.field-answer')).toContainText('SET name Ada → OK');
    // Found and measured in one step, since a redraw replaces the pin's elements.
    const pin = await page.evaluate(() => {
      const shape = document.querySelector('path.hs-pin, g.hs-pin rect');
      if (!shape) throw new Error('no pin is drawn');
      const { x, y, width, height } = shape.getBoundingClientRect();
      return { x: x + width / 2, y: y + height / 2 };
    });
    await page.mouse.click(pin.x, pin.y);
    await expect(menu(page)).toContainText('string in slot 5798 on n2');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'key name', exact: true }).last().click(); // its chip has the same menu
    await expect(menuItem(page, /^Delete it/)).toBeVisible();
    await page.keyboard.press('Escape');
    await page.mouse.click(pin.x, pin.y);
    await menuItem(page, 'Move its slot to n3').click();
    await expect(page.locator('[data-key="name"][data-on="n3"]').first()).toBeAttached();
  });

test.describe('on a small phone', () => {
  test.use({ viewport: { width: 320, height: 568 }, hasTouch: true, isMobile: true });

  test('the menus fit, and lead to everything', async ({ page }) => {
    await openPage(page, PAUSED);
    await test.step('the list behind "More" is on the screen, and Back returns', async () => {
      for (const id of ['n1', 'n2']) {
        await node(page, id).tap();
        await menuItem(page, 'More').tap();
        await expect(menu(page)).toBeInViewport({ ratio: 1 });
        await menuItem(page, 'Back').tap();
        await expect(menuItem(page, `Kill ${id}`)).toBeAttached();
        await page.keyboard.press('Escape');
      }
    });
    await test.step('"+" leads to the actions on the whole world', async () => {
      await page.getByRole('button', { name: 'Add a server' }).tap();
      await menuItem(page, 'Act on everything').tap();
      await menuItem(page, 'Cut the power to all servers').tap();
      await expect(page.locator('.hs-node[data-process="dead"]')).toHaveCount(6);
    });
  });

  test('no field is so small that iOS would zoom in', async ({ page }) => {
    const smallFields = () =>
      page
        .locator('select, input:not([type="checkbox"], [type="radio"], [type="range"])')
        .filter({ visible: true })
        .evaluateAll((all) =>
          all
            .filter((field) => parseFloat(getComputedStyle(field).fontSize) < 16)
            .map(({ outerHTML }) => outerHTML),
        );
    async function unfoldAll(): Promise<void> {
      const folds = page.locator('.fold:not([open]) > summary');
      await expect(folds.first()).toBeAttached();
      while ((await folds.count()) > 0) await folds.first().press('Enter');
    }
    await openPage(page, PAUSED);
    await openDetailsOf(page, 'n1');
    await unfoldAll();
    await expect(page.locator('.details-setting input').first()).toBeVisible();
    expect(await smallFields()).toEqual([]);
    await page.locator('.details-back').press('Enter');
    await expect(page.locator('[data-table-node="n1"]')).toBeVisible();
    await unfoldAll();
    expect(await smallFields()).toEqual([]);
    await page.getByRole('tab', { name: 'Settings' }).click();
    await expect(page.getByLabel('Suspect a node after', { exact: true })).toBeVisible();
    expect(await smallFields()).toEqual([]);
  });
});
