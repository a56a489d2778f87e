// The writes tool after a loss: what is in sight, and the file that Share saves of it.
import { expect, fastClock, node, openPage, openTool, seriousViolations, test } from '../fixtures.ts';

test.use(fastClock);

test('a loss is in sight, can be read aloud, and is saved as a file', async ({ page }) => {
  await openPage(page, '?scenario=lagging-replica&seed=7&speed=10');
  await openTool(page, 'Writes');
  const tool = page.getByRole('region', { name: 'Writes' });
  await expect(tool.locator('[data-verdict="safe"]')).toContainText(/^None of the [\d,]+ acknowledged/);
  await page.getByRole('button', { name: 'Kill n1' }).first().click();
  await expect(node(page, 'n1')).toHaveAttribute('data-process', 'dead');
  await expect(tool.locator('[data-verdict="lost"]')).toContainText(/\d+ acknowledged writes? (is|are) lost/);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect(tool.locator('tbody tr').first()).toBeInViewport();
  expect(await seriousViolations(page)).toEqual([]);
  const download = page.waitForEvent('download');
  for (const name of ['Share', 'Download']) await page.getByRole('button', { name, exact: true }).click();
  const file = await (await download).createReadStream();
  let text = '';
  for await (const bytes of file) text += String(bytes);
  const [head, ...rows] = text.trimEnd().split('\r\n');
  expect(head).toBe('number,ms,client,db,key,by,offset,on,durable,lost,lostMs,sentMs,failed');
  expect(rows.filter((row) => row.includes(',unreplicated,')).length).toBeGreaterThan(0);
  await page.keyboard.press('Escape');
  await tool.getByLabel('Lost only').uncheck();
  await expect(tool.getByRole('columnheader', { name: 'now on' })).toHaveCSS('overflow-wrap', 'normal');
});
