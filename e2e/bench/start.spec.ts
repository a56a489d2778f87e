// A first visit with an empty cache: its bytes, and the time from the address until the cluster is drawn. Medians of nine visits.
import type { Browser } from '@playwright/test';
import { openPage, test } from '../browser/fixtures';
import { slowLink } from '../browser/slowLink';
import { quantile, report } from './measuring';

const VISITS = 9;

/** Runs on the page. */
function markStart(): void {
  const observer = new MutationObserver(() => {
    if (document.querySelectorAll('[data-node][data-role]').length < 6) return;
    observer.disconnect();
    performance.mark('running');
  });
  observer.observe(document, { subtree: true, childList: true, attributeFilter: ['data-role'] });
}

/** Runs on the page. When the cluster was drawn, and how long that was after the page's own scripts had arrived. */
function startTimes() {
  const arrivals = performance
    .getEntriesByType('resource')
    .filter(({ name }) => /\/(?:index|embed|shared)-[^/]*js$/.test(name))
    .map((entry) => (entry as PerformanceResourceTiming).responseEnd);
  const running = performance.getEntriesByName('running')[0]?.startTime ?? NaN;
  return { running, afterScripts: running - Math.max(...arrivals) };
}

async function visit(browser: Browser, url: string) {
  const visits: ReturnType<typeof startTimes>[] = [];
  while (visits.length < VISITS) {
    const page = await browser.newPage();
    await page.addInitScript(markStart);
    await openPage(page, url);
    visits.push(await page.evaluate(startTimes));
    await page.close();
  }
  return (time: keyof (typeof visits)[number]) =>
    quantile(
      visits.map((times) => times[time]),
      0.5,
    );
}

test('the start on loopback', async ({ browser, site }) => {
  const medianOf = await visit(browser, site);
  report('page-running-after-load', medianOf('running'), 'ms');
  report('page-running-after-scripts', medianOf('afterScripts'), 'ms');
});

for (const [name, file] of Object.entries({ page: 'index.html', figure: 'embed.html' }))
  test(`the start of a ${name} at 10 Mbit/s`, async ({ browser, site }) => {
    const link = await slowLink(site, 10_000_000);
    const medianOf = await visit(browser, link.url + file);
    link.close();
    report(`${name}-running-at-10-mbit`, medianOf('running'), 'ms');
    report(`${name}-download`, link.sent.reduce((sum, { bytes }) => sum + bytes, 0) / VISITS / 1000, 'kB');
  });

/** Runs on the page. Presses Kill as soon as it is there, and marks the first picture and the kill. */
function pressKill(): void {
  const once = (name: string, selector: string): HTMLElement | null => {
    const found =
      performance.getEntriesByName(name).length === 0 ? document.querySelector<HTMLElement>(selector) : null;
    if (found) performance.mark(name);
    return found;
  };
  (function look() {
    once('picture', '.hs-node');
    once('pressed', '.prompt button')?.click();
    if (!once('obeyed', '[data-node="n1"][data-process="dead"]')) requestAnimationFrame(look);
  })();
}

// The browser slows down only the page's own thread, and not its worker.
test('a slow phone: 1.6 Mbit/s, a round trip of 150 ms, a quarter of the processor', async ({
  browser,
  site,
}) => {
  const link = await slowLink(site, 1_600_000, 150);
  const visits: (readonly number[])[] = [];
  while (visits.length < VISITS) {
    const page = await browser.newPage({ viewport: { width: 390, height: 720 } });
    await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: 4 });
    await page.addInitScript('delete Navigator.prototype.serviceWorker');
    await page.addInitScript(pressKill);
    await page.goto(link.url, { waitUntil: 'commit' });
    await page.waitForFunction(() => performance.getEntriesByName('obeyed').length > 0);
    visits.push(
      await page.evaluate(() =>
        ['picture', 'obeyed'].map((name) => performance.getEntriesByName(name)[0]?.startTime ?? NaN),
      ),
    );
    await page.close();
  }
  link.close();
  for (const [index, name] of ['phone-first-picture', 'phone-kill-obeyed'].entries())
    report(
      name,
      quantile(
        visits.map((times) => times[index] ?? NaN),
        0.5,
      ),
      'ms',
    );
  report('phone-download', link.sent.reduce((sum, { bytes }) => sum + bytes, 0) / VISITS / 1000, 'kB');
});
