// Watching one's own program: the built `hashslot serve`, ioredis, and the page that the control serves.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { Cluster, Redis } from 'ioredis';
import {
  expect,
  firstFrame,
  menuItem,
  node,
  openCatalogue,
  openPage,
  openTool,
  seriousViolations,
} from '../fixtures.ts';
import { test } from './serving.ts';

const mark = (page: Page) => page.locator('.live-mark');
const counter = (page: Page, of: string) => page.locator(`[data-figure="${of}"] dd`);
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function choose(page: Page, id: string, name: string): Promise<void> {
  await node(page, id).click();
  await page.locator('.node-menu').getByRole('menuitem', { name }).first().click();
}

async function watch(page: Page, address: string): Promise<void> {
  await openPage(page, address);
  await expect(mark(page)).toHaveAttribute('data-state', 'live');
}

/** The run that a reload or another tab would be offered. */
const keptRuns = (page: Page) =>
  page.evaluate(() => JSON.stringify([localStorage, sessionStorage]).includes('kill'));

test('a program is watched through a failover, looked back at, and shared', async ({ page, serve, site }) => {
  const served = await serve('--node-timeout', '1s');
  const client = new Cluster([{ port: served.ports[1] }], { redisOptions: { connectionName: 'shop' } });
  const gone: unknown[] = [];
  client.on('error', () => {}).on('-node', ({ options }: Redis) => gone.push(options.port));
  await watch(page, served.address);
  await client.set('{user:7}0', 'safe');
  await expect(page.locator('.programs li').first()).toContainText(/^shop \d connections?/);
  await expect(page.locator('.hs-client')).toContainText(/shop.*set/);
  await expect(counter(page, 'errors')).toHaveText('0');

  await served.act({ type: 'cut', from: ['n1'], to: ['n4'], oneWay: false });
  const keys = [0, 1, 2, 3].map((i) => `{user:7}${i}`);
  for (const key of keys.slice(1)) await client.set(key, 'only on n1');
  await choose(page, 'n1', 'Kill n1');
  await expect(node(page, 'n4')).toHaveAttribute('data-role', 'master');
  await expect.poll(() => client.get('{user:7}0').catch(String)).toBe('safe');
  expect(gone).toContain(served.ports[0]);
  const missing = (await client.mget(keys)).filter((value) => value === null).length;
  expect(missing).toBe(3);
  await expect(counter(page, 'lost')).toHaveText(`${missing}`);
  await expect(page.locator('[data-chapter="promoted"]')).toBeVisible();
  await client.incr('{user:7}0').catch(String);
  await expect(page.locator('[data-chapter="refused"]').last()).toContainText('not an integer');
  await expect(page.locator('[data-figure="errors"] dt')).toHaveText('error reply');
  await expect(page.locator('.programs')).not.toContainText('refresher');
  await expect(page.locator('.programs')).toBeInViewport();
  expect(await seriousViolations(page)).toEqual([]);

  await page.locator('.chapter-time').first().click();
  await expect(node(page, 'n1')).toHaveAttribute('data-process', 'up');
  await expect(mark(page)).toHaveText('Go live');
  await choose(page, 'n2', 'Kill n2');
  await expect(page.getByText('Nothing was sent: you are looking back')).toBeVisible();
  expect(await client.set('user:8', 'meanwhile')).toBe('OK');
  const reach = async () => Number(await page.locator('.strip-reach').getAttribute('width'));
  await expect.poll(reach).toBeGreaterThan(await reach());
  await mark(page).click();
  await expect(node(page, 'n1')).toHaveAttribute('data-process', 'dead');
  await expect(node(page, 'n2')).toHaveAttribute('data-process', 'up');

  await page.reload();
  await expect(mark(page)).toHaveText('Live');
  await expect(counter(page, 'lost')).toHaveText(`${missing}`);
  expect(await keptRuns(page)).toBe(false);

  await button(page, 'Share').click();
  await expect(page.getByRole('dialog')).toContainText('with its data');
  const saving = page.waitForEvent('download');
  await button(page, 'Save as a file').click();
  const file = await (await saving).path();
  await page.keyboard.press('Escape');
  await expect(mark(page)).toHaveText('Live');

  client.disconnect();
  const summary = await served.end();
  await expect(page.getByText('The servers have ended.')).toBeVisible();
  expect(summary).toContain(`, ${await counter(page, 'errors').textContent()} error`);
  expect(summary).toContain(`, ${missing} lost writes`);

  await openPage(page, site);
  await button(page, 'Share').click();
  await page.locator('input[type="file"]').setInputFiles(file);
  await expect(counter(page, 'lost')).toHaveText(`${missing}`);
  await expect(page.locator('.programs')).toContainText('shop');
  await expect(page.locator('.notice')).toHaveCount(0); // another hash would be told
  await expect(counter(page, 'errors')).toHaveText(/, (\d+) error/.exec(summary)?.[1] ?? 'no count');
  await page.setViewportSize({ width: 390, height: 720 });
  await expect(counter(page, 'lost')).toBeInViewport({ ratio: 1 });
  await page.locator('[data-figure="lost"] button').click();
  await expect(page.getByRole('row', { name: `shop ${missing}` })).toBeInViewport({ ratio: 1 });
});

async function saved(page: Page): Promise<{ at: number; timeline: string[] }> {
  const save = button(page, 'Save as a file');
  await expect(save).toBeInViewport();
  const [download] = await Promise.all([page.waitForEvent('download'), save.click()]);
  return JSON.parse(readFileSync(await download.path(), 'utf8')) as never;
}

test('after the end, all parts open, and the copy is the same run', async ({ page, serve }) => {
  const served = await serve('--deployment', 'sentinel');
  const client = new Redis(served.ports[0] ?? 0);
  await watch(page, served.address);
  const sha = String(await client.script('LOAD', "return redis.call('incr', 'n')"));
  await client.evalsha(sha, 0);
  const other = new Redis(served.ports[0] ?? 0, { connectionName: 'mail', retryStrategy: () => null });
  await expect(page.locator('.programs li')).toHaveText([/^mail, ioredis 2 connections$/]);
  client.disconnect();
  await expect(page.locator('.programs li')).toHaveText(['mail 1 connection']);
  await served.end();
  other.disconnect();
  await expect(page.locator('.play')).toHaveAttribute('aria-label', 'Play'); // it has stopped at the end
  await expect(page.locator('.programs li')).toHaveText(['mail, ioredis disconnected']);
  const notice = page.locator('.notice', { hasText: 'The servers have ended.' });
  await expect(notice).toBeVisible();
  await openTool(page, 'Writes');
  await expect(page.locator('.writes-verdict')).toBeVisible();
  const said = await notice.boundingBox();
  const stage = await page.locator('.stage-frame').boundingBox();
  expect((said?.y ?? NaN) + (said?.height ?? NaN)).toBeLessThanOrEqual(stage?.y ?? NaN);

  const working = page.waitForEvent('worker');
  await button(page, 'Sequence').click();
  await working;
  await expect(page.locator('.stage-frame')).toContainText('The story has no steps yet');
  await button(page, 'Share').click();
  const dialog = page.getByRole('dialog');
  expect((await saved(page)).timeline.join()).toContain(`evalsha ${sha} 0`);
  await expect(dialog).not.toContainText(/the servers go on|names and addresses/);
  await dialog.getByText('Make a figure').click();
  await expect(dialog.locator('.figure-preview img')).toBeVisible();
  await page.keyboard.press('Escape');
  await button(page, 'Menu').click();
  await page.getByLabel('Language').selectOption('ko');
  await expect(button(page, '공유')).toBeVisible();
});

test('an ended run suggests no actions, and comes back after a lesson or a scenario', async ({
  page,
  serve,
}) => {
  const served = await serve('--deployment', 'standalone');
  const client = new Redis(served.ports[0] ?? 0);
  await watch(page, served.address);
  await client.call('INCR').catch(String);
  client.disconnect();
  await served.act({ type: 'kill', id: 'n1' });
  const suggestions = page.locator('.next-steps .primary');
  await expect(suggestions).toBeVisible();
  await page.locator('.chapter-time').first().click();
  await choose(page, 'n1', 'Kill n1');
  const lookingBack = page.getByText('Nothing was sent: you are looking back');
  await expect(lookingBack).toBeVisible();
  await served.end();
  await expect(lookingBack).toHaveCount(0);
  await mark(page).click();
  await expect(mark(page)).toHaveText('Ended');
  await expect(suggestions).toHaveCount(0);
  await choose(page, 'n1', 'Bring n1 back');
  const notSent = page.getByText('Nothing was sent');
  await expect(notSent).toBeVisible();
  async function isBack(): Promise<void> {
    await expect(mark(page)).toHaveText('Ended');
    await expect(page.getByText('The servers have ended. You can still')).toBeVisible();
    await expect(node(page, 'n1')).toHaveAttribute('data-process', 'dead');
    await expect(counter(page, 'errors')).toHaveText('1');
    await expect(page).toHaveURL(served.address);
    await expect(button(page, 'Back to your run')).toHaveCount(0);
  }

  await openCatalogue(page);
  await page.getByText('The course in order').click();
  await page.getByRole('link', { name: 'one lock, two holders' }).click();
  await expect(page).toHaveURL(/lesson=lock/);
  await expect(mark(page)).toHaveCount(0);
  await expect(notSent).toHaveCount(0);
  await page.goBack();
  await isBack();

  await openCatalogue(page);
  await button(page, 'What does Sentinel do?').click();
  await button(page, 'Back to your run').click();
  await isBack();
  await page.goBack();
  await expect(node(page, 's1')).toBeVisible();
});

test('a tab that is behind says so, and Share waits for the present', async ({ page, serve }) => {
  const served = await serve('--deployment', 'standalone');
  const client = new Redis(served.ports[0] ?? 0);
  // While `isSlow`, the engine gets on by a millisecond with each line of the stream.
  await page.addInitScript(() => {
    const Engine = Worker;
    const held: { until: number }[] = [];
    window.Worker = class extends Engine {
      override postMessage(message: { type: string; until: number }): void {
        if (message.type !== 'grow') return super.postMessage(message);
        if ('isSlow' in document.body.dataset) {
          const until = 1000 * held.push(message) + (held[0]?.until ?? 0);
          return super.postMessage({ ...message, actions: [], until });
        }
        for (const each of [...held.splice(0), message]) super.postMessage(each);
      }
    };
  });
  await watch(page, served.address);
  await page.evaluate(() => (document.body.dataset['isSlow'] = ''));
  await expect(mark(page)).toHaveText('Behind'); // the headline may still be that of the first catching up
  await expect(page.locator('.headline')).toHaveText('Catching up with the servers');
  await expect(page.locator('.sentence')).toContainText(/0:\d\d of 0:\d\d/);
  await choose(page, 'n1', 'Kill n1');
  await expect(page.getByText('Nothing was sent')).toBeVisible();
  await client.set('latest', 'write');
  client.disconnect();
  await button(page, 'Share').click();
  await expect(page.getByRole('dialog')).toContainText('The copy is made when this tab has caught up');
  await page.evaluate(() => delete document.body.dataset['isSlow']);
  const { at, timeline } = await saved(page);
  const written = timeline.find((line) => line.includes('set latest write')) ?? '';
  expect(at / 1000).toBeGreaterThan(Number.parseFloat(written) * (/^[\d.]+s /.test(written) ? 1000 : 1));
  await page.keyboard.press('Escape');
  await expect(mark(page)).toHaveText('Live');
  await expect(page.getByText('Nothing was sent')).toHaveCount(0);

  await page.setViewportSize({ width: 390, height: 720 });
  const live = await mark(page).boundingBox();
  const clock = await page.locator('.time-end').boundingBox();
  expect(live && live.x + live.width).toBeLessThan(clock?.x ?? 0);
});

test('the terminal types at the servers, and another world leaves them alone', async ({
  page,
  serve,
  complaints,
}) => {
  const served = await serve('--deployment', 'standalone');
  const client = new Redis(served.ports[0] ?? 0);
  await watch(page, served.address);
  await button(page, 'Sequence').click();
  await expect(page.locator('.stage-frame')).not.toContainText('frozen');
  for (const type of ['freeze', 'thaw']) await served.act({ type, id: 'n1' });
  await expect(page.locator('.stage-frame')).toContainText('frozen');
  await button(page, 'Flow').click();
  await openTool(page, 'Terminal');
  const line = page.locator('.panel').getByRole('textbox').first();
  await expect(page.locator('.panel')).toContainText(`${served.ports[0]}>`);
  await line.fill('SET name 한글');
  await line.press('Enter');
  await expect.poll(() => client.get('name')).toBe('한글');
  await button(page, 'Close').last().click();
  await page.getByRole('tab', { name: 'Details' }).click();
  await expect(page.locator('.programs:not([data-brief]) li')).toHaveText([/^ioredis/]);
  await expect(page.getByRole('table', { name: 'Clients' })).toHaveCount(0); // the terminal is no program
  client.disconnect();

  await openCatalogue(page);
  await button(page, 'What does Sentinel do?').click();
  await expect(mark(page)).toHaveCount(0);
  await choose(page, 'n1', 'Kill n1');
  await expect(node(page, 'n1')).toHaveAttribute('data-process', 'dead');
  expect(await served.first()).toBe('up');
  await page.goBack();
  await expect(mark(page)).toHaveText('Live');
  await expect(node(page, 's1')).toHaveCount(0);

  await page.goForward();
  await expect(mark(page)).toHaveCount(0);
  await served.end();
  await button(page, 'Back to your run').click();
  await expect(page.getByText('This run stops where you left it')).toBeVisible();
  await openTool(page, 'Terminal');
  await expect(page.locator('.panel')).toContainText('SET name');
  complaints.splice(0); // the request for the stream
});

test('the file that follows the servers may be missing: the next click loads it', async ({
  page,
  serve,
  complaints,
}) => {
  const served = await serve('--deployment', 'standalone');
  await page.route(/assets\/served-/, (route) => route.fulfill({ status: 404 }));
  await page.goto(served.address);
  await expect(page.getByText(/could not be loaded/).first()).toBeVisible();
  await page.unroute(/assets\/served-/);
  await page.locator('.logo').click();
  await expect(mark(page)).toHaveText('Live');
  complaints.splice(0);
});

test('a page of another origin can neither read, act nor frame', async ({
  page,
  serve,
  host,
  complaints,
}) => {
  const served = await serve('--deployment', 'standalone');
  await page.goto(`${host}nothing`);
  const read = await page.evaluate(async (address) => {
    const body = '{"type":"kill","id":"n1"}';
    const tries: [string, RequestInit][] = [
      ['live', {}],
      ['state', { mode: 'no-cors' }],
      ['act', { method: 'POST', body, mode: 'no-cors' }],
      ['act', { method: 'POST', body, headers: { 'content-type': 'application/json' } }],
    ];
    const frame = Object.assign(document.createElement('iframe'), { src: address });
    await new Promise((done) => document.body.appendChild(frame).addEventListener('load', done));
    const all = await Promise.allSettled(tries.map(([path, init]) => fetch(new URL(path, address), init)));
    return all.map(({ status }) => status);
  }, served.address);
  expect(read).toEqual(['rejected', 'rejected', 'rejected', 'rejected']);
  expect(page.frames()[1]?.url()).not.toBe(served.address);
  expect(await served.first()).toBe('up');
  complaints.splice(0);

  await page.evaluate((address) => location.assign(new URL('/', address)), served.address); // as a link does
  await firstFrame(page);
  await expect(mark(page)).toHaveText('Live');
});

test('a click on a busy arrow opens the link, and the page stays live', async ({ page, serve }) => {
  const served = await serve('--deployment', 'replication');
  const client = new Redis(served.ports[0] ?? 0);
  const writing = setInterval(() => void client.incr('n').catch(String), 20).unref();
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await watch(page, served.address);
  await expect(page.locator('.hs-client')).toContainText('incr');
  // The pointer tells when a message passes the middle of the arrow.
  await page.waitForFunction(() => {
    const way = document.querySelector<SVGPathElement>('.hs-link .hs-near');
    if (!way) return false;
    const middle = DOMPoint.fromPoint(way.getPointAtLength(way.getTotalLength() / 2));
    const { x: clientX, y: clientY } = middle.matrixTransform(way.getScreenCTM() ?? {});
    const send = (type: string) =>
      way.dispatchEvent(new PointerEvent(type, { clientX, clientY, bubbles: true }));
    send('pointermove');
    return way.ownerSVGElement?.style.cursor === 'pointer' && send('click');
  });
  await expect(page.locator('.hs-link').first()).toHaveAttribute('aria-pressed', 'true');
  await expect(mark(page)).toHaveText('Live');
  clearInterval(writing);
  client.disconnect();
});

test('the box of the clients offers to cut the program off', async ({ page, serve }) => {
  const served = await serve('--deployment', 'replication');
  const client = new Redis(served.ports[0] ?? 0);
  await client.set('user:7', 'Ada');
  await watch(page, served.address);
  await page.locator('.hs-client-button').first().click();
  await menuItem(page, 'Cut off from all servers').click();
  await expect(page.locator('[data-chapter="cut"]')).toBeVisible();
  client.disconnect();
});
