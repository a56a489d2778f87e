// The page's layout: a phone gives the picture most of its height, and every screen has at most one main button.
import type { Page } from '@playwright/test';
import {
  chooseSetting,
  expect,
  menuItem,
  nightlyUnless,
  node,
  openDrawer,
  openPage,
  openTab,
  seriousViolations,
  test,
  typeInKeyField,
} from '../fixtures.ts';

async function boxOf(page: Page, selector: string) {
  const box = await page.locator(selector).first().boundingBox();
  if (!box) throw new Error(`${selector} is not shown`);
  return box;
}

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

/** Runs in the page. It keeps the largest number of main buttons that one frame has shown. */
function countMainButtons(): void {
  const count = () => {
    requestAnimationFrame(count);
    const { dataset } = document.documentElement;
    const shown = [...document.querySelectorAll('.page button.primary:not(.first-stage *)')].filter((each) =>
      each.checkVisibility({ visibilityProperty: true }),
    );
    dataset['mainButtons'] = String(Math.max(Number(dataset['mainButtons'] ?? 0), shown.length));
  };
  requestAnimationFrame(count);
}

for (const [width, height, share] of [
  [390, 844, 0.6],
  [360, 640, 0.55],
  [320, 568, 0.5],
  [844, 390, 0.8],
] as const)
  test(`at ${width} x ${height} the picture has its share of the height through a failover, clear of the main button${nightlyUnless(width !== 360)}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await openPage(page, '?speed=10');
    const stage = await boxOf(page, '.stage-frame');
    expect(stage.height / height).toBeGreaterThanOrEqual(share);
    for (const name of ['Kill n1', 'Bring n1 back']) {
      await expect(button(page, name)).toBeInViewport({ ratio: 1 });
      const main = await boxOf(page, '.page button.primary:visible');
      expect(main.y >= stage.y + stage.height || main.x >= stage.x + stage.width, name).toBe(true);
      expect(await boxOf(page, '.stage-frame')).toEqual(stage);
      await button(page, name).click();
    }
    await openTab(page, 'Settings');
    await expect.poll(async () => (await boxOf(page, '.stage-frame')).height / height).toBeGreaterThan(0.36);
    for (const name of ['n1', 'n2', 'n3']) await node(page, name).click({ trial: true });
  });

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('the counters are in sight after a failover, also in the open drawer', async ({ page }) => {
    await openPage(page, '?scenario=sentinel&speed=10');
    await expect(page.locator('.counters')).toBeHidden();
    await typeInKeyField(page, 'SET name Ada');
    await button(page, 'Kill n1').click();
    await expect(button(page, 'Bring n1 back')).toBeVisible();
    await page.locator('.play').click(); // axe is slow on a page that plays
    const expectCounters = async () => {
      for (const figure of ['unserved', 'errors'])
        await expect(page.locator(`.counter[data-figure="${figure}"]`)).toBeInViewport({ ratio: 1 });
      expect(await seriousViolations(page)).toEqual([]);
    };
    await expectCounters();
    await openDrawer(page);
    await expectCounters();
  });

  test('the prerendered Kill button, tour link and stage are where the live ones are', async ({ page }) => {
    let release = (): void => undefined;
    const isReleased = new Promise<void>((resolve) => (release = resolve));
    await page.route(/\.js$/, (route) => isReleased.then(() => route.continue()));
    await page.goto('', { waitUntil: 'commit' });
    await expect(button(page, 'Kill n1')).toBeVisible();
    const boxes = () =>
      Promise.all(['button.primary', '.tour-door', '.stage-frame'].map((each) => boxOf(page, each)));
    const prerendered = await boxes();
    release();
    await expect(page.locator('.first-stage')).toHaveCount(0);
    expect(await boxes()).toEqual(prerendered);
  });

  test('a task in the playground keeps Play, since its drawer cannot be closed', async ({ page }) => {
    await openPage(page, '?lesson=slots&step=5');
    await button(page, 'Playground').click();
    await expect(page.locator('.page .play')).toBeInViewport({ ratio: 1 });
  });

  test('the menus of the stage open and close under a finger', async ({ page }) => {
    await openPage(page, '?autoplay=no');
    await test.step('a tap on the background closes a menu, and only the next one opens that of the world', async () => {
      const { x, y } = await boxOf(page, '.stage-frame');
      await button(page, 'Add a server').tap();
      await expect(menuItem(page, 'Add a client')).toBeVisible();
      await page.touchscreen.tap(x + 20, y + 20);
      await expect(page.getByRole('menu')).toHaveCount(0);
      await page.touchscreen.tap(x + 360, y + 20); // at the same spot, it would be a double tap
      await expect(page.locator('[data-menu="world"]')).toBeVisible();
      await page.keyboard.press('Escape');
    });
    await test.step('the actions on the whole world have a button, and on a small phone "+" leads to them', async () => {
      await button(page, 'Act on everything').tap();
      await expect(page.locator('[data-menu="world"]')).toBeInViewport({ ratio: 1 });
      await page.keyboard.press('Escape');
      await page.setViewportSize({ width: 320, height: 568 });
      await button(page, 'Add a server').click();
      await menuItem(page, 'Act on everything').click();
      await expect(page.locator('[data-menu="world"]')).toBeInViewport({ ratio: 1 });
    });
  });

  test('the drawer opens and closes', async ({ page }) => {
    await openPage(page, '?autoplay=no');
    await test.step('the drawer takes the focus, and gives it back when it closes', async () => {
      await button(page, 'Story and tools').press('Enter');
      await expect(page.getByRole('tabpanel')).toBeFocused();
      await page.getByRole('tab', { name: 'Terminal' }).click();
      await button(page, 'Close').click();
      await expect(button(page, 'Story and tools')).toBeFocused();
    });
    await test.step('the comparison of a setting closes the drawer, which would hide its result', async () => {
      await openTab(page, 'Settings');
      await chooseSetting(page, 'Replicas needed to write', '1');
      await page.getByRole('tab', { name: 'Story' }).tap();
      await button(page, 'Compare with the run before').tap();
      await expect(page.locator('.other-pane')).toBeVisible();
      await expect(page.getByRole('tabpanel')).toBeHidden();
    });
  });

  test('above a keyboard, the headline, the field and its reply stay in sight', async ({ page }) => {
    await openPage(page, '?autoplay=no&t=2s');
    await button(page, 'Type').tap();
    const field = page.getByRole('combobox', { name: 'Try a key or a command' });
    await expect(field).toBeFocused();
    await page.setViewportSize({ width: 390, height: 360 });
    await field.fill('SET name Ada');
    await field.press('Enter');
    await expect(page.locator('.field-answer')).toContainText('OK');
    for (const part of [page.locator('.headline'), field, page.locator('.field-answer')])
      await expect(part).toBeInViewport({ ratio: 1 });
  });
});

test('a button below the picture opens the actions on the whole world', async ({ page }) => {
  await openPage(page, '?autoplay=no');
  await button(page, 'Act on everything').click();
  await expect(page.locator('[data-menu="world"]')).toBeInViewport({ ratio: 1 });
});

for (const [width, height] of [
  [1440, 900],
  [390, 844],
] as const)
  test(`at ${width} x ${height} there is at most one main button through a failover with a followed key`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.addInitScript(countMainButtons);
    await openPage(page, '?speed=10');
    await button(page, 'Kill n1').click();
    await expect(button(page, 'Bring n1 back')).toBeVisible();
    await typeInKeyField(page, 'SET name Ada');
    await expect(page.locator('button.primary.danger')).toHaveText('Kill n2');
    await openDrawer(page);
    await expect(button(page, 'Bring n1 back')).toBeVisible();
    await expect(page.locator('html')).toHaveAttribute('data-main-buttons', '1');
  });

test('the counters appear once they count, and the bar stays in place when the main button comes', async ({
  page,
}) => {
  await openPage(page, '?autoplay=no&t=2s&speed=10');
  const counters = page.locator('.counters');
  await expect(counters).toBeHidden();
  await button(page, 'Kill n1').click();
  await page.locator('.strip').press('ArrowRight');
  await expect(counters).toBeVisible();
  const places = async () => [
    ...(await Promise.all(
      ['.stage-frame', '.action-bar', '.add-server', '.world-button', '.strip'].map((each) =>
        boxOf(page, each),
      ),
    )),
    (await boxOf(page, '.key-field input')).x,
  ];
  const before = await places();
  await button(page, 'Play').click();
  await expect(button(page, /^Next: /)).toBeVisible();
  expect(await places()).toEqual(before);
  await expect(page.locator('.counter[data-figure="lost"]')).toBeHidden();
  await expect(page.locator('.action-bar .primary')).toHaveText('Bring n1 back');
});

for (const [width, height, more] of [
  [768, 1024, ''],
  [1024, 768, '&compare=replicas'],
  [720, 450, ''],
  [320, 568, '&version=valkey'],
] as const)
  test(`at ${width} x ${height} the controls of the header and the bars are whole and apart${nightlyUnless(width === 768)}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await openPage(page, `?scenario=partition&t=25s&autoplay=no${more}`);
    await expect(page.locator('.action-bar .primary')).toBeVisible();
    for (const row of ['.header', '.action-bar', '.transport']) {
      const controls = page.locator(row).locator('button:visible, select:visible, input:visible');
      const boxes = await controls.evaluateAll((all) =>
        all.map((each) => each.getBoundingClientRect()).map(({ left, right }) => ({ left, right })),
      );
      let edge = 0;
      for (const { left, right } of boxes.toSorted((a, b) => a.left - b.left)) {
        expect(left, row).toBeGreaterThan(edge - 1);
        expect(right - left, row).toBeGreaterThan(24);
        edge = right;
      }
      expect(edge, row).toBeLessThanOrEqual(width);
    }
  });
