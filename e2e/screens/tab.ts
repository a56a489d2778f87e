// A browser tab under virtual time: what page.ts and the walks can do with it. Between two calls, the page stands still.
// Boundary: selectors are plain CSS, and match only what is rendered. Playwright's own actions would race with the clock.
import type { Browser, Page } from '@playwright/test';
import type { Language } from '../../src/runs/languages.ts';
import { spaceOutClicks } from '../browser/patientClicks.ts';
import type { Device } from './devices.ts';
import type { Geometry } from './geometry.ts';
import type { Condition } from './inPage/main.ts';
import type { Site } from './site.ts';

/** Virtual time after which a page has drawn its run. */
const START_MS = 1000;

export async function newPage(browser: Browser, site: Site, device: Device, isDark: boolean): Promise<Page> {
  const page = await browser.newPage({
    baseURL: site.url,
    viewport: { width: device.width, height: device.height },
    hasTouch: device.name === 'phone',
    locale: 'en-US',
    colorScheme: isDark ? 'dark' : 'light',
    reducedMotion: 'reduce', // labels that pass each other on their way are no finding
  });
  page.setDefaultTimeout(0); // run.ts limits a whole walk
  await page.addInitScript(site.script);
  await page.addInitScript(spaceOutClicks);
  return page;
}

export const tabOf = (page: Page, device: Device, language: Language) => ({
  device,
  language,
  async open(address: string): Promise<void> {
    await page.goto(address);
    await page.evaluate((ms) => window.screens.settle().then(() => window.screens.pass(ms)), START_MS);
  },
  /** Opens a page that is not part of the site. */
  async show(html: string): Promise<void> {
    await page.route('**/shown', (route) => route.fulfill({ contentType: 'text/html', body: html }), {
      times: 1,
    });
    await page.goto('shown');
  },
  /** Lets virtual time pass, but only until the condition holds. Returns whether it does. */
  pass: (ms: number, until?: Condition) =>
    page.evaluate((args) => window.screens.pass(...args), [ms, until] as const),
  /** Scrolls to the match with this index, and clicks on it. Throws if there is none. */
  press: (selector: string, index = 0) =>
    page.evaluate((args) => window.screens.press(...args), [selector, index] as const),
  /** Moves a range input to its highest value. Throws if there is none. */
  slideToEnd: (selector: string) => page.evaluate((range) => window.screens.slideToEnd(range), selector),
  /** For the page's own shortcuts, such as PageDown. */
  key: (key: string) => page.evaluate((name) => window.screens.key(name), key),
  has: (selector: string) => page.evaluate((has) => window.screens.holds({ has }), selector),
  query: async () => new URLSearchParams(await page.evaluate(() => location.search)),
  /** The boxes that the picture has had since the last call. */
  takeTrail: () => page.evaluate(() => window.screens.takeTrail()),
  measure: async () => JSON.parse(await page.evaluate(() => window.screens.measure())) as Geometry,
});

export type Tab = ReturnType<typeof tabOf>;
