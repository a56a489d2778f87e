// What only a browser can tell of the panels, menus and dialogs: axe, what is in sight, the order of focus, and styles.
import type { Page } from '@playwright/test';
import {
  chooseInMenu,
  chooseSetting,
  expect,
  jumpTo,
  menuItem,
  node,
  openDetailsOf,
  openMore,
  openPage,
  openTool,
  seriousViolations,
  test,
  typeInKeyField,
} from '../fixtures.ts';

const PAUSED = '?autoplay=no&t=1s';
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first();
const expectAccessible = async (page: Page) => expect(await seriousViolations(page)).toEqual([]);

test('the list behind "More", the value of a key and a waiting field are accessible', async ({ page }) => {
  await openPage(page, PAUSED);
  await openMore(page, 'n4');
  await expect(menuItem(page, 'Restart n4 as Redis 8.8')).toBeInViewport();
  await expectAccessible(page);
  for (const _ of ['list', 'menu']) await page.keyboard.press('Escape');
  for (const [key, line] of [
    ['board', 'ZADD board 100 철수 90 b 95 c 1 d'],
    ['ada', `HSET ada bio ${'x'.repeat(300)} born 1815`],
  ] as const) {
    await typeInKeyField(page, line);
    await expect(page.locator(`[data-key="${key}"]`).first()).toBeAttached();
    await page
      .getByRole('button', { name: `key ${key}`, exact: true })
      .last()
      .press('Enter');
    await expect(page.getByRole('list', { name: 'Value' }).getByRole('listitem').first()).toBeVisible();
    await expectAccessible(page);
    await page.keyboard.press('Escape');
  }
  await typeInKeyField(page, 'BLPOP jobs 0');
  await expect(button(page, 'Cancel BLPOP')).toBeVisible();
  await expectAccessible(page);
});

test('Details below the list of a replica are accessible', async ({ page }) => {
  await openPage(page, `${PAUSED}&scenario=replicas`);
  await openDetailsOf(page, 'n2');
  await openMore(page, 'n2');
  await expectAccessible(page);
});

test("the settings of the servers and of an app are accessible, and the app's menu scrolls to its own", async ({
  page,
}) => {
  await openPage(page, `${PAUSED}&view=ring`);
  await page.getByRole('tab', { name: 'Settings' }).click();
  await chooseSetting(page, 'On disk', 'nothing');
  await expect(button(page, 'Delete and apply')).toBeVisible();
  await expectAccessible(page);
  await page.getByRole('tab', { name: 'Story' }).click();
  await page.locator('.hs-client-button').press('Enter');
  await menuItem(page, /^Switch to a cache for a database/).click();
  await page.getByRole('button', { name: 'my app', exact: true }).press('Enter');
  await menuItem(page, /^Set timeouts and retries/).click();
  await expect(page.getByRole('heading', { name: /^Client library and app/ })).toBeInViewport();
  await chooseSetting(page, 'Database queries a second', '50');
  await expectAccessible(page);
  await page.getByRole('tab', { name: 'Story' }).click();
  await button(page, 'Compare with the run before').click();
  await expect(page.locator('.result-line, .result-card')).toBeVisible();
});

test("one server's settings are accessible", async ({ page }) => {
  await openPage(page, `${PAUSED}&scenario=sentinel`);
  await openMore(page, 'n3');
  await menuItem(page, 'Settings').click();
  await chooseSetting(page, 'Priority as a replica', '1: promoted first');
  await expectAccessible(page);
});

test('a chain of reasons is one Tab away and accessible, and the main button is in sight beside a tool', async ({
  page,
}) => {
  await openPage(page, '?scenario=three-masters&seed=7&autoplay=no&t=2s&speed=10');
  await button(page, 'Kill n1').click();
  await expect(node(page, 'n1')).toHaveAttribute('data-process', 'dead');
  await jumpTo(page, 'n4 becomes master');
  await button(page, 'n4 becomes master').press('Enter');
  await button(page, /^Why\? n4 is promoted/).press('Enter');
  const step = page.locator('.why-step').first();
  await expect(step).toBeVisible();
  await page.keyboard.press('Tab');
  await expect(step).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(step).toHaveAttribute('aria-pressed', 'true');
  await expectAccessible(page);
  await openTool(page, 'Writes');
  await button(page, /^Play$/).click();
  await expect(
    page.getByRole('group', { name: 'Next steps' }).getByRole('button', { name: 'Bring n1 back' }),
  ).toBeInViewport();
});

test("the legend and what is simulated are accessible, and a replica's reasons have their style", async ({
  page,
}) => {
  await openPage(page, '?scenario=three-masters&seed=7&autoplay=no&t=1s');
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await expect(page.getByRole('menuitem', { name: 'Search' })).toHaveAttribute('href', 'learn/#search');
  await menuItem(page, 'Legend').click();
  const dialog = page.getByRole('dialog');
  await expect(
    dialog.getByRole('listitem').filter({ hasText: 'A dead server' }).locator('> svg'),
  ).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await chooseInMenu(page, 'What is simulated');
  await expect(dialog).toContainText('redis-server 7.0.15');
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await page.getByRole('tab', { name: 'Details' }).click();
  await page.locator('[data-table-node="n4"] button').click();
  await page.locator('.why-replica .why-door').click();
  await expect(page.locator('.why-replica h4')).toHaveCSS('font-weight', '650');
});
