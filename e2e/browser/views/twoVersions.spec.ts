// Two versions side by side on a phone: what is in sight.
import type { Page } from '@playwright/test';
import type { Version } from '../../../src/engine/versions/index.ts';
import type { RunStart } from '../../../src/runs/scenarios/compared.ts';
import { at } from '../../../src/runs/scenarios/scenario.ts';
import { expect, openDrawer, openPage, openTool, test } from '../fixtures.ts';
import { linkToComparison } from './comparisonLink.ts';

const phone = { width: 390, height: 720 };
const compared = '?scenario=partition&version=valkey&compare=redis-8.8&t=14s&autoplay=no';
const sentence = (page: Page) => page.locator('.compare-why');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test("a phone's drawer shows the other versions, and then the result", async ({ page }) => {
  await page.setViewportSize(phone);
  await openPage(page, '?scenario=partition&version=valkey&autoplay=no&speed=1/1000');
  await openTool(page, 'Compare');
  await expect(button(page, 'Redis 8.8')).toBeInViewport({ ratio: 1 });
  await button(page, 'No replicas').click();
  await expect(button(page, 'Skip to the result')).toBeInViewport({ ratio: 1 });
  await openTool(page, 'Writes');
  await expect(page.locator('.both')).toBeHidden();
});

test('on a phone, "Why?" opens in sight', async ({ page }) => {
  await page.setViewportSize(phone);
  await openPage(page, compared);
  await expect(page.locator('.transport .clock')).toHaveText('0:14.0');
  await openDrawer(page);
  await page.locator('button.chapter-title').last().click();
  const why = page.locator('.why-door').last();
  await why.evaluate((door) => door.scrollIntoView({ block: 'end' }));
  await why.click();
  await expect(page.locator('.why-step').first()).toBeInViewport({ ratio: 1 });
  await why.click({ trial: true });
});

test('half a phone has no room for a number of keys beside the ring', async ({ page }) => {
  await page.setViewportSize(phone);
  await openPage(page, `${compared.replace('t=14s', 't=9s')}&view=ring&lang=ko`);
  await expect(page.locator('.other-pane .stage')).toContainText('유실 위험');
  await expect(page.locator('.other-pane .hs-label').filter({ hasText: /키 \d+개/ })).toHaveCount(0);
});

test('on a phone, the drawer has in sight why one world has lost its keys', async ({ page }) => {
  await page.setViewportSize(phone);
  const world = (version: Version): RunStart => ({
    config: { masters: 3, replicas: 1, rate: 100, 'slot-table': 'empty', version },
    seed: 7,
    preset: null,
    timeline: [
      { at: at(2), action: { type: 'kill', id: 'n1' } },
      { at: at(2), action: { type: 'restart', id: 'n1', disk: false } },
    ],
    from: at(8),
  });
  await openPage(page, await linkToComparison(world('redis-7.0'), world('valkey-9.1')));
  await expect(page.locator('.headline').first()).toHaveText(/are lost$/);
  await openDrawer(page);
  await page.locator('.grip').click();
  await expect(sentence(page)).toContainText('On Redis 7.0 the replica copied the empty server');
  await expect(sentence(page)).toBeInViewport();
});

test('on a phone, the menu of time opens over a scenario that is under way', async ({ page }) => {
  await page.setViewportSize(phone);
  await openPage(page, '?scenario=upgrade&autoplay=no&t=0.5s');
  await button(page, 'More about time').click();
  await expect(page.locator('.time-menu')).toBeVisible();
});
