// After one visit the site works without its server. A tab keeps its version, and a reload that the page offers keeps the run.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Frame, Page } from '@playwright/test';
import { root } from '../../../scripts/install.mjs';
import { serveFiles } from '../../../src/node/cli/fileServer.ts';
import { expect, menuItem, node, openPage, seriousViolations } from '../fixtures.ts';
import { assets, assetsWith, workerAssets } from './builtAssets.ts';
import { button, instant, killAndJump, reloadWithRun, test, world } from './hostedSite.ts';

test.use({ hasServiceWorkers: true });

/** What a test need not save if it opens only the playground without the server, or nothing at all. */
const WRITTEN_PAGES = /^(?:learn|editor|glossary)/;
const NEARLY_ALL = /^(?:assets|editor|learn\/(?!index))/;
const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true });
const cacheNames = (page: Page) => page.evaluate(() => caches.keys());
const workers = (page: Page) =>
  page.evaluate(async () =>
    (await navigator.serviceWorker.getRegistrations()).map(({ active }) =>
      active?.scriptURL.split('/').pop(),
    ),
  );
/** Makes the page check at once. */
const comeBack = (page: Page | Frame) => page.evaluate(() => dispatchEvent(new Event('online')));

const READY = /Ready for use offline|오프라인 사용 준비 완료/;
/** The status is in the ••• menu, which loads when its button gets the focus. */
async function expectStatus(page: Page, status: string | RegExp): Promise<void> {
  await button(page, /^(?:Menu|메뉴)$/).focus();
  await expect(page.getByText(status)).toBeAttached();
}
const expectReady = (page: Page) => expectStatus(page, READY);

/** Returns those of the files that the page cannot fetch. */
const unavailable = (page: Page, paths: readonly string[]): Promise<string[]> =>
  page.evaluate(async (names) => {
    const ask = (name: string) =>
      fetch(`/a/${name}`).then(
        ({ ok }) => (ok ? [] : name),
        () => name,
      );
    return (await Promise.all(names.map(ask))).flat();
  }, paths);

async function chooseLanguage(page: Page, code: string): Promise<void> {
  await button(page, /^(?:Menu|메뉴)$/).click();
  await page.getByLabel(/^(?:Language|언어)/).selectOption(code);
  await page.keyboard.press('Escape');
}

async function visit(page: Page, address = world): Promise<void> {
  await openPage(page, address);
  await comeBack(page);
  await expectReady(page);
}

test('after one visit, the page, its parts and the articles work without the server', async ({
  page,
  server,
}) => {
  server.skips = null;
  await visit(page, `index.html${world}`);
  server.stop();
  await button(page, 'Kill n1').click();
  await button(page, 'Share').click();
  const field = page.getByRole('dialog').getByRole('textbox').first();
  await expect(field).toHaveValue(/#d1:/);
  const link = await field.inputValue();
  await openPage(page, 'index.html?lesson=lost&step=2');
  await expect(page.locator('.lesson')).toHaveAttribute('data-step', '2');
  await expectStatus(page, 'Ready for use offline');
  expect(page.workers()).not.toEqual([]);
  await openPage(page, link);
  await expect(node(page, 'n1')).toHaveAttribute('data-process', 'dead');
  await page.goto('editor/?example=failover');
  await expect(page.locator('.figure-preview img')).toBeVisible();
  await page.goto('learn/failover/');
  const answer = page.locator('details', { has: page.locator('img') }).first();
  await answer.locator('summary').click();
  await answer.locator('img').scrollIntoViewIfNeeded();
  await answer.locator('img').evaluate((picture: HTMLImageElement) => picture.decode());
  const missing = await unavailable(page, [...assets(), 'embed.html', 'hashslot.js']);
  const korean = ['i18n/ko/index.ts', 'lessons/ko/failover.md', 'audit/texts/ko/findings.ts'].flatMap(
    assetsWith,
  );
  const koreanAudit = assetsWith('audit/texts/ko/index.ts');
  const needed = [...workerAssets(), ...['src/web/', 'src/scene/', 'src/audit/'].flatMap(assetsWith)].filter(
    (path) => !koreanAudit.includes(path),
  );
  expect(missing.filter((path) => needed.includes(path) || !/^assets.*js$/.test(path))).toEqual([]);
  expect(missing).toEqual(expect.arrayContaining([...assetsWith('page/mainThreadEngine.ts'), ...korean]));
});

test('a first visit downloads no asset twice, one engine, and not the other language', async ({
  page,
  server,
}) => {
  await visit(page);
  const hashed = server.downloads.filter((path) => path.includes('.hashslot.'));
  expect(hashed.filter((path, index) => hashed.indexOf(path) !== index)).toEqual([]);
  expect(server.downloads.filter((path) => /\bko\b/.test(path) && !hashed.includes(path))).toEqual([]);
  const engines = assetsWith('src/engine/cluster/election.ts').filter((path) =>
    hashed.includes(`/a/${path}`),
  );
  expect(engines).toHaveLength(1);
  server.stop();
  await chooseLanguage(page, 'ko');
  const notice = page.getByText(
    'The language could not be loaded. To use it offline, choose it once with a network.',
  );
  await expect(notice).toBeVisible();
  await chooseLanguage(page, 'en');
  await button(page, 'Kill n1').click();
  await expect(node(page, 'n1')).toHaveAttribute('data-process', 'dead');
  await expect(notice).toHaveCount(0);
  await expectReady(page);
  await page.goto('learn/');
  await page.getByRole('link', { name: '한국어' }).first().click();
  await expect(heading(page, '오프라인용으로 저장되지 않은 페이지')).toBeVisible();
});

test('a language is saved whole once it is used, and stays saved across an update', async ({
  page,
  server,
}) => {
  server.skips = /^editor|^learn\/(?!ko\/failover\/index)/;
  await visit(page);
  const arrive = server.hold(/search-ko/);
  await chooseLanguage(page, 'ko');
  await expectStatus(page, '오프라인용으로 저장 중');
  arrive();
  await expectReady(page);
  await chooseLanguage(page, 'en');
  await openPage(page, world); // this tab has never shown Korean
  server.release = 2;
  await comeBack(page);
  await expect(page.getByText('A new version of Hashslot is ready.')).toBeVisible();
  server.stop();
  await openPage(page, 'index.html?lesson=lost&step=2&lang=ko');
  await expect(page.locator('script[src*="index-"][src*="-r2."]')).toBeAttached();
  await expect(page.locator('.lesson')).toHaveAttribute('data-step', '2');
  await expectStatus(page, '오프라인 사용 준비 완료');
  expect(await unavailable(page, ['learn/ko/failover/', 'glossary/ko/', 'site/search-ko.json'])).toEqual([]);
});

test('a Korean visit without a worker saves the engine that it runs, and no English pages', async ({
  page,
  server,
}) => {
  server.skips = /^editor|^learn\/(?!(?:ko\/)?index)/;
  const address = `${world}&lang=ko&worker=off`;
  await visit(page, address);
  server.stop();
  expect(await unavailable(page, [...assets(), 'learn/ko/', 'learn/'])).toEqual(['learn/']);
  await openPage(page, address);
  await expectReady(page);
  await chooseLanguage(page, 'en');
  await expectStatus(page, 'Not saved for use offline');
});

test('saving begins when the page is idle, and reading a written page saves its language', async ({
  page,
  server,
}) => {
  server.skips = NEARLY_ALL;
  await page.addInitScript(
    'window.idle = []; window.requestIdleCallback = (callback) => idle.push(callback)',
  );
  await openPage(page, world);
  await expect.poll(() => page.evaluate('idle.length')).toBeGreaterThan(0);
  expect(server.downloads).not.toContain('/a/hashslot-sw.js');
  await page.evaluate('window.requestIdleCallback = setTimeout; idle.forEach((callback) => callback())');
  await expectReady(page);
  const hasSearch = () => page.evaluate(async () => !!(await caches.match('/a/site/search-ko.json')));
  expect(await hasSearch()).toBe(false);
  await page.goto('glossary/ko/');
  await expect.poll(hasSearch).toBe(true);
});

test('under Save-Data nothing is saved until the person asks, also without idle callbacks', async ({
  page,
  server,
}) => {
  server.skips = WRITTEN_PAGES;
  await page.addInitScript(
    "delete window.requestIdleCallback; Object.defineProperty(navigator.connection, 'saveData', { value: true })",
  );
  await openPage(page, world);
  await button(page, 'Menu').click();
  await expect(page.getByText('Not saved for use offline, to save data')).toBeVisible();
  expect([await workers(page), await cacheNames(page)]).toEqual([[], []]);
  expect(await seriousViolations(page)).toEqual([]);
  await page.getByRole('menuitem', { name: /^Save for use offline/ }).click();
  await expectReady(page);
  server.stop();
  await openPage(page, world);
  await expectReady(page);
});

test('an update is offered and keeps the run, while another tab keeps its whole version', async ({
  page,
  context,
  server,
}) => {
  server.skips = WRITTEN_PAGES;
  await visit(page);
  const other = await context.newPage();
  await visit(other);
  await page.bringToFront();
  const at = await killAndJump(page);
  server.release = 2;
  await comeBack(page);
  await expect(page.getByText('A new version of Hashslot is ready.')).toBeVisible();
  expect(await seriousViolations(page)).toEqual([]);
  server.stop();
  await reloadWithRun(page);
  await expect.poll(() => instant(page)).toBe(at);
  await expect(page.locator('script[src*="index-"][src*="-r2."]')).toBeAttached();
  await expectStatus(page, 'Ready for use offline');
  await expect(page.getByText('A new version')).toHaveCount(0);
  await button(other, 'Share').click();
  await expect(heading(other, 'Share this run')).toBeVisible();
  await other.close();
  await expect
    .poll(() => comeBack(page).then(() => cacheNames(page)))
    .toEqual([expect.stringMatching(/release2$/)]);
});

test('half an update changes nothing, a silent server is not waited for, and npm start removes it all', async ({
  page,
  server,
}) => {
  server.skips = WRITTEN_PAGES;
  server.release = 2;
  await visit(page);
  const [gif] = readdirSync(join(root, 'dist/assets')).filter((name) => name.startsWith('gif-'));
  server.release = 3;
  server.own[`/a/assets/${gif?.replace('.hashslot.', '-r3.hashslot.')}`] = null;
  await openPage(page, world);
  await comeBack(page);
  await expectStatus(page, 'Not saved for use offline');
  await expect(page.getByText('A new version')).toHaveCount(0);
  server.stalls = true;
  await visit(page);
  await expect(page.locator('script[src*="index-"][src*="-r2."]')).toBeAttached();
  server.stop();
  const local = await serveFiles({ folder: join(root, 'dist'), port: server.port, base: '/a/' });
  await openPage(page, world);
  await expect(page.locator('script[src*="index-"][src*="-r2."]')).toHaveCount(0);
  await comeBack(page);
  await expect(page.getByText(/use offline/)).toHaveCount(0);
  await expect.poll(async () => [await workers(page), await cacheNames(page)]).toEqual([[], []]);
  local.close();
});

test('a site in the same folder keeps its pages, files and caches, and a second copy its own', async ({
  page,
  server,
}) => {
  server.skips = NEARLY_ALL;
  const theirs = ['/a/about.html', '/a/assets/app-12345678.js', '/a/learn/theirs/index.html'];
  for (const path of [...theirs, '/a/learn/index.html']) server.own[path] = '<title>Theirs</title>';
  await page.goto('about.html');
  await page.evaluate(() => caches.open('theirs'));
  await visit(page);
  await visit(page, `b/${world}`);
  for (const path of theirs)
    expect((await page.goto(path.replace('index.html', '')))?.fromServiceWorker(), path).toBe(false);
  await page.goto('learn/');
  await expect(page).toHaveTitle('Theirs');
  expect(
    await page.evaluate(async () => (await caches.match('/a/learn/index.html'))?.text()),
  ).toBeUndefined();
  server.own['/a/hashslot-sw.js'] = null; // this turns it off
  await openPage(page, world);
  await expect.poll(() => cacheNames(page)).toEqual(['theirs', expect.stringContaining('/a/b/')]);
  expect(await workers(page)).toHaveLength(1);
});

/** Runs in each frame. A page looks for its registration first whenever it checks its service worker. */
const countChecks = `window.checks = 0;
  navigator.serviceWorker.getRegistration = new Proxy(navigator.serviceWorker.getRegistration, {
    apply: (...call) => (checks++, Reflect.apply(...call)),
  });`;

test('a figure registers nothing, and the page replaces no service worker of its host', async ({
  page,
  server,
}) => {
  server.own['/a/theirs.js'] = '// empty';
  server.own['/a/post.html'] =
    '<script src="hashslot.js"></script><hashslot-player autoplay="no"></hashslot-player><iframe src="./?autoplay=no" width="900" height="600"></iframe><iframe src="embed.htm?autoplay=no"></iframe>';
  await page.addInitScript(countChecks);
  await page.setViewportSize({ width: 1440, height: 1400 }); // a figure out of sight draws nothing
  await page.goto('post.html');
  await expect(page.locator('iframe')).toHaveCount(3);
  for (const frame of await page.locator('iframe').all())
    await expect(frame.contentFrame().locator('[data-node][data-role]').first()).toBeAttached();
  for (const frame of page.frames()) {
    await comeBack(frame);
    expect(await frame.evaluate('checks')).toBe(0);
  }
  expect(await workers(page)).toEqual([]);
  await page.evaluate(() => navigator.serviceWorker.register('theirs.js').then(() => null));
  await openPage(page, world);
  await comeBack(page);
  await comeBack(page);
  await expect.poll(() => page.evaluate('checks')).toBeGreaterThanOrEqual(2); // one begins when the one before has ended
  expect(await workers(page)).toEqual(['theirs.js']);
});

test('it can be installed, and its menu offers the single file, which has neither', async ({
  page,
  context,
  server,
}) => {
  server.skips = NEARLY_ALL;
  await openPage(page, world);
  const session = await context.newCDPSession(page);
  const { errors, data = '{}', url } = await session.send('Page.getAppManifest');
  const { icons } = JSON.parse(data) as { icons: { src: string; sizes: string; purpose: string }[] };
  expect(errors).toEqual([]);
  expect(icons.map(({ purpose }) => purpose)).toContain('maskable');
  const apple = (await page.locator('link[rel="apple-touch-icon"]').getAttribute('href')) ?? '';
  for (const { src, sizes } of [...icons, { src: apple, sizes: '180x180' }]) {
    const size = await page.evaluate(async (address) => {
      const { width, height } = await createImageBitmap(await (await fetch(address)).blob());
      return `${width}x${height}`;
    }, new URL(src, url).href);
    expect(size).toBe(sizes);
  }
  await button(page, 'Menu').click();
  const offer = page.getByRole('menuitem', { name: /^Download as one file/ });
  const [download] = await Promise.all([page.waitForEvent('download'), offer.click()]);
  const file = test.info().outputPath(download.suggestedFilename());
  await download.saveAs(file);
  await openPage(page, pathToFileURL(file).href);
  await button(page, 'Menu').click();
  await expect(menuItem(page, 'Legend')).toBeVisible();
  await expect(page.getByText(/one file|use offline/)).toHaveCount(0);
});
