// What earlier releases have left in links and in a browser, and who is told when a run is not as it was written.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { root } from '../../../scripts/install.mjs';
import { TRANSCRIPT } from '../../../src/web/player/messages';
import { expect, node, openPage, openTool, test } from '../fixtures';

const read = (folder: string, name: string): string =>
  readFileSync(join(root, 'src', folder, 'testdata/released', name), 'utf8').trim();
const linkIn = (folder: string, name: string): string =>
  read(folder, `${name}.link.txt`).replace(/^[^?#]*/, '');
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const warning = (page: Page, words: RegExp) =>
  page.waitForEvent('console', (said) => said.type() === 'warning' && words.test(said.text()));

const STUCK = 'lab\n$ redis-server --port 7000 &\n$ tail -f redis.conf\n$ ls\nrun for=1s';

test("a figure's author is told of another hash, and its reader is not", async ({ page }) => {
  const told = warning(page, /made under rules 4/);
  await openPage(page, `embed.html${linkIn('runs/share', 'rules-4-scripts')}`);
  await told;
  await expect(page.locator('.trouble')).toHaveText('');
});

test("a line that never ran is named on the page, and in a figure's console @nightly", async ({ page }) => {
  const told = warning(page, /line 4.*never ran/);
  await openPage(page, `embed.html#${TRANSCRIPT}${btoa(STUCK)}`);
  await told;
  await openPage(page, './');
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, STUCK);
  await expect(page.locator('.trouble')).toContainText('Line 4 never ran');
});

test('an old lab run goes on with the present shell, and an output limit is warned of @nightly', async ({
  page,
}) => {
  await openPage(page, linkIn('runs/share', 'rules-4-shell-refused'));
  await openTool(page, 'Terminal');
  await expect(page.locator('.terminal-log')).toContainText('(integer) 70');
  await expect(page.locator('.trouble')).toHaveText('');
  const line = page.locator('.terminal-entry input');
  await line.fill('if true; then redis-cli config set client-output-buffer-limit "pubsub 1mb 0 0"; fi');
  await line.press('Enter');
  await expect(page.locator('.terminal-log')).toHaveText(/OK\s*$/);
  await expect(page.locator('.trouble')).toContainText('client-output-buffer-limit for pubsub');
});

test.describe('of rules 5 @nightly', () => {
  for (const [name, moves] of [
    ['puzzle-solution', 3],
    ['own-puzzle', 2],
  ])
    test(`the challenge of ${name} solves it`, async ({ page }) => {
      await openPage(page, linkIn('node/cli', `rules-5-${name}`).replace('?', '?speed=100&'));
      await press(page, 'Watch them');
      await expect(page.getByText(`That solves it in ${moves} moves.`).first()).toBeVisible();
    });

  test('a tour leads to its card', async ({ page }) => {
    await openPage(page, `?speed=100${linkIn('node/cli', 'rules-5-own-tour')}`);
    await press(page, 'Store a key');
    await press(page, 'Kill n1');
    await expect(page.getByRole('cell', { name: 'a copy' })).toBeVisible();
  });

  test('a link to Flow has its two masters', async ({ page }) => {
    await openPage(page, linkIn('runs/share', 'rules-5-flow'));
    for (const name of ['n1', 'n2']) await expect(node(page, name)).toHaveAttribute('data-role', 'master');
    await expect(page.locator('.trouble')).toHaveText('');
  });

  test('a browser keeps its solved puzzle and its handed-in work', async ({ page }) => {
    await page.addInitScript(
      (text) => {
        Object.assign(localStorage, (JSON.parse(text) as { localStorage: object }).localStorage);
      },
      read('node/cli', 'rules-5-browser-storage.txt'),
    );
    await openPage(page, './');
    await press(page, 'Learn');
    await expect(page.getByRole('listitem').filter({ hasText: 'Lose a write that got OK' })).toContainText(
      /done/i,
    );
    await openPage(page, '?class');
    await page.getByText('Handed in on this device (1)').click();
    await press(page, 'Check these links');
    await expect(page.getByRole('cell', { name: 'reached', exact: true })).toBeVisible();
  });
});
