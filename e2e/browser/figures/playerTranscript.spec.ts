// <hashslot-player> with a transcript, in a page without styles: its size, its keys, and several of them.
import type { Page } from '@playwright/test';
import { expect, test as base } from '../fixtures.ts';

type Player = HTMLElementTagNameMap['hashslot-player'];

const LOST = `cluster masters=3 replicas=1 rate=100 reads=50% cluster-node-timeout=2000 seed=7
run until=2s
cut n1 -> n4
run until=3s
kill n1
run until=10s`;
const RESULT = /\d+ acknowledged writes were lost/;

const test = base.extend<{ show: (body: string, files?: Record<string, string>) => Promise<void> }>({
  show: async ({ page, site, host }, use) =>
    use(async (body, files = {}) => {
      const html = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><script src="${site}hashslot.js"></script>${body}`;
      await page.route(`${host}docs/**`, (route) => {
        const name = route.request().url().split('/').at(-1) ?? '';
        const file = name === '' ? html : files[name];
        const contentType =
          name === '' ? 'text/html' : name.endsWith('.svg') ? 'image/svg+xml' : 'text/plain';
        return route.fulfill(file === undefined ? { status: 404 } : { body: file, contentType });
      });
      await page.goto(`${host}docs/`);
    }),
});

// The page is made by the test, so the browser does not know that it comes from this machine, like the site.
test.use({ permissions: ['local-network-access'], viewport: { width: 358, height: 700 } });

const player = (page: Page) => page.locator('hashslot-player');
const scene = (page: Page) => page.frameLocator('hashslot-player iframe');
const button = (page: Page, name: string) => scene(page).getByRole('button', { name, exact: true });
const timeOf = (page: Page) => player(page).evaluate((element: Player) => element.currentTime);
const set = (page: Page, values: Record<string, string>) =>
  player(page).evaluate((element, all) => {
    for (const [name, value] of Object.entries(all)) element.setAttribute(name, value);
  }, values);
/** Waits for the player's next event of a type. `cause` runs only once the listener is there. */
async function next(page: Page, type: string, cause?: () => Promise<unknown>) {
  const listener = await player(page).evaluateHandle(
    (element, name) => ({
      heard: new Promise<void>((resolve) => element.addEventListener(name, () => resolve())),
    }),
    type,
  );
  await cause?.();
  await listener.evaluate(({ heard }) => heard);
}

test.describe('on a wide page', () => {
  test.use({ viewport: { width: 1100, height: 700 } });
  const TWO =
    'cluster masters=3 replicas=0\nclient c1 SET a 1\nmark set\nrun for=1s\nclient c1 GET b\nmark end';

  test('a figure follows two keys, keeps to its width, and begins its sequence at a mark', async ({
    page,
    show,
  }) => {
    await show(
      `<hashslot-player follow="a b" width="480" t="end" autoplay="no" transcript="${TWO}"></hashslot-player>`,
    );
    const frame = player(page).locator('iframe');
    await expect(scene(page).locator('.hs-pin > path')).toHaveCount(2);
    expect(await frame.boundingBox()).toMatchObject({ x: 310, width: 480 });
    await set(page, { view: 'sequence', from: 'set', width: '100%' });
    await expect(scene(page).locator('.sequence')).toContainText('GET b');
    await expect(scene(page).locator('.sequence')).not.toContainText('SET a');
    await expect(scene(page).locator('.notice')).toHaveCount(0);
    expect((await frame.boundingBox())?.width).toBe(1084);
  });

  // The classes and variables are those of the themes.
  for (const [name, header, content, top] of [
    ['Docusaurus', '<nav class="navbar--fixed-top"></nav>', 'style="--ifm-navbar-height: 3.75rem"', 60],
    [
      'VitePress',
      '<header class="VPNav"></header><div class="VPLocalNav"></div>',
      'class="VPContent" style="--vp-nav-height: 64px"',
      112,
    ],
    [
      'a site that names its height',
      '<nav class="navbar--fixed-top"></nav>',
      'style="--ifm-navbar-height: 60px; --hashslot-top: 7px"',
      7,
    ],
  ] as const)
    test(`a figure with steps stays below the header of ${name}`, async ({ page, show }) => {
      const figure = '<hashslot-player bare loading="click"></hashslot-player>';
      await show(
        `${header}<div ${content}><div class="hashslot-steps">${figure}<p style="height: 3000px"></p></div></div>`,
      );
      await page.evaluate(() => scrollTo(0, 900));
      expect((await player(page).boundingBox())?.y).toBe(top);
    });
});

test('a transcript waits to be seen, and ends with its result in sight on a phone', async ({
  page,
  show,
}) => {
  const picture = '<svg xmlns="http://www.w3.org/2000/svg" width="1059" height="670"/>';
  await show(
    `<div style="height: 650px"></div><hashslot-player speed="10" controls="play">
      <script type="text/plain">\n${LOST.replaceAll(/^/gm, '        ')}\n      </script>
      <p><img src="still.svg" alt=""></p>
    </hashslot-player>`,
    { 'still.svg': picture },
  );
  await expect.poll(() => timeOf(page)).toBe(1);
  expect(await player(page).evaluate((element: Player) => element.paused)).toBe(true);
  expect(await page.locator('img').boundingBox()).toEqual(await player(page).boundingBox());
  await player(page).evaluate((element) => element.scrollIntoView());
  await expect(button(page, 'Replay')).toBeVisible();
  await expect(scene(page).locator('.sentence').getByText(RESULT)).toBeVisible();
});

test('after a click, a deck of slides gets its keys, and the link has what the reader did', async ({
  page,
  show,
}) => {
  await show('<hashslot-player seed="7" speed="20" until="outcome" actions="kill n1"></hashslot-player>');
  await button(page, 'Kill n1').click();
  await expect(button(page, 'Replay')).toBeVisible();
  await expect(
    scene(page)
      .getByText(/without service/)
      .first(),
  ).toBeVisible();
  await expect(scene(page).getByRole('link')).toHaveAttribute('href', /#d1:/);
  await page.evaluate(() => {
    const deck = (event: KeyboardEvent) => {
      event.preventDefault();
      document.title += `[${event.key}]`;
      if (event.key === ' ') document.removeEventListener('keydown', deck);
    };
    document.addEventListener('keydown', deck);
  });
  for (const key of ['ArrowRight', 'Space']) await page.keyboard.press(key);
  await expect(page).toHaveTitle('[ArrowRight][ ]');
  await expect(button(page, 'Replay')).toBeVisible();
  await expect(player(page)).toHaveJSProperty('paused', true); // the element hears of a pause up to 200 ms late
  await next(page, 'play', () => page.keyboard.press('Space')); // the page has no more use for it
});

test('in a list of posts that repeat an id, a link directs the nearest figure', async ({ page, show }) => {
  const figure =
    '<hashslot-player id="a" loading="eager" autoplay="no" transcript="standalone\nrun for=1s\nmark later"></hashslot-player>';
  const link = (text: string) => `<p><hashslot-link figure="a" go="later">${text}</hashslot-link></p>`;
  await show(`${figure}${figure}${link('after')}<article>${link('before')}${figure}</article>`);
  const times = () => player(page).evaluateAll((all: Player[]) => all.map(({ currentTime }) => currentTime));
  await page.getByRole('button', { name: 'after' }).click();
  await expect.poll(times).toEqual([0, 1, 0]);
  await page.getByRole('button', { name: 'before' }).click();
  await expect.poll(times).toEqual([0, 1, 1]);
});
