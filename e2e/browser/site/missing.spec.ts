// Files that are loaded later and cannot be: without a network, or after a new deployment has replaced them. The page says so, goes
// on, and loads them at the next click.
import type { Locator, Page } from '@playwright/test';
import { unfoldFigure, withoutEditor } from '../figures/figureMaker.ts';
import {
  expect,
  firstFrame,
  jumpTo,
  menuItem,
  node,
  openCatalogue,
  openPage,
  openTool,
  seriousViolations,
  test,
} from '../fixtures.ts';

const missing = (page: Page) =>
  page
    .getByText(/could not be loaded/)
    .filter({ visible: true })
    .first();
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first();
const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true });
/** Where a click does nothing else. */
const click = (page: Page) => page.locator('.logo').click();

const world = '?scenario=three-masters&seed=7&autoplay=no&t=2s';

const nameOf = (url: string): string => url.replace(/^.*\/assets\//, '');

test.describe('each file that is loaded later may be missing: the page says so, and the next click loads it', () => {
  /** Answers 404 for each file that is loaded later. What is opened then asks for one file after the other, until it is there. */
  async function withoutFiles(page: Page) {
    const refused = new Set<string>();
    const allowed = new Set<string>();
    await page.route('**/assets/**', (route) => {
      const name = nameOf(route.request().url());
      if (/^(?:worker|engine)-/.test(name) || allowed.has(name)) return route.continue();
      refused.add(name);
      return route.fulfill({ status: 404 });
    });
    return async (there: Locator, press: () => Promise<void>, again = press): Promise<void> => {
      await press();
      await expect(missing(page)).toBeVisible();
      while (!(await there.isVisible())) {
        const next = [...refused].find((name) => !allowed.has(name));
        if (next !== undefined) allowed.add(next);
        await again();
        await expect(missing(page).or(there).first()).toBeVisible();
      }
    };
  }

  const close = async (page: Page) => {
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
  };

  /** Loads the header's menus, which lead to what a test is about. */
  async function loadMenus(page: Page): Promise<void> {
    await button(page, 'Menu').click();
    await expect(menuItem(page, 'Legend')).toBeVisible();
    await close(page);
  }

  test('the menus of the header and the time bar', async ({ page, complaints }) => {
    await openPage(page, world);
    await expect(button(page, 'More')).toBeVisible();
    const open = await withoutFiles(page);
    for (const [name, entry] of [
      ['Menu', 'Legend'],
      ['More', /^Another seed/],
    ] as const) {
      await open(
        menuItem(page, entry),
        () => button(page, name).click(),
        () => page.getByRole('dialog').dispatchEvent('click'),
      );
      await close(page);
    }
    complaints.splice(0);
  });

  test('dialogs', async ({ page, complaints }) => {
    await openPage(page, world);
    await expect(button(page, 'More')).toBeVisible();
    await loadMenus(page);
    const open = await withoutFiles(page);
    await open(heading(page, 'Share this run'), () => button(page, 'Share').click());
    await close(page);
    await open(heading(page, 'Legend'), async () => {
      await button(page, 'Menu').click();
      await menuItem(page, 'Legend').click();
    });
    await close(page);
    await open(button(page, 'Design your own'), () => openCatalogue(page));
    await open(
      page.locator('.workbench'),
      () => button(page, 'Design your own').click(),
      () => page.mouse.click(3, 3),
    );
    complaints.splice(0);
  });

  test('the encoder of GIFs', async ({ page, complaints }) => {
    await openPage(page, world);
    await withoutEditor(page);
    await button(page, 'Share').click();
    await unfoldFigure(page);
    await page.route('**/assets/gif-*', (route) => route.fulfill({ status: 404 }), { times: 1 });
    await button(page, 'GIF').click();
    await expect(page.getByRole('dialog').getByText(/could not be loaded/)).toBeVisible();
    await Promise.all([page.waitForEvent('download'), heading(page, 'Share this run').click()]);
    complaints.splice(0);
  });

  test('answers and details', async ({ page, complaints }) => {
    await openPage(page, world);
    await button(page, 'Kill n1').click();
    await jumpTo(page, 'n4 becomes master');
    const open = await withoutFiles(page);
    await open(
      page.locator('.notes'),
      () => button(page, 'n4 becomes master').click(),
      () => click(page),
    );
    const answer = page.getByRole('list', { name: 'Because' });
    await open(
      answer,
      () => button(page, /^Why\? n4 is promoted/).click(),
      () => click(page),
    );
    const term = page.locator('.panel .term').first();
    await open(
      page.locator('.explained'),
      () => term.click(),
      // It must end open, whether it was open or not. A click elsewhere would close it when it has come.
      async () => {
        await term.click();
        if ((await term.getAttribute('aria-expanded')) === 'false') await term.click();
      },
    );
    await page.keyboard.press('Escape');
    await open(
      page.locator('[data-table-node="n4"]'),
      () => page.getByRole('tab', { name: 'Details' }).click(),
      () => click(page),
    );
    complaints.splice(0);
  });

  test('tools', async ({ page, complaints }) => {
    await openPage(page, world);
    await expect(button(page, 'More')).toBeVisible();
    await loadMenus(page);
    const open = await withoutFiles(page);
    const tools = [
      ['Terminal', page.locator('.terminal-entry input')],
      ['Writes', page.locator('.writes-verdict')],
      ['Compare', button(page, 'No replicas')],
    ] as const;
    for (const [name, there] of tools)
      await open(
        there,
        () => openTool(page, name),
        () => click(page),
      );
    await open(
      page.locator('.other-pane [data-node]').first(),
      () => button(page, 'No replicas').click(),
      () => click(page),
    );
    complaints.splice(0);
  });

  test('the menu that adds servers', async ({ page, complaints }) => {
    await openPage(page, world);
    await expect(button(page, 'More')).toBeVisible();
    const open = await withoutFiles(page);
    await open(page.getByRole('menu'), () => page.locator('.add-server').click());
    complaints.splice(0);
  });

  test('the Sequence view', async ({ page, complaints }) => {
    await openPage(page, world);
    await expect(button(page, 'More')).toBeVisible();
    const open = await withoutFiles(page);
    const choose = async () => {
      await button(page, /^Sequence$/).click();
      expect((await missing(page).boundingBox())?.x).toBeGreaterThan(8);
    };
    await open(page.locator('.sequence-diagram'), choose, () => click(page));
    complaints.splice(0);
  });

  test('a language', async ({ page, complaints }) => {
    await openPage(page, world);
    await expect(button(page, 'More')).toBeVisible();
    await loadMenus(page);
    const open = await withoutFiles(page);
    await open(
      page.getByRole('button', { name: '공유' }),
      async () => {
        await button(page, 'Menu').click();
        await page.getByLabel('Language').selectOption('ko');
      },
      () => click(page),
    );
    complaints.splice(0);
  });
});

test('the table of a class that did not arrive comes with a reload', async ({ page, complaints }) => {
  await page.route(/assets\/class-/, (route) => route.fulfill({ status: 404 }));
  await openPage(page, `${world}&class`);
  await expect(missing(page)).toBeVisible();
  await page.unroute(/assets\/class-/);
  await button(page, /^Reload/).click();
  await expect(heading(page, 'What your class has handed in')).toBeVisible();
  complaints.splice(0);
});

test('a saved run whose reader did not arrive is kept for the next reload', async ({ page, complaints }) => {
  await openPage(page, world);
  await button(page, 'Kill n1').click();
  await expect(node(page, 'n1')).toHaveAttribute('data-process', 'dead');
  await page.route(/assets\/savedRuns-/, (route) => route.fulfill({ status: 404 }), { times: 1 });
  await page.reload();
  await expect(page.getByRole('alert')).toHaveText(/could not start.*reload/);
  await page.reload();
  await expect(node(page, 'n1')).toHaveAttribute('data-process', 'dead');
  complaints.splice(0);
});

test("a figure says so if its transcript's reader did not arrive, and a click loads it", async ({
  page,
  complaints,
}) => {
  await page.route(/assets\/openTranscript-/, (route) => route.fulfill({ status: 404 }));
  // The first screen tells of the failure before the page's script has met it, and listens for a retry.
  await page.addInitScript(() => {
    const listen = addEventListener;
    window.addEventListener = (...given: Parameters<typeof listen>) => {
      listen(...given);
      if (given[0] === 'online') window.name = 'retries';
    };
  });
  await page.goto(`embed.html#t1:${btoa('cluster masters=4 replicas=0')}`);
  await expect(page.getByRole('alert')).toHaveText(/could not start.*reload/);
  await page.unroute(/assets\/openTranscript-/);
  await page.waitForFunction(() => window.name === 'retries');
  await page.mouse.click(1, 1);
  await expect(node(page, 'n4')).toBeAttached();
  complaints.splice(0);
});

test('an engine that did not arrive is asked for again', async ({ page, complaints }) => {
  await page.route(/assets\/mainThreadEngine-/, (route) => route.fulfill({ status: 404 }));
  await page.goto(`${world}&worker=off`);
  await expect(missing(page)).toBeVisible();
  await page.unroute(/assets\/mainThreadEngine-/);
  await click(page);
  await firstFrame(page);
  complaints.splice(0);
});

test('without a network, asking again for the engine does not lose the page', async ({
  page,
  complaints,
}) => {
  await page.route(/assets\/mainThreadEngine-/, (route) => route.abort());
  await page.goto(`${world}&worker=off`);
  await expect(missing(page)).toBeVisible();
  await page.route('**', (route) => route.abort());
  await Promise.all([page.waitForEvent('requestfailed'), click(page)]);
  await expect(missing(page)).toBeVisible();
  await page.unrouteAll();
  await click(page);
  await firstFrame(page);
  complaints.splice(0);
});

test('a playground that did not arrive is reported when the tour is left, and a click loads it', async ({
  page,
  complaints,
}) => {
  await page.route(/assets\/Playground-/, (route) => route.fulfill({ status: 404 }));
  await openPage(page, '?tour');
  await button(page, 'Skip').click();
  await expect(missing(page)).toBeVisible();
  await page.unroute(/assets\/Playground-/);
  await page.mouse.click(1, 1);
  await expect(button(page, 'Kill n1')).toBeVisible();
  complaints.splice(0);
});

test('a view that did not arrive is reported', async ({ page, complaints }) => {
  await page.route(/assets\/views-/, (route) => route.abort());
  await openPage(page, `${world}&view=shards`);
  await expect(missing(page)).toBeVisible();
  complaints.splice(0);
});

test('without a network a click says so; with it, the next one opens', async ({
  page,
  context,
  complaints,
}) => {
  await openPage(page, world);
  await expect(button(page, 'More')).toBeVisible();
  await context.setOffline(true);
  await button(page, 'Share').click();
  await expect(missing(page)).toBeVisible();
  await expect(button(page, 'Try again')).toBeVisible();
  await expect(button(page, /^Reload/)).toHaveCount(0); // it would lose the page
  expect(await seriousViolations(page)).toEqual([]);
  await context.setOffline(false);
  await expect(missing(page)).toHaveCount(0);
  await button(page, 'Share').click();
  await expect(heading(page, 'Share this run')).toBeVisible();
  complaints.splice(0);
});

test('after a new deployment a reload is offered, and the run is not lost', async ({ page, complaints }) => {
  await openPage(page, `${world}&lang=ko`);
  await expect(button(page, '더 보기')).toBeVisible();
  await page.route('**/assets/**', (route) => route.fulfill({ status: 404 }));
  await button(page, 'n1 강제 종료').click();
  await expect(node(page, 'n1')).toHaveAttribute('data-process', 'dead');
  await button(page, '공유').click();
  await expect(page.getByText('공유 창을 불러오지 못했습니다.')).toBeVisible();
  await page.unroute('**/assets/**'); // the page that comes now names the new files
  await Promise.all([page.waitForEvent('load'), button(page, /^새로고침/).click()]);
  await expect(node(page, 'n1')).toHaveAttribute('data-process', 'dead');
  complaints.splice(0);
});
