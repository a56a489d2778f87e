// "Sentinel or Cluster?" on a laptop: its settings can be read aloud, and its results are in sight.
import type { Page } from '@playwright/test';
import type { Config } from '../../../src/engine/index.ts';
import { expect, openPage, seriousViolations, test } from '../fixtures.ts';
import { linkToSentinelOrCluster } from './comparisonLink.ts';
import { holdOtherSeeds } from './otherSeeds.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

const smallLaptop = { width: 1366, height: 768 };

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const card = (page: Page) => page.getByRole('region', { name: 'Result', exact: true });
/** Returns the px by which the card can scroll. */
const hiddenHeight = (page: Page) => card(page).evaluate((each) => each.scrollHeight - each.clientHeight);

async function openResult(page: Page, app: Config['app'], fault: 'kill' | 'cut'): Promise<void> {
  await holdOtherSeeds(page);
  await openPage(page, await linkToSentinelOrCluster(app, fault));
  await expect(page.locator('.other-pane .hs-client').first()).toContainText(
    app === 'none' ? 'client' : 'my app',
  );
  await button(page, 'Skip to the result').click();
}

test('a timeout that is refused can be read aloud', async ({ page }) => {
  const downAfter = page.locator('[data-setting="downAfter"]');
  await openPage(page, '?compare=sentinel-or-cluster&autoplay=no');
  await page.getByRole('tab', { name: 'Settings' }).click();
  await downAfter.getByRole('textbox').fill('2 days');
  await page.keyboard.press('Enter');
  await expect(downAfter.getByRole('alert')).toBeVisible();
  expect(await seriousViolations(page)).toEqual([]);
});

for (const app of ['none', 'cache', 'orders'] as const)
  test(`a laptop has the whole result in sight, and one scale of squares: ${app}`, async ({ page }) => {
    await openResult(page, app, 'kill');
    await expect(card(page).getByRole('heading')).toHaveText(/^With /);
    for (const size of [{ width: 1440, height: 900 }, smallLaptop, { width: 1100, height: 720 }]) {
      await page.setViewportSize(size);
      await expect(button(page, 'Continue with B')).toBeInViewport({ ratio: 1 });
      expect(await hiddenHeight(page)).toBe(0);
      expect(new Set(await page.getByText(/^1 square = /).allTextContents()).size).toBeLessThanOrEqual(1);
    }
  });

test('a laptop has each loss beside its strip and in its picture, and says in sight what is copied', async ({
  page,
}) => {
  await page.setViewportSize(smallLaptop);
  await openResult(page, 'orders', 'cut');
  const losses = card(page).getByText(/^\d+ lost$/);
  await expect(losses).toHaveCount(2);
  expect(await hiddenHeight(page)).toBe(0);
  for (const [side, count] of (await losses.allInnerTexts()).entries())
    await expect(page.locator('.main .hs-stage').nth(side)).toContainText(count.replace(' lost', ''));
  await card(page).getByRole('button', { name: 'Share' }).click();
  for (const letter of ['A', 'B']) {
    await page
      .getByRole('dialog')
      .getByRole('radio', { name: new RegExp(`^${letter} · `) })
      .check();
    await page.getByLabel('Format').selectOption({ label: `Settings (side ${letter})` });
    await page.getByRole('dialog').getByRole('button', { name: 'Copy', exact: true }).click();
    await expect(page.getByText(`The lines of ${letter}`)).toBeInViewport({ ratio: 0.9 });
  }
});
