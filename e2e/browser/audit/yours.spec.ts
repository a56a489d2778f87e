// An engineer pastes CLUSTER NODES and learns that zone a must not fail.
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { expect, node, openPage, openPasteForm, seriousViolations, test } from '../fixtures.ts';
import { byKeyboard } from '../learn/student.ts';
import { limitTrials, showCluster } from './auditPanel.ts';
import { nodes } from './clusterNodes.ts';

const loss = (page: Page, name: string | RegExp) =>
  page.locator('.yours-losses > li').filter({ hasText: name });

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();

async function saved(page: Page, name: string): Promise<string> {
  await page.getByLabel('Format').selectOption({ label: name });
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Download')]);
  return readFile(await download.path(), 'utf8');
}

const STAYS_DOWN = 'If zone a fails, your cluster stays down';

test('by keyboard, the red row gives a fix and its script; the report has names only on request @quick', async ({
  page,
}) => {
  await showCluster(page, nodes);
  await expect(page.locator('#panel')).toBeFocused();
  await byKeyboard(page.getByRole('button', { name: 'Find a fix' }));
  await expect(loss(page, 'Lose zone a')).toContainText('cache-4 (10.0.3.5:6379) CLUSTER FAILOVER');
  await expect(loss(page, 'Lose zone a')).toContainText('If zone a fails, your cluster recovers by itself.');

  await press(page, 'Share');
  for (const name of ['Report', 'Report as Markdown', 'compose.yaml', 'Transcript of the first loss'])
    expect(await saved(page, name)).not.toMatch(/cache-|shop|10\.0\.[123]\./);
  await page.getByLabel('Format').selectOption({ label: 'Script of the fix' });
  for (const name of ['Copy', 'Download'])
    await expect(page.getByRole('button', { name, exact: true })).toBeDisabled();
  await page.getByRole('checkbox', { name: /names and addresses/ }).check();
  expect(await saved(page, 'Script of the fix')).toContain('10.0.3.5:6379');
  expect(await saved(page, 'Report as Markdown')).toMatch(new RegExp(`^# ${STAYS_DOWN}[^]*cache-4`));
});

test('nothing in it keeps people out', async ({ page }) => {
  await showCluster(page, nodes);
  for (const name of ['Find a fix', /^Lose zone b/, /assumptions$/]) await press(page, name);
  await press(page, 'Stop');
  expect(await seriousViolations(page)).toEqual([]);
  await page.emulateMedia({ colorScheme: 'dark' });
  await press(page, 'Findings');
  await expect(page.locator('.yours-findings')).toContainText('cache-4');
  expect(await seriousViolations(page)).toEqual([]);
});

test('a huge text is answered at once, and the field takes another', async ({ page }) => {
  await limitTrials(page);
  await openPage(page, '?autoplay=no');
  await openPasteForm(page);
  const field = page.locator('.yours textarea');
  await field.evaluate((element) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', '<div>no cluster</div>\n'.repeat(400_000));
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  });
  await expect(page.getByRole('alert')).toContainText(
    /Nothing here is an output of Redis|more than [\d,]+ lines/,
  );
  await field.fill(nodes);
  await page.getByRole('button', { name: 'Show my cluster' }).click();
  await expect(node(page, 'cache-0')).toBeVisible();
});

test('the first command for a cluster that is down now is in sight', async ({ page }) => {
  await showCluster(page, nodes.replaceAll('shop master ', 'shop master,fail? '));
  await expect(page.locator('.yours-now code').first()).toBeInViewport();
});
