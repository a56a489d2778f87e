// After a loss, one press replays the user's actions beside a world with the setting that fits.
import { expect, fastClock, node, openPage, seriousViolations, test } from '../fixtures';

test.use(fastClock);

test('a restart loses writes, the append-only file is tried, and the run is back as it was', async ({
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await openPage(page, '?scenario=alone-rdb');
  await button('Kill n1').click();
  await button('Bring n1 back').click();
  await expect(page.locator('.guide .primary')).toHaveText(['Would an append-only file help?']);
  await button('Pause').click();
  await expect(button('Play')).toBeVisible();
  const lost = await page.locator('.counter[data-figure="lost"] dd').innerText();
  const time = (await page.locator('.strip').getAttribute('aria-valuenow')) ?? '';

  await button('Would an append-only file help?').click();
  await expect(page.locator('.world-name')).toHaveText(['A appendonly no', 'B appendonly yes']);
  const result = page.locator('.mitigation-result');
  await expect(result).toContainText(`It helped: 0 writes lost instead of ${lost}.`, { timeout: 30_000 });
  await expect(result).toContainText('not simulated');
  await expect(button('Play')).toBeVisible();
  expect(await seriousViolations(page)).toEqual([]);

  await button('Stop comparing').click();
  await expect(page.locator('.other-pane')).toHaveCount(0);
  await expect(page.locator('.strip')).toHaveAttribute('aria-valuenow', time);
  await expect(page.locator('.counter[data-figure="lost"] dd')).toHaveText(lost);
  await expect(node(page, 'n1')).toHaveAttribute('data-process', 'up');
  await expect(page.locator('.guide .primary')).toHaveText(['Kill n1']);
});
