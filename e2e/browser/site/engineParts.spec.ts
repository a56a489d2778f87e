// The engine's optional parts: when a page or a figure fetches them, and what happens if one does not arrive.
import type { Page } from '@playwright/test';
import { partNames } from '../../../src/engine/kernel/optional';
import { expect, node, openPage, seriousViolations, test, typeInKeyField } from '../fixtures';
import { holdScripts } from '../holdScripts';

const LUA = /assets\/engine-lua-/;
const SCRIPT = 'EVAL "return 1" 0';

/** Collects the names of the engine's files that are fetched from now on, such as `core` and `lua`. */
function fetchedParts(page: Page): string[] {
  const names: string[] = [];
  page.on('request', (request) =>
    names.push(...(/assets\/engine-(\w+)-/.exec(request.url())?.slice(1) ?? [])),
  );
  return names;
}

const saveData = (page: Page) =>
  page.addInitScript(`Object.defineProperty(navigator, 'connection', { value: { saveData: true } })`);

async function failOver(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Kill n1' }).click();
  await expect(node(page, 'n4')).toHaveAttribute('data-role', 'master');
}

test("the worker starts before the page's script has arrived, and fetches the core after it", async ({
  page,
}) => {
  const fetched = fetchedParts(page);
  const arrive = await holdScripts(page, /assets\/shared-/);
  const starting = page.waitForEvent('worker');
  await page.goto('?autoplay=no', { waitUntil: 'commit' });
  expect(await (await starting).evaluate('self.name')).toBe('waiting');
  expect(fetched).toEqual([]);
  arrive();
  await expect(node(page, 'n1')).toHaveAttribute('data-role', 'master');
  expect(fetched[0]).toBe('core');
});

test('the playground fetches all parts once it runs', async ({ page }) => {
  const fetched = fetchedParts(page);
  await openPage(page, '?autoplay=no');
  await expect.poll(() => fetched).toEqual(expect.arrayContaining([...partNames]));
});

test('under Save-Data, a failover in the playground needs only the core', async ({ page }) => {
  const fetched = fetchedParts(page);
  await saveData(page);
  await page.clock.install();
  await openPage(page, '?speed=10');
  await page.clock.fastForward('01:00');
  await failOver(page);
  expect(fetched).toEqual(['core']);
});

test('a figure fetches only the parts that its run needs', async ({ page }) => {
  const fetched = fetchedParts(page);
  await page.clock.install();
  await openPage(page, 'embed.html?speed=10');
  await page.clock.fastForward('01:00');
  await failOver(page);
  expect(fetched).toEqual(['core']);
  await openPage(page, 'embed.html?scenario=sentinel');
  expect(fetched).toContain('sentinel');
  expect(fetched.filter((name) => ['lua', 'shell', 'operator'].includes(name))).toEqual([]);
});

test('a command waits for its part, and a later action waits behind it', async ({ page }) => {
  const arrive = await holdScripts(page, LUA);
  await openPage(page, '?speed=10');
  await typeInKeyField(page, SCRIPT);
  await page.keyboard.press('Escape');
  await node(page, 'n2').click();
  await page.getByRole('menuitem', { name: 'Kill n2' }).first().click();
  await expect(node(page, 'n2')).toHaveAttribute('data-process', 'up');
  await expect(page.locator('.trouble')).toContainText('waiting for a part of the simulation');
  arrive();
  await expect(node(page, 'n2')).toHaveAttribute('data-process', 'dead');
  await expect(page.locator('.panel')).toContainText(/EVAL[^]*n2/);
  await expect(page.locator('.trouble')).toHaveText('');
});

test('if a part does not arrive, the page says so, plays on, and tries again', async ({
  page,
  complaints,
}) => {
  await page.route(LUA, (route) => route.abort());
  await openPage(page, '?speed=10');
  await typeInKeyField(page, SCRIPT);
  const notice = page.locator('.trouble');
  await expect(notice).toContainText('A part of the simulation could not be loaded. Your run is kept.');
  await page.keyboard.press('Escape');
  await node(page, 'n1').click();
  await page.getByRole('menuitem', { name: 'Kill n1' }).first().click();
  await expect(node(page, 'n4')).toHaveAttribute('data-role', 'master');
  expect(await seriousViolations(page)).toEqual([]);
  await page.unroute(LUA);
  await notice.getByRole('button', { name: 'Try again' }).click();
  await expect(notice).toHaveText('');
  await expect(page.locator('.panel')).toContainText('EVAL');
  await expect(node(page, 'n4')).toHaveAttribute('data-role', 'master');
  complaints.splice(0); // the browser itself reports the scripts that did not load
});
