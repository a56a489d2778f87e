// A run is handed on: as a link that gives the same run in another browser or a frame, and as downloads; and what is no run is refused.
import { readFile } from 'node:fs/promises';
import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { printLink } from '../../../src/runs/share/codec.ts';
import { crc32 } from '../../../src/runs/share/crc32.ts';
import { RULES } from '../../../src/runs/share/rules.ts';
import {
  expect,
  firstFrame,
  jumpTo,
  menuItem,
  node,
  openPage,
  seriousViolations,
  test,
} from '../fixtures.ts';
import { addressOf, base } from './sharedRun.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first();
const dialog = (page: Page) => page.getByRole('dialog');

async function openShare(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await expect(dialog(page).getByRole('textbox', { name: 'Link to this run' })).toHaveValue(/#d1:/);
}

/** The link stands there at once; every other way is folded, and one at a time is open. */
const shownHash = async (page: Page): Promise<string> =>
  /Hash ([0-9a-f]{16})/.exec((await dialog(page).textContent()) ?? '')?.[1] ?? '';

const shownLink = (page: Page): Promise<string> =>
  dialog(page).getByRole('textbox', { name: 'Link to this run' }).inputValue();

/** A failover that is under way, standing still. */
async function failover(page: Page): Promise<void> {
  await openPage(page, '?scenario=three-masters&seed=7&autoplay=no&t=2s');
  await button(page, 'Kill n1').click();
  await jumpTo(page, 'agreed: n1 has failed');
  await expect(node(page, 'n1')).toHaveAttribute('data-state', 'failed');
}

/** As somebody writes it who wants to do harm: the checksum fits. */
function forged(content: object): string {
  const data = deflateRawSync(JSON.stringify(content));
  const check = Buffer.alloc(4);
  check.writeUInt32BE(crc32(data));
  const payload = Buffer.concat([check, data]).toString('base64url');
  return `#d1:${payload.length.toString(36)}.${payload}`;
}

test('a link opened in another browser is the same run to the bit, standing where it stood @quick', async ({
  page,
  browser,
}) => {
  await failover(page);
  await openShare(page);
  const link = await shownLink(page);
  const hash = await shownHash(page);
  expect(hash).toMatch(/^[0-9a-f]{16}$/);
  await expect(dialog(page)).toContainText(/\d+ characters/);

  const other = await (await browser.newContext()).newPage();
  await other.goto(link);
  await firstFrame(other);
  await expect(node(other, 'n1')).toHaveAttribute('data-state', 'failed');
  await expect(button(other, 'Play')).toBeVisible();
  await openShare(other);
  expect(await shownHash(other)).toBe(hash);
  await expect(other.locator('.notice')).toHaveCount(0);

  await other.keyboard.press('Escape');
  await node(other, 'n2').click();
  await menuItem(other, 'Freeze n2').click();
  await expect(node(other, 'n2')).toHaveAttribute('data-process', 'frozen');
  await other.reload();
  await expect(node(other, 'n2')).toHaveAttribute('data-process', 'frozen');
  await other.context().close();
});

test('all of it goes by keyboard, and is told to whoever listens', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openPage(page, '?scenario=three-masters&seed=7&autoplay=no#panel'); // a place on the page is no link
  await expect(page.getByRole('alert')).toHaveCount(0);
  await page.getByRole('button', { name: 'Share', exact: true }).focus();
  await page.keyboard.press('Enter');
  await expect(dialog(page).getByRole('textbox', { name: 'Link to this run' })).toHaveValue(/#d1:/);
  await button(page, 'Copy link').focus();
  await page.keyboard.press('Enter');
  await expect(dialog(page).getByRole('status')).toHaveText('The link is on the clipboard.');
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(await shownLink(page));
  expect(await seriousViolations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'Share', exact: true })).toBeFocused();
});

test('a link is refused in words, markup in it stays text, and the page says what can be opened instead', async ({
  page,
}) => {
  const markup = '<img src=x onerror="document.title=1">';
  await page.goto(forged({ ...base, config: {}, timeline: [`1s ${markup}`] }));
  await expect(page.getByRole('heading', { name: 'This link cannot be opened' })).toBeVisible();
  await expect(page.getByRole('alert')).toContainText(markup);
  await expect(page.locator('img, [data-node]')).toHaveCount(0);
  expect(await seriousViolations(page)).toEqual([]);
  await page.getByRole('link', { name: 'A network split' }).click();
  await firstFrame(page);
  expect(new URL(page.url()).hash).toBe('');
});

test('while a link to a long run catches up, the counters and the prompt are hidden', async ({ page }) => {
  await page.addInitScript(() => {
    const Engine = Worker;
    window.Worker = class extends Engine {
      override postMessage(message: object): void {
        // The engine gets no further once the page says how far it is.
        if (!document.body?.textContent.includes('of 5:00')) super.postMessage(message);
      }
    };
  });
  const view = { ...base.view, selection: null, panels: [] }; // the story, which has the counters
  await page.goto(`#${await printLink({ ...base, at: 300_000_000, view })}`);
  await expect(page.getByText('Catching up with this run')).toBeVisible();
  await expect(page.locator('.counter').first()).toBeAttached();
  const early = await page.locator('.page').innerText();
  expect(early).toMatch(/At \d:\d\d of 5:00/);
  expect(early).not.toMatch(/0\s+writes lost|writes lost\s+0|Kill n1/);
});

test('nothing in the banner about other rules keeps people out', async ({ page }) => {
  await openPage(page, await addressOf({ rules: RULES + 1, hash: '0123456789abcdef' }));
  await expect(page.getByText(`under rules ${RULES + 1}`)).toBeVisible();
  expect(await seriousViolations(page)).toEqual([]);
});

test('notes and writes become files, and nothing beside their buttons keeps people out', async ({ page }) => {
  await openPage(page, await addressOf({ at: 10_000_000 })); // n4 has taken over
  await expect(node(page, 'n4')).toHaveAttribute('data-role', 'master');
  await openShare(page);
  const save = async (name: string): Promise<Buffer> => {
    await page.getByLabel('Format').selectOption({ label: name });
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download').click()]);
    return readFile(await download.path());
  };
  await page.getByLabel('Format').selectOption({ label: 'compose.yaml' });
  await expect(button(page, 'Download')).toHaveAccessibleDescription(/The role of n1/);
  expect(await seriousViolations(page)).toEqual([]);
  expect((await save('Notes as text')).toString()).toMatch(/^\d+\.\d{3}ms - |^\d+\.\d{3}ms n1 killed$/m);
  const lines = (await save('Notes as JSON')).toString().trim().split('\n');
  expect(lines.map((line) => (JSON.parse(line) as { type: string }).type)).toContain('killed');
  expect((await save('Writes as CSV')).toString()).toMatch(/^number,ms,client/);
});

test('an embedded page opens the same link', async ({ page, site, host }) => {
  await page.goto(`${host}?src=${encodeURIComponent(`${site}embed.html${await addressOf()}`)}`);
  const frame = page.frameLocator('iframe');
  await firstFrame(frame);
  await expect(node(frame, 'n1')).toHaveAttribute('data-process', 'dead');
});

test('on a phone, in Korean', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openPage(page, '?lang=ko&scenario=three-masters&seed=7&autoplay=no');
  await page.getByRole('button', { name: '메뉴' }).click(); // the head has no room for more
  await page.getByRole('menuitem', { name: '공유', exact: true }).click();
  await expect(dialog(page).getByRole('textbox', { name: '이 실행의 링크' })).toHaveValue(/#d1:/);
  const [scroll, client] = await dialog(page).evaluate((each) => [each.scrollWidth, each.clientWidth]);
  expect(scroll).toBe(client);
  expect(await seriousViolations(page)).toEqual([]);
});
