// An engineer pastes CLUSTER NODES and learns that zone a must not fail.
import type { Page } from '@playwright/test';
import { expect, node, openPage, test } from './fixtures';

const id = (digit: number): string => String(digit).repeat(40);
/** Two of three masters in zone a. */
const nodes = [
  `${id(1)} 10.0.1.1:6379@16379,cache-0.az-a.shop myself,master - 0 0 1 connected 0-5460`,
  `${id(2)} 10.0.1.2:6379@16379,cache-1.az-a.shop master - 0 1 2 connected 5461-10922`,
  `${id(3)} 10.0.2.3:6379@16379,cache-2.az-b.shop master - 0 1 3 connected 10923-16383`,
  `${id(4)} 10.0.2.4:6379@16379,cache-3.az-b.shop slave ${id(1)} 0 1 1 connected`,
  `${id(5)} 10.0.3.5:6379@16379,cache-4.az-c.shop slave ${id(2)} 0 1 2 connected`,
  `${id(6)} 10.0.1.6:6379@16379,cache-5.az-a.shop slave ${id(3)} 0 1 3 connected`,
].join('\n');

const loss = (page: Page, name: string | RegExp) =>
  page.locator('.yours-losses > li').filter({ hasText: name });

async function show(page: Page, text: string, [open, read]: readonly [string, string]): Promise<void> {
  await page.getByRole('button', { name: open, exact: true }).click();
  await page.getByRole('textbox').fill(text);
  await page.getByRole('button', { name: read }).click();
}

test('a pasted cluster stands under its own names, and each loss has its result', async ({ page }) => {
  await openPage(page, '');
  await show(page, nodes, ['Your cluster', 'Show my cluster']);
  await expect(node(page, 'cache-0')).toHaveAttribute('data-role', 'master');
  await expect(loss(page, 'Lose zone a')).toContainText('Down until enough masters return');
  await expect(loss(page, 'Lose zone b')).toContainText(/Back after \d/);
  await expect(loss(page, 'Lose zone c')).toContainText('No interruption. cache-1 has no replica meanwhile.');

  await page.getByRole('button', { name: 'Findings', exact: true }).click();
  await expect(page.locator('.yours-findings')).toContainText('cache-4');

  await page.getByRole('button', { name: 'What if', exact: true }).click();
  await page.getByRole('button', { name: 'Watch it' }).click();
  await expect(node(page, 'cache-0')).toHaveAttribute('data-process', 'dead');
  await expect(node(page, 'cache-2')).toHaveAttribute('data-process', 'up');
});

test('a link to it has no names and addresses', async ({ page }) => {
  await openPage(page, '?autoplay=no');
  await show(page, nodes, ['Your cluster', 'Show my cluster']);
  await expect(node(page, 'cache-0')).toBeVisible();
  await expect.poll(() => page.url()).toContain('#');
  const address = page.url();
  await page.goto('about:blank');
  await page.goto(address);
  await expect(node(page, 'n1')).toBeVisible();
  await expect(page.locator('[data-node]')).toHaveCount(6);
  await expect(page.locator('body')).not.toContainText('cache');
});

test('in Korean, and what is no output of Redis says so and stays in its field', async ({ page }) => {
  await openPage(page, '?lang=ko');
  await show(page, '<html>nothing here</html>', ['내 클러스터', '클러스터 보기']);
  await expect(page.getByRole('alert')).toContainText('찾지 못했습니다');
  await expect(page.getByRole('textbox')).toHaveValue('<html>nothing here</html>');
  await page.getByRole('textbox').fill(nodes);
  await page.getByRole('button', { name: '클러스터 보기' }).click();
  await expect(loss(page, '존 a 장애')).toContainText('중단됩니다');
});

test('INFO of a cluster has findings, and its losses ask for CLUSTER NODES @long', async ({ page }) => {
  await openPage(page, '?autoplay=no');
  const info = 'role:master\nconnected_slaves:0\ncluster_enabled:1';
  await show(page, `${info}\nappendonly\nno\nsave\n\n`, ['Your cluster', 'Show my cluster']);
  await expect(page.getByRole('alert')).toContainText('INFO');
  await expect(page.getByRole('alert')).toContainText('cannot be shown: expected CLUSTER NODES.');
  await page.getByRole('button', { name: 'Change the text' }).click();
  await page.getByRole('textbox').fill(nodes);
  await page.getByRole('button', { name: 'Show my cluster' }).click();
  await expect(loss(page, 'Lose zone a')).toContainText('Down until enough masters return');
});

test('a huge text is answered at once, and a line that cannot be read does not stop the others @long', async ({
  page,
}) => {
  await openPage(page, '?autoplay=no');
  await page.getByRole('button', { name: 'Your cluster' }).click();
  const field = page.getByRole('textbox');
  await field.evaluate((element) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', '<div>no cluster</div>\n'.repeat(400_000));
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  });
  await expect(page.getByRole('alert')).toContainText('Nothing here is an output of Redis');
  await field.fill(`${nodes}\n${id(7)} 10.0.1.7:6379@16379 master - 0 1 7 connected 5-x`);
  await page.getByRole('button', { name: 'Show my cluster' }).click();
  await expect(node(page, 'cache-0')).toBeVisible();
  await page.getByRole('button', { name: '1 line not understood' }).click();
  await expect(page.locator('.yours-unread')).toContainText('expected slots such as 0-5460');
});
