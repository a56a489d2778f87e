// A first visit: what it downloads, and what happens while the engine is still on its way.
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path/posix';
import type { Page } from '@playwright/test';
import { modulesFile } from '../../scripts/vite/modules';
import { expect, firstFrame, node, openPage, seriousViolations, test } from './fixtures';
import { slowLink } from './slowLink';

/** The folders that a first visit may load, with their subfolders unless they end in `*`. Load anything else on demand: see CONTRIBUTING.md. */
const inWorker = ['engine', 'worker', 'runs/{timeline,transcript,study,share,rediscli}', 'luaparse'];
const onPage = [
  'react',
  'react-dom',
  'scheduler',
  'zustand',
  'd3-{selection,interpolate,color,ease}',
  'engine/*', // the tables and formats that the page shares with it
  'engine/{actions,client,server,survey,terminal,versions}',
  'e2e/redis', // the totals of the recordings
  'worker/*',
  'runs/{timeline,transcript,share,rediscli}',
  'i18n',
  'scene/*',
  'scene/{diagram,draw,ring,story,offers,key}',
  'web/{app,embed,firstScreen,offline,player,store,ui,view}',
  'web/panels/{act,gestures,key,present,scene,sequence,share,story,time}',
];

const expand = (pattern: string): string[] => {
  const [, before = pattern, names = ''] = /^(.*)\{(.*)\}$/.exec(pattern) ?? [];
  return names.split(',').map((name) => `${before}${name}/`);
};

for (const address of ['index.html?lang=ko', 'embed.html'])
  test(`${address} loads only what the first failover needs @quick`, async ({ page }) => {
    const urls: string[] = [];
    page.on('request', (request) => urls.push(request.url()));
    await openPage(page, address);
    await page.waitForLoadState('networkidle');
    expect(urls.filter((url) => url.includes('/worker-'))).toHaveLength(1);
    const others = urls
      .filter((url) => url.endsWith('.js'))
      .flatMap((url) => {
        const allowed = (url.includes('/worker-') ? inWorker : onPage).flatMap(expand);
        return (JSON.parse(readFileSync(modulesFile(url), 'utf8')) as string[])
          .map((path) => path.replace(/^(?:src|node_modules)\//, ''))
          .filter(
            (path) => !allowed.some((folder) => path.startsWith(folder) || folder === `${dirname(path)}/*/`),
          );
      });
    expect(others).toEqual([]);
  });

/** Holds back the scripts until the result is called. */
async function holdScripts(page: Page): Promise<() => void> {
  let arrive = (): void => undefined;
  const arrival = new Promise<void>((resolve) => (arrive = resolve));
  await page.route(/assets\/.*\.js$/, (route) => arrival.then(() => route.continue()));
  return arrive;
}

const centres = (page: Page, selector: string) =>
  page
    .locator(selector)
    .evaluateAll((all) =>
      all
        .map((each) => each.getBoundingClientRect())
        .map(({ x, y, width, height }) => [x + width / 2, y + height / 2]),
    );

for (const [address, width, height, headline, kill] of [
  ['', 1440, 900, 'Three masters share all keys', 'Kill n1'],
  ['?lang=ko&theme=dark&utm_source=mail', 390, 720, '마스터 3대가 모든 키를 나눠 맡습니다', 'n1 강제 종료'],
  ['embed.html?scenario=three-masters&seed=7', 700, 560, 'Three masters share all keys', 'Kill n1'],
] as const)
  test(`the HTML has the first picture, and the live scene takes its place: ${address}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const arrive = await holdScripts(page);
    await page.goto(address, { waitUntil: 'commit' });
    await expect(page.locator('.headline')).toHaveText(headline);
    await expect(page.locator('html')).toHaveAttribute(
      'data-theme',
      address.includes('dark') ? 'dark' : 'auto',
    );
    await expect(page.locator('.first-stage .hs-node')).toHaveCount(6);
    const button = page.getByRole('button', { name: kill });
    const [drawn, place] = [await centres(page, '.hs-node'), await button.boundingBox()];
    const doors = await centres(page, '.tour-door');
    expect(doors).toHaveLength(address.startsWith('embed') ? 0 : 1);
    arrive();
    await firstFrame(page);
    await expect(page.locator('.first-stage')).toHaveCount(0);
    expect(await centres(page, '.tour-door')).toEqual(doors);
    expect(await button.boundingBox()).toEqual(place);
    const moved = (await centres(page, '.hs-node')).map(([x = 0, y = 0], i) =>
      Math.hypot(x - (drawn[i]?.[0] ?? 0), y - (drawn[i]?.[1] ?? 0)),
    );
    expect(Math.max(...moved)).toBeLessThan(16);
  });

test('an early press on Kill is carried out once, when the engine is ready', async ({ page }) => {
  const arrive = await holdScripts(page);
  await page.goto('?speed=10', { waitUntil: 'commit' });
  await page.getByRole('button', { name: 'Kill n1' }).dblclick();
  arrive();
  await expect(node(page, 'n4')).toHaveAttribute('data-role', 'master');
  await expect(page.locator('[data-chapter="action"]')).toHaveCount(1);
  expect(await seriousViolations(page)).toEqual([]);
});

test('an address of another scene gets a placeholder', async ({ page }) => {
  await holdScripts(page);
  for (const address of ['?scenario=sentinel', '?seed=8', '?t=9s', 'embed.html#d1:5.abcde']) {
    await page.goto(address, { waitUntil: 'commit' });
    await expect(page.locator('.headline')).toHaveText('Starting …');
    await expect(page.locator('.hs-node')).toHaveCount(0);
  }
});

test('an engine that takes minutes to arrive is fetched once, and opens what was chosen meanwhile', async ({
  page,
}) => {
  const engines: string[] = [];
  let arrive = (): void => undefined;
  const arrival = new Promise<void>((resolve) => (arrive = resolve));
  await page.route(/assets\/(?:worker|onPage)-/, async (route) => {
    engines.push(route.request().url());
    await arrival;
    await route.continue();
  });
  await page.clock.install();
  await page.goto('', { waitUntil: 'domcontentloaded' });
  await page.locator('.world-door').first().click();
  await page
    .getByRole('button', { name: /^Three sentinels/ })
    .first()
    .click();
  await expect(page.locator('.first-stage')).toHaveCount(0);
  await page.clock.fastForward('05:00');
  arrive();
  await firstFrame(page);
  await expect(node(page, 's1')).toBeVisible();
  expect(page.workers()).toHaveLength(1);
  expect(engines).toHaveLength(1);
});

test('at 400 kbit/s the page starts in a worker, and fetches each file once @nightly', async ({
  context,
  site,
}) => {
  const link = await slowLink(site, 400_000);
  const page = await context.newPage();
  await page.goto(link.url);
  await firstFrame(page);
  link.close();
  const paths = link.sent.map(({ path }) => path);
  expect(page.workers()).toHaveLength(1);
  expect(paths).toEqual([...new Set(paths)]);
  expect(paths.join()).not.toContain('onPage');
});
