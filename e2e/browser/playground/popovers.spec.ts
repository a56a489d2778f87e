// Every menu and popover fits on the screen, takes the focus and closes in the same way, in a browser without the Popover API.
import type { Locator, Page } from '@playwright/test';
import { expect, jumpTo, node, openPage, seriousViolations, test } from '../fixtures.ts';

test.beforeEach(({ page }) =>
  page.addInitScript('delete HTMLElement.prototype.showPopover; delete HTMLElement.prototype.hidePopover'),
);

const PAUSED = '?scenario=three-masters&seed=7&autoplay=no&t=2s';
const PHONE = { width: 390, height: 720 };

const button = (name: string) => (page: Page) => page.getByRole('button', { name, exact: true }).first();
const element = (selector: string) => (page: Page) => page.locator(selector).first();
const server = (page: Page) => node(page, 'n2');
const popoverOn = (page: Page) => page.locator('.popover').filter({ visible: true });
const controlsOf = (popover: Locator) =>
  popover.locator('button, a, input, select').filter({ visible: true });

interface Place {
  readonly name: string;
  readonly openers: Readonly<Record<string, (page: Page) => Locator>>;
  readonly address?: string;
  readonly viewport?: typeof PHONE;
  /** Waits until the menus exist and their entries no longer change. */
  readonly prepare?: (page: Page) => Promise<void>;
}

const untilDead = (page: Page) => expect(node(page, 'n1')).toHaveAttribute('data-process', 'dead');

async function failOver(page: Page): Promise<void> {
  await button('Kill n1')(page).click();
  await jumpTo(page, 'n1 has failed');
}

const places: readonly Place[] = [
  {
    name: 'the playground',
    openers: {
      Tools: button('Tools'),
      'the page': button('Menu'),
      'the time bar': button('More'),
      'a server': server,
      'a client': element('.hs-client-button'),
      'a link': element('.hs-link'),
      'the background': element('[data-target="world"]'),
      '"+"': button('Add a server'),
    },
  },
  { name: 'a phone', openers: { 'the page': button('Menu'), 'a server': server }, viewport: PHONE },
  {
    name: 'Present',
    openers: { 'a server': server, '"+"': button('Add a server') },
    address: `${PAUSED}&present=yes`,
  },
  {
    name: 'a small figure',
    openers: { 'a server': server },
    address: `embed.html${PAUSED}`,
    viewport: { width: 600, height: 240 },
  },
  {
    name: 'Sequence',
    openers: { 'a lane': button('n2') },
    address: `${PAUSED}&view=sequence`,
    prepare: failOver,
  },
  {
    name: 'a task',
    openers: { 'the lesson': button('Menu'), 'a server': server },
    address: '?lesson=replica&step=task',
    async prepare(page) {
      await untilDead(page);
      await button('Menu')(page).focus(); // loads the entries that follow the lesson's own
      await expect(page.getByRole('menuitem', { name: 'Legend', includeHidden: true })).toBeAttached();
    },
  },
  { name: 'a puzzle', openers: { 'a server': server }, address: '?lesson=puzzle-lose' },
];

/** The keys pass over the entries that a style sheet hides. */
async function expectMenuKeys(page: Page): Promise<void> {
  const controls = controlsOf(popoverOn(page));
  await expect(controls.first()).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(controls.nth(1)).toBeFocused();
  await page.keyboard.press('End');
  await expect(controls.last()).toBeFocused();
}

async function expectUsualClosing(page: Page, opener: Locator): Promise<void> {
  const popover = popoverOn(page);
  await expect(popover).toBeInViewport({ ratio: 0.9999 }); // in a scaled picture, the ratio has rounding errors
  await page.keyboard.press('Escape');
  await expect(popover).toHaveCount(0);
  await expect(opener).toBeFocused();

  await opener.press('Enter');
  await controlsOf(popover).last().press('Tab');
  await expect(popover).toHaveCount(0);

  await opener.press('Enter');
  await expect(popover).toBeVisible();
  await page.mouse.click(1, 1);
  await expect(popover).toHaveCount(0);
}

for (const { name, openers, address = PAUSED, viewport, prepare } of places)
  test(`the menus of ${name} fit, take the focus and close like all others`, async ({ page }) => {
    if (viewport) await page.setViewportSize(viewport);
    await page.goto(address);
    await expect(page.locator('[data-node][data-role], .sequence[aria-busy="false"]').first()).toBeVisible();
    await prepare?.(page);
    for (const [owner, opener] of Object.entries(openers))
      await test.step(`the menu of ${owner}`, async () => {
        await opener(page).press('Enter');
        await expectMenuKeys(page);
        await expectUsualClosing(page, opener(page));
      });
  });

test('a form in a popover closes like a menu, and its fields keep their keys', async ({ page }) => {
  await page.goto('editor/');
  const opener = button('Text')(page);
  await opener.press('Enter');
  const headline = page.getByRole('dialog', { name: 'Text' }).getByRole('textbox');
  await expect(headline).toBeFocused();
  for (const key of ['o', 'Home', 'N', 'ArrowDown']) await page.keyboard.press(key);
  await expect(headline).toHaveValue('No');
  await expect(headline).toBeFocused();
  await expectUsualClosing(page, opener);
});

test('nothing keeps people out of a menu, and a second click closes it', async ({ page }) => {
  await openPage(page, PAUSED);
  const openers = [
    button('Menu'),
    server,
    button('Tools'),
    element('.hs-client-button'),
    button('Add a server'),
  ];
  for (const opener of openers) {
    await opener(page).click();
    await expect(popoverOn(page)).toHaveCount(1);
    expect(await seriousViolations(page)).toEqual([]);
    await opener(page).click();
    await expect(popoverOn(page)).toHaveCount(0);
  }
});

test('an explanation takes the focus, and Tab goes on from its word', async ({ page }) => {
  await openPage(page, PAUSED);
  await page.getByRole('tab', { name: 'Details' }).click();
  const terms = page.locator('.panel .term').filter({ visible: true });
  await terms.last().press('Enter');
  await expect(page.getByRole('dialog')).toBeFocused();
  await expect(page.getByRole('dialog')).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Tab');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(page.locator('[data-table-node="n1"] button')).toBeFocused();
});
