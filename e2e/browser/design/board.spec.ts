// The design board where a browser matters: pointers, the focus, layout, axe, and the real workers.
// e2e/components/design has the rest.
import type { Locator, Page } from '@playwright/test';
import { expect, openCatalogue, openPage, seriousViolations, test } from '../fixtures.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

const ONE_SERVER = '?design&deployment=standalone';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const piece = (page: Page, name: string) => page.locator(`.piece[data-name="${name}"]`);
const zone = (page: Page, number: number) => page.locator(`[data-zone="z${number}"]`);

const untilScored = (page: Page, designs = 1) =>
  expect(page.locator('.workbench[data-status="done"]')).toHaveCount(designs, { timeout: 60_000 });

async function centreOf(locator: Locator): Promise<{ x: number; y: number }> {
  const box = await locator.boundingBox();
  if (!box) throw new Error('it is not on the screen');
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

async function openBoth(page: Page, language: 'en' | 'ko'): Promise<void> {
  await openPage(page, `?autoplay=no&lang=${language}`);
  await openCatalogue(page);
  await button(page, { en: 'Sentinel or Cluster?', ko: '센티널과 클러스터' }[language]).click();
  await untilScored(page, 2);
}

test('a mouse drags pieces into zones, and the workers score each change', async ({ page }) => {
  await page.goto(ONE_SERVER);
  await untilScored(page);
  expect(page.workers().length).toBeGreaterThan(1);
  await button(page, 'Add a replica').dragTo(zone(page, 2));
  await piece(page, 'n1').dragTo(zone(page, 3));
  await expect(piece(page, 'n1')).toHaveAccessibleName('n1, master, in zone 3');
  await expect(page.getByRole('menu')).toHaveCount(0);
  await piece(page, 'n2').dragTo(page.locator('.design-headline'));
  await expect(piece(page, 'n2')).toHaveAccessibleName('n2, replica of n1, in zone 2');
  await untilScored(page);
  await expect(page.locator('[data-box="power z3"]')).toContainText(/\d+ fail/);
  await expect(page.locator('[data-box="power z2"]')).toContainText('all served');
});

test('the keyboard alone adds, moves and removes a piece, and keeps the focus', async ({ page }) => {
  await page.goto(ONE_SERVER);
  await button(page, 'Add to zone 1').press('Enter');
  await expect(page.getByRole('menuitem', { name: 'Add a master' })).toBeFocused();
  for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
  await expect(button(page, 'Add to zone 1')).toBeFocused();
  for (const key of ['Tab', 'Tab', 'ArrowRight', 'ArrowRight', 'ArrowRight']) await page.keyboard.press(key);
  await expect(button(page, 'n2, replica of n1, in zone 3')).toBeFocused();
  await page.keyboard.press('Delete');
  await expect(piece(page, 'n2')).toHaveCount(0);
  await expect(button(page, 'Add to zone 3')).toBeFocused();
  await page.keyboard.press('Control+z');
  await expect(button(page, 'n2, replica of n1, in zone 3')).toBeVisible();
  await button(page, 'Share').press('Enter');
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(button(page, 'Share')).toBeFocused();
});

test('nothing keeps people out of two designs and their Share, which saves a PNG', async ({ page }) => {
  async function expectNoViolations(): Promise<void> {
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme });
      expect(await seriousViolations(page), colorScheme).toEqual([]);
    }
  }
  await openBoth(page, 'en');
  await expectNoViolations();
  await button(page, 'Share').click();
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save picture').click()]);
  const png = Buffer.concat(await (await download.createReadStream()).toArray());
  expect([png.toString('latin1', 1, 4), png.readUInt32BE(16)]).toEqual(['PNG', 2640]);
  await button(page, 'Copy link').click();
  await expect(page.getByText('The link is on the clipboard.')).toBeInViewport({ ratio: 0.9 });
  await expectNoViolations();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('a finger drags a piece, and a tap opens its menu', async ({ page }) => {
    await page.goto(ONE_SERVER);
    await untilScored(page);
    const [from, to] = [await centreOf(piece(page, 'n1')), await centreOf(zone(page, 3))];
    const touch = await page.context().newCDPSession(page);
    await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
    for (const x of [(from.x + to.x) / 2, to.x])
      await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ ...to, x }] });
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect(piece(page, 'n1')).toHaveAccessibleName('n1, master, in zone 3');
    await piece(page, 'n1').tap();
    await page.getByRole('menuitem', { name: 'Move to zone 2' }).tap();
    await expect(piece(page, 'n1')).toHaveAccessibleName('n1, master, in zone 2');
  });

  for (const language of ['en', 'ko'] as const)
    test(`nothing is wider than the screen: ${language}`, async ({ page }) => {
      async function expectToFit(): Promise<void> {
        for (const width of [320, 390]) {
          await page.setViewportSize({ width, height: 844 });
          const tooWide = await page
            .locator(
              'html, .header, .design-main, .design-panel-body, .design-foot, .zone, .score-box, dialog',
            )
            .evaluateAll((all) =>
              all
                .filter((one) => one.scrollWidth > one.clientWidth)
                .map((one) => one.className || one.tagName),
            );
          expect(tooWide, `${width} px`).toEqual([]);
        }
      }
      await openBoth(page, language);
      for (const fold of await page.locator('.design .fold > summary').all()) await fold.click();
      await expectToFit();
      await button(page, { en: 'Share', ko: '공유' }[language]).click();
      await expect(page.locator('.design-preview')).toBeVisible();
      await expectToFit();
    });
});

for (const language of ['en', 'ko'] as const)
  test(`the settings stay in sight above the ending of the last level: ${language}`, async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 800 });
    await page.goto(`?lesson=shop&step=rush&lang=${language}`);
    await untilScored(page);
    for (let press = 0; press < 3; press += 1) await page.locator('.design-foot > button').first().click(); // two hints, then the solution
    await expect(page.locator('.level-result')).toBeVisible();
    await expect(page.locator('.design-settings').first().getByRole('switch')).toBeInViewport({ ratio: 1 });
  });
