// A first visit: how much it downloads, and what happens while the engine is still on its way.
import { gzipSync } from 'node:zlib';
import { expect, firstFrame, node, openPage, test } from './fixtures';
import { slowLink } from './slowLink';

/** A guard against accidents, such as a second copy of the engine. Raise it when a wanted feature needs more. */
const MOST_GZIP_BYTES = 1_100_000;

for (const address of ['index.html', 'embed.html', 'index.html?lang=ko'])
  test(`${address} downloads at most 1,100 kB before the first click`, async ({ page }) => {
    const urls: string[] = [];
    page.on('request', (request) => urls.push(request.url()));
    await openPage(page, address);
    await page.waitForLoadState('networkidle');
    const bodies = await Promise.all(urls.map(async (url) => (await fetch(url)).arrayBuffer()));
    expect(urls.filter((url) => url.includes('/worker-'))).toHaveLength(1);
    expect(bodies.reduce((sum, body) => sum + gzipSync(body).length, 0)).toBeLessThan(MOST_GZIP_BYTES);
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
