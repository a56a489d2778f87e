// Each press counts once: on a phone, in the tour, in the field, and through a figure's methods and links.
import type { Page } from '@playwright/test';
import { expect, mainButton, node, openPage, test, typeInKeyField } from '../fixtures.ts';
import { holdScripts } from '../holdScripts.ts';
import { doublePress } from './doublePress.ts';
import { observeRun, timelineOf } from './observedRun.ts';
import { unreliableParts } from './unreliableParts.ts';

type Player = HTMLElementTagNameMap['hashslot-player'];

test.use({ isImpatient: true });

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('a double tap on Kill misses the button that takes its place, but a later tap hits it', async ({
    page,
  }) => {
    const kill = page.getByRole('button', { name: 'Kill n1' });
    const successor = page.getByRole('button', { name: 'Bring n1 back' });
    await observeRun(page);
    await openPage(page, '?speed=10');
    await doublePress(kill, { isTouch: true, successor });
    await typeInKeyField(page, 'PING');
    await expect.poll(() => timelineOf(page)).toEqual(['kill n1', 'PING']);
    await openPage(page, '?speed=10&seed=8');
    await doublePress(kill, { isTouch: true, successor, gapMs: 700 });
    await expect.poll(() => timelineOf(page)).toEqual(['kill n1', 'restart n1']);
  });

  test("a double tap on the tour's Next goes one step, and a later tap goes on", async ({ page }) => {
    await openPage(page, '?tour&step=gone');
    await expect(mainButton(page)).toHaveText(/^Next/);
    await doublePress(mainButton(page), { isTouch: true, gapMs: 350 });
    await expect(mainButton(page)).toHaveText('Store another key');
    await expect(page).toHaveURL(/step=4$/);
    await openPage(page, '?tour&step=gone');
    await expect(mainButton(page)).toHaveText(/^Next/);
    await doublePress(mainButton(page), { isTouch: true, gapMs: 700 });
    await expect(mainButton(page)).toHaveText('Kill the master');
  });
});

test('the buttons for stepping repeat', async ({ page }) => {
  await observeRun(page);
  await openPage(page, '?autoplay=no&t=5s');
  await page.locator('.time-end > button').click();
  await page.locator('.time-menu fieldset select').first().selectOption('cron');
  const next = page.getByRole('button', { name: 'Next tenth of a second' });
  await next.evaluate((button) => button.addEventListener('click', () => (document.title += '+')));
  await doublePress(next);
  await expect(page).toHaveTitle(/\+\+$/);
});

test('a line that is typed before the engine has arrived leaves the field, shows, and runs once', async ({
  page,
}) => {
  const arrive = await holdScripts(page, /assets\/engine-core-/);
  await observeRun(page);
  await page.goto('', { waitUntil: 'commit' });
  await typeInKeyField(page, 'INCR visits');
  await page.keyboard.press('Enter');
  await expect(page.locator('.trouble code')).toHaveText(['INCR visits']);
  arrive();
  await expect(page.locator('.field-answer')).toContainText('(integer) 1');
  expect(await timelineOf(page)).toEqual(['INCR visits']);
});

test('a Kill on the first screen comes before the lines that are typed while the engine loads', async ({
  page,
}) => {
  const arrive = await holdScripts(page, /assets\/engine-core-/);
  await observeRun(page);
  await page.goto('', { waitUntil: 'commit' });
  await page.getByRole('button', { name: 'Kill n1' }).click();
  await typeInKeyField(page, 'SET b 10');
  await typeInKeyField(page, 'INCR b');
  arrive();
  await expect.poll(() => timelineOf(page)).toEqual(['kill n1', 'SET b 10', 'INCR b']);
});

test('a Kill on the first screen can be undone while the engine loads', async ({ page }) => {
  const arrive = await holdScripts(page, /assets\/engine-core-/);
  await observeRun(page);
  await page.goto('', { waitUntil: 'commit' });
  await page.getByRole('button', { name: 'Kill n1' }).click();
  await expect(page.locator('.download-notice code')).toHaveText(['kill n1']);
  await page.keyboard.press('Control+z');
  arrive();
  await expect(page.locator('.first-stage')).toHaveCount(0);
  await expect(node(page, 'n1')).toHaveAttribute('data-process', 'up');
  expect(await timelineOf(page)).toEqual([]);
});

test('a terminal that opens late does not take the keys from the field', async ({ page }) => {
  const arrive = await holdScripts(page, /assets\/TerminalTool-/);
  await observeRun(page);
  await openPage(page);
  const field = page.locator('.key-field input');
  await field.fill('SUBSCRIBE news');
  await field.press('Enter');
  await page.getByRole('button', { name: 'Open terminal' }).click();
  await field.pressSequentially('SET a');
  arrive();
  await expect(page.locator('.terminal-entry input')).toBeVisible();
  await page.keyboard.type(' 1\n');
  await expect.poll(() => timelineOf(page)).toEqual(['redis-cli', 'SUBSCRIBE news', 'SET a 1']);
});

test('a terminal that opens late does not take the keys from the timeline', async ({ page }) => {
  const arrive = await holdScripts(page, /assets\/TerminalTool-/);
  await openPage(page, '?lesson=case-outage&step=task');
  await page.getByLabel('Send to').selectOption('n2');
  await page.getByLabel('Line for Terminal').fill('PING');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('log')).toContainText('PONG');
  await page.getByRole('button', { name: 'Playground' }).click();
  const timeline = page.getByRole('slider', { name: 'Timeline' });
  await timeline.focus();
  arrive();
  await expect(page.getByRole('button', { name: 'New window' })).toBeVisible();
  await expect(page.locator('.terminal-entry input')).toBeVisible();
  await page.keyboard.press('Home');
  await expect(timeline).toHaveAttribute('aria-valuenow', '0');
});

test.describe('a figure', () => {
  // The page is made by the test, so the browser does not know that it comes from this machine, like the site.
  test.use({ permissions: ['local-network-access'] });

  async function showArticle(page: Page, site: string, host: string, content: string): Promise<void> {
    const body = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><script src="${site}hashslot.js"></script>${content}`;
    await page.route(`${host}article/`, (route) => route.fulfill({ body, contentType: 'text/html' }));
    await page.goto(`${host}article/`);
  }

  /** Calls a method of the figure, and returns `ok` or the reason why its promise was rejected. */
  const call = (page: Page, method: 'act' | 'command', line: string): Promise<string> =>
    page.locator('hashslot-player').evaluate(
      (figure: Player, given) =>
        figure[given.method](given.line).then(
          () => 'ok',
          ({ message }: Error) => message,
        ),
      { method, line },
    );

  const figureTimeline = (page: Page) => timelineOf(page.frames()[1] ?? page);
  const MISSING = 'a part of the simulation could not be loaded';

  test('resolves for what has run, and rejects for what never will', async ({
    page,
    site,
    host,
    complaints,
  }) => {
    const parts = await unreliableParts(page);
    await observeRun(page);
    await parts.become('reset');
    await showArticle(page, site, host, '<hashslot-player></hashslot-player>');
    expect(await call(page, 'act', 'client c1 HSET h a 1')).toBe(MISSING);
    expect(await call(page, 'act', 'operator scale-in n3')).toBe(MISSING);
    expect(await call(page, 'act', 'kill n4')).toBe('ok');
    expect(await call(page, 'act', 'kill n4')).toBe('n4 is dead');
    expect(await call(page, 'command', 'SET a 1')).toBe('ok');
    await parts.become('good');
    expect(await call(page, 'command', 'HSET h b 2')).toBe('ok');
    expect(await figureTimeline(page)).toEqual(['kill n4', 'SET a 1', 'HSET h b 2']);
    complaints.splice(0);
  });

  test('that cannot open rejects a request, and does not run it after a retry', async ({
    page,
    site,
    host,
    complaints,
  }) => {
    const parts = await unreliableParts(page);
    await observeRun(page);
    await parts.become('reset');
    await showArticle(page, site, host, '<hashslot-player scenario="sentinel"></hashslot-player>');
    expect(await call(page, 'act', 'kill n2')).toBe('the engine could not be loaded');
    await parts.become('good');
    const scene = page.frameLocator('hashslot-player iframe');
    await scene.getByRole('button', { name: 'Try again' }).click();
    await expect(node(scene, 's1')).toBeVisible();
    expect(await call(page, 'act', 'kill n3')).toBe('ok');
    await expect.poll(() => figureTimeline(page)).toEqual(['kill n3']);
    complaints.splice(0);
  });

  test("runs a link's lines once for a double click, and none of them if one cannot run", async ({
    page,
    site,
    host,
    complaints,
  }) => {
    const parts = await unreliableParts(page);
    await observeRun(page);
    const link = (lines: string, text: string) =>
      `<p><hashslot-link figure="f" act="${lines}">${text}</hashslot-link>`;
    const links = [
      link('client c1 SET a 1; client c1 HSET h a 1', 'missing'),
      link('kill n5; thaw n1', 'refused'),
      link('client c1 SET b 1; kill n6', 'fine'),
    ];
    await parts.become('reset');
    await showArticle(page, site, host, `${links.join('')}<hashslot-player id="f"></hashslot-player>`);
    for (const name of ['missing', 'refused', 'fine']) await doublePress(page.getByRole('button', { name }));
    await expect(node(page.frameLocator('hashslot-player iframe'), 'n6')).toHaveAttribute(
      'data-process',
      'dead',
    );
    expect(await call(page, 'command', 'PING')).toBe('ok');
    expect(await figureTimeline(page)).toEqual(['SET b 1', 'kill n6', 'PING']);
    complaints.splice(0);
  });
});
