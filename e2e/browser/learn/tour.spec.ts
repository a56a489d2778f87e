// The tour's first link, its picture and axe. e2e/components/learn/tour.test.ts goes through its steps.
import type { Page } from '@playwright/test';
import { expect, fastClock, mainButton, node, openPage, seriousViolations, test } from '../fixtures.ts';

test.use(fastClock);

const expectStep = (page: Page, step: number) =>
  expect(page).toHaveURL(new RegExp(`\\?tour&step=${step}(&|$)`));

async function tapOnTo(page: Page, step: number): Promise<void> {
  await mainButton(page).tap();
  await expectStep(page, step);
}

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 720 }, hasTouch: true });

  test('the link on the first screen leads to the tour', async ({ page }) => {
    await openPage(page, '?lang=ko&speed=100');
    await page.getByRole('link', { name: 'Redis가 처음이라면 3분 투어' }).tap();
    await tapOnTo(page, 2);
  });

  test('the picture stays in its place in another world with the same servers', async ({ page }) => {
    const masterName = node(page, 'n1').locator('text');
    await openPage(page, '?tour&step=4&lang=ko&speed=100');
    await tapOnTo(page, 5);
    const place = await masterName.boundingBox();
    for (const step of [6, 7, 8]) await tapOnTo(page, step);
    expect(await masterName.boundingBox()).toEqual(place);
  });

  test('a key is seen on its shard, and nothing on the last card keeps people out', async ({ page }) => {
    await openPage(page, '?tour&step=14&lang=ko');
    await expect(page.locator('[data-key="cart"][data-on="n3"]')).toBeVisible();
    await page.goto('?tour&step=22&lang=ko');
    await expect(page.getByRole('rowheader')).toHaveCount(4);
    expect(await seriousViolations(page)).toEqual([]);
  });
});

test('nothing in a step keeps people out', async ({ page }) => {
  await openPage(page, '?tour&step=5');
  await expect(page.getByRole('button', { name: 'Kill the master' })).toBeVisible();
  expect(await seriousViolations(page)).toEqual([]);
});

for (const reducedMotion of ['no-preference', 'reduce'] as const)
  test(`the bar bends into the ring, unless motion is reduced: ${reducedMotion}`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion });
    await openPage(page, '?tour&step=found');
    const seen = await page.evaluateHandle(() => {
      const bends: boolean[] = [];
      new MutationObserver(() => {
        if (document.querySelector('[data-view="ring"] .hs-segment'))
          bends.push(document.querySelector('.hs-bend') !== null);
      }).observe(document.body, { subtree: true, childList: true, attributes: true });
      return bends;
    });
    await mainButton(page).click();
    await expect(page.locator('[data-view="ring"] .hs-segment').first()).toBeAttached();
    await expect(page.locator('.hs-layer-segments')).toHaveCSS('opacity', '1');
    await expect.poll(() => seen.evaluate((bends) => bends.includes(true))).toBe(reducedMotion !== 'reduce');
  });
