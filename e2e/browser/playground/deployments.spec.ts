// A failover under Sentinel on the real worker, and the catalogue, board and menus of deployments in each theme.
import type { Page } from '@playwright/test';
import {
  expect,
  jumpTo,
  menuItem,
  node,
  openCatalogue,
  openMore,
  openPage,
  seriousViolations,
  test,
} from '../fixtures.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first();
const sentence = (page: Page) => page.locator('.sentence');

/** Selects a node and kills it. */
async function kill(page: Page, id: string): Promise<void> {
  await node(page, id).click();
  await menuItem(page, `Kill ${id}`).click();
  await expect(node(page, id)).toHaveAttribute('data-process', 'dead');
}

test('sentinel: sdown, odown, a leader, a promotion, and the client is led there @quick', async ({
  page,
}) => {
  await openPage(page, '?scenario=sentinel&speed=10&autoplay=no');
  await expect(node(page, 's1')).toHaveAttribute('data-role', 'sentinel');
  await kill(page, 'n1');
  await jumpTo(page, 'n1 is suspected');
  await expect(node(page, 'n1')).toHaveAttribute('data-state', 'suspected');
  await jumpTo(page, 'agreed: n1 has failed');
  await expect(page.locator('[data-node^="s"][data-verdicts*="n1:odown"]').first()).toBeVisible();
  await jumpTo(page, 'becomes master');
  await expect(page.locator('[data-look="leader"]')).toHaveCount(1);
  await expect(sentence(page)).toContainText('leads the failover');
  await button(page, 'Play').click();
  await expect(page.locator('[data-node^="n"][data-role="master"][data-process="up"]')).toHaveCount(1);
  await expect(sentence(page)).toContainText('is the new master');
  await expect(page.locator('[data-stream]:not([data-stream="n1"])')).toHaveCount(1); // led to the new master by a sentinel
  for (const id of ['s1', 's2', 's3']) await expect(node(page, id)).not.toHaveAttribute('data-follows', 'n1');
  await button(page, 'Pause').click();
  expect(await seriousViolations(page)).toEqual([]);
});

/** Returns the serious accessibility violations of what the page shows, in each theme. */
async function violations(page: Page): Promise<readonly string[]> {
  const found: string[] = [];
  for (const theme of ['light', 'dark', 'projector']) {
    await page.evaluate((chosen) => (document.documentElement.dataset['theme'] = chosen), theme);
    found.push(...(await seriousViolations(page)).map((violation) => `${theme}: ${violation}`));
  }
  return found;
}

test('nothing keeps people out of catalogue, board and commands in any theme', async ({ page }) => {
  await openPage(page, '?scenario=sentinel&autoplay=no');
  await test.step('a long offer stays inside the menu of its node', async () => {
    await node(page, 'n1').click();
    await expect(menuItem(page, 'Force a failover of n1 without a vote (may lose data)')).toBeVisible();
    expect(await page.locator('.node-menu').evaluate((menu) => menu.scrollWidth - menu.clientWidth)).toBe(0);
    await page.keyboard.press('Escape');
  });
  await openMore(page, 's1');
  await expect(page.locator('[data-offer="changeVersion"]').first()).toBeAttached();
  expect(await violations(page)).toEqual([]);
  await openCatalogue(page);
  await expect(page.getByRole('dialog')).toBeVisible();
  expect(await violations(page)).toEqual([]);
  await button(page, 'Design your own').click();
  await page.getByText('All settings').click();
  await expect(page.locator('[data-setting="quorum"]')).toBeVisible();
  expect(await violations(page)).toEqual([]);
});
