// What every journey starts from: the built site under a sub-path, a second origin that embeds it, and a page
// that fails its test when it throws, breaks its own policy or asks another origin for anything.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { AxeBuilder } from '@axe-core/playwright';
import { test as base, expect } from '@playwright/test';
import type { Page } from '@playwright/test';
import { root } from '../../scripts/install.mjs';
import { catalogue as en } from '../../src/i18n/en/index.ts';
import { serveFiles } from '../../src/node/cli/fileServer.ts';
import { spaceOutClicks } from './patientClicks.ts';

interface Origins {
  /** Address of the built site, under a sub-path as on a project page: ends with a slash. */
  site: string;
  /** Another origin, with the pages of e2e/host that put the site into an iframe: ends with a slash. */
  host: string;
}

interface Watch {
  /**
   * What the page threw, logged as an error or asked other origins for. Every test ends by expecting none; one that
   * provokes some takes them out: `complaints.splice(0)`.
   */
  complaints: string[];
  /** Off by default: a service worker downloads the whole site, and answers requests that a test wants to count or refuse. */
  hasServiceWorkers: boolean;
  /** How many times as fast as real time the page's clock runs, and with it the director. */
  clockRate: number;
  /** Whether clicks keep their real times, so that two quick ones are a double tap. */
  isImpatient: boolean;
}

/** Runs in the page. Timers keep real time. */
function speedUpClock(rate: number): void {
  const now = performance.now.bind(performance);
  const requestFrame = requestAnimationFrame.bind(window);
  const start = now();
  const spedUp = (time: number): number => start + (time - start) * rate;
  performance.now = () => spedUp(now());
  window.requestAnimationFrame = (callback) => requestFrame((time) => callback(spedUp(time)));
}

export const test = base.extend<Watch, Origins>({
  site: [
    async ({}, use) => {
      const folder = join(root, 'dist');
      if (!existsSync(join(folder, 'index.html'))) throw new Error('nothing is built yet: npm run build');
      const server = await serveFiles({ folder, base: '/docs/hashslot/' });
      await use(server.url);
      server.close();
    },
    { scope: 'worker' },
  ],
  host: [
    async ({}, use) => {
      const server = await serveFiles({ folder: join(root, 'e2e/host') });
      await use(server.url);
      server.close();
    },
    { scope: 'worker' },
  ],
  hasServiceWorkers: [false, { option: true }],
  clockRate: [1, { option: true }],
  isImpatient: [false, { option: true }],
  context: async ({ context, hasServiceWorkers, clockRate, isImpatient }, use) => {
    if (!isImpatient) await context.addInitScript(spaceOutClicks);
    if (clockRate !== 1) await context.addInitScript(speedUpClock, clockRate);
    // With Playwright's `serviceWorkers: 'block'`, the page would still ask its host for the script.
    if (!hasServiceWorkers) await context.addInitScript('delete Navigator.prototype.serviceWorker');
    await use(context);
  },
  baseURL: async ({ site }, use) => use(site),
  complaints: [
    async ({ page, site, host }, use) => {
      const complaints: string[] = [];
      page.on('pageerror', (error) => complaints.push(`threw ${error.message}`));
      page.on('console', (message) => {
        if (message.type() === 'error') complaints.push(`logged ${message.text()}`);
      });
      page.on('request', (request) => {
        const { protocol, origin } = new URL(request.url());
        const own = [new URL(site).origin, new URL(host).origin].includes(origin);
        if (protocol.startsWith('http') && !own) complaints.push(`asked for ${request.url()}`);
      });
      await use(complaints);
      expect(complaints, 'what the page complained of').toEqual([]);
    },
    { auto: true },
  ],
});

export { expect };

/** For journeys that people see in motion. */
export const moving = { contextOptions: { reducedMotion: 'no-preference' } } as const;

/** For journeys that wait for outcomes. A state that passes by itself may be over before they look. */
export const fastClock = { clockRate: 6 } as const;

/** Switches to the fast clock until the page is loaded again. Call it once, after the last state that passes by itself. */
export const switchToFastClock = (page: Page): Promise<void> =>
  page.evaluate(speedUpClock, fastClock.clockRate);

/** The end of a title in a loop over sizes or languages. The first runs before a merge, and its repeats at night. */
export const nightlyUnless = (isFirst: boolean): string => (isFirst ? '' : ' @nightly');

/** Opens a page of the site, such as `openPage(page, '?lang=ko')`, and waits until it shows a running cluster. */
export async function openPage(page: Page, address = ''): Promise<void> {
  await page.goto(address);
  await firstFrame(page);
  await waitForStartTime(page, address);
}

/** Waits until a paused page has reached the `t` of its address. Its first frame may show an earlier time. */
async function waitForStartTime(page: Page, address: string): Promise<void> {
  const seconds = /[?&]t=([\d.]+)s/.exec(address)?.[1];
  const track = page.locator('.strip');
  if (!seconds || !address.includes('autoplay=no') || (await track.count()) === 0) return;
  await expect(track).toHaveAttribute('aria-valuenow', String(Math.round(Number(seconds) * 1000)));
}

/** What a page of this world opens from now on is larger than it asks for. */
export async function enlarge(page: Page, world: object): Promise<void> {
  await page.addInitScript((larger) => {
    const Engine = Worker;
    window.Worker = class extends Engine {
      override postMessage(message: { type: string; config?: object }): void {
        super.postMessage(
          message.type === 'open' ? { ...message, config: { ...message.config, ...larger } } : message,
        );
      }
    };
  }, world);
}

/** The first frame has arrived when a node on the stage knows its role. */
export async function firstFrame(page: Pick<Page, 'locator'>): Promise<void> {
  await expect(page.locator('[data-node][data-role]').first()).toBeVisible();
}

/** One node on the stage. */
export function node(page: Pick<Page, 'locator'>, id: string) {
  return page.locator(`[data-node="${id}"]`).first();
}

/** Stops time and jumps from event to event until the time track names this one. */
export async function jumpTo(page: Page, event: string): Promise<void> {
  const track = page.locator('.strip');
  const play = page.locator('.play');
  if ((await play.getAttribute('aria-label')) === 'Pause') await play.click();
  for (;;) {
    await expect(play).toHaveAttribute('aria-label', 'Play'); // "Pause" while it is on its way
    const named = (await track.getAttribute('aria-valuetext')) ?? '';
    if (named.includes(event)) return;
    await page.keyboard.press(']');
    await expect(track).not.toHaveAttribute('aria-valuetext', named);
  }
}

/** What axe finds that keeps people out, one line a rule. Its usual mode opens a second page for each look. */
export async function seriousViolations(page: Page): Promise<string[]> {
  const { violations } = await new AxeBuilder({ page })
    .setLegacyMode()
    .options({ resultTypes: ['violations'] })
    .analyze();
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(' ')).join(', ')}`);
}

/** The button that opens the catalogue, in the header or in Present. */
export const catalogueButton = (page: Page) => page.getByRole('button', { name: /^(Topics|주제): / });

export const openCatalogue = (page: Page): Promise<void> => catalogueButton(page).click();

/** Chooses a scenario by the beginning of its name, from the whole list. */
export async function chooseScenario(page: Page, name: string): Promise<void> {
  await openCatalogue(page);
  const [id] = Object.entries(en.scenarios).find(([, { title }]) => new RegExp(`^${name}`).test(title)) ?? [];
  const button = page.locator(`[data-scenario="${id}"]`);
  const card = page.locator('.topic', { has: button });
  await card.locator('summary').click();
  await card.locator(button).click();
}

/** An entry of the open menu. */
export const menuItem = (page: Page, name: string | RegExp) =>
  page.getByRole('menuitem', { name, exact: true });

const openMenuOf = (page: Page, id: string | null): Promise<void> =>
  id === null ? page.locator('[data-target="world"]').press('Enter') : node(page, id).first().click();

/** Opens a node's menu, or the world's if `id` is null, and goes on to the list behind "More". */
export async function openMore(page: Page, id: string | null): Promise<void> {
  await openMenuOf(page, id);
  await menuItem(page, 'More').click();
  await expect(menuItem(page, 'Back')).toBeVisible();
}

/** Chooses any action on a node, or on the world if `id` is null, in its menu or behind "More". */
export async function chooseAction(page: Page, id: string | null, name: string): Promise<void> {
  await openMenuOf(page, id);
  await expect(menuItem(page, 'More')).toBeVisible();
  if ((await menuItem(page, name).count()) === 0) await menuItem(page, 'More').click();
  await menuItem(page, name).click();
}

/** Opens a node's Details by its menu. */
export async function openDetailsOf(page: Page, id: string): Promise<void> {
  await openMore(page, id);
  await menuItem(page, 'Details').click();
}

/** Chooses an entry of the ••• menu. */
export async function chooseInMenu(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await menuItem(page, name).click();
}

/** The main button of a lesson's step. */
export const mainButton = (page: Page) => page.locator('[data-press]');

/** Opens a tool in the place of the story. On a phone, the tools are in the menu. */
export async function openTool(page: Page, name: string): Promise<void> {
  const isPhone = (page.viewportSize()?.width ?? 0) <= 560;
  await page.getByRole('button', { name: isPhone ? /^(Menu|메뉴)$/ : /^(Tools|도구)$/ }).click();
  await page.getByRole('menuitem', { name: new RegExp(`^${name}`) }).click();
  await expect(page.getByRole('heading', { level: 2, name, exact: true })).toBeVisible();
}

/** Opens the form in which the output of real servers is pasted. */
export async function openPasteForm(page: Page, tool = 'What if'): Promise<void> {
  await openTool(page, tool);
  await page.getByRole('button', { name: /^(Paste your own|내 클러스터나 로그)/ }).click();
}

/** Opens a phone's drawer, if it is closed. A larger window always shows its panel. */
export async function openDrawer(page: Page): Promise<void> {
  await expect(page.locator('.page:not(.first)')).toBeVisible();
  const opener = page.locator('.drawer-opener');
  if (await opener.isVisible()) await opener.press('Enter');
}

/** Shows a tab of the side panel, at any size. */
export async function openTab(page: Page, name: string): Promise<void> {
  await openDrawer(page);
  await page.getByRole('tab', { name }).click();
}

/** Sends a line from the key field. A phone shows that field between a press of Type and one of Done. */
export async function typeInKeyField(page: Page, line: string): Promise<void> {
  const toggle = page.locator('.type-button');
  const isPhone = await toggle.isVisible();
  if (isPhone) await toggle.click();
  const field = page.locator('.key-field input');
  await field.fill(line);
  await field.press('Enter');
  await expect(field).toHaveValue('');
  if (isPhone) await toggle.click();
}

/** Unfolds one of the rare forms in the Details of the whole world. */
export async function openForm(page: Page, name: string): Promise<void> {
  await page.getByRole('tab', { name: 'Details' }).click();
  await page.locator('.fold').getByRole('button', { name, exact: true }).click();
}

/** By the menu of the "+". */
export async function addEmptyServer(page: Page, by: 'click' | 'tap' | 'Enter' = 'click'): Promise<void> {
  const add = page.getByRole('button', { name: 'Add a server' });
  for (const control of [add, menuItem(page, /^Start an empty server/)])
    await (by === 'Enter' ? control.press(by) : control[by]());
}

/** The menu of the time bar offers to compare the run with each of its other branches. */
export async function expectBranches(page: Page, count: number): Promise<void> {
  await page.locator('.time-end > button').click();
  await expect(page.locator('.time-menu').getByRole('button', { name: /^Compare with/ })).toHaveCount(
    count - 1,
  );
  await page.keyboard.press('Escape');
}

/** Chooses a value in the Settings tab, whether its row has room for a switch or shows a list. */
export async function chooseSetting(page: Page, setting: string, value: string): Promise<void> {
  const control = page.getByLabel(setting, { exact: true });
  if (await control.evaluate(({ tagName }) => tagName === 'SELECT')) await control.selectOption(value);
  else await control.getByRole('radio', { name: value, exact: true }).click();
}
