// After a loss, one press replays the user's actions beside a world with the setting that fits.
import { expect, fastClock, node, openPage, openTool, seriousViolations, test } from '../fixtures';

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

test('a comparison counts the terminal’s errors, and names the outage as the counter does', async ({
  page,
}) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const counter = (figure: string) => page.locator(`.counter[data-figure="${figure}"]`);
  const row = (figure: string) => page.locator(`.compare-figures [data-figure="${figure}"]`);
  await openPage(page, '?scenario=min-replicas');
  await openTool(page, 'Terminal');
  await expect(page.locator('.terminal-entry .terminal-prompt')).toContainText('127.0.0.1');
  await page.locator('.terminal-entry input').fill('NOSUCH');
  await page.keyboard.press('Enter');
  await expect(counter('errors').locator('dd')).toHaveText('1');
  await button(/^Kill n/)
    .first()
    .click();
  await expect(counter('unserved').locator('dt')).toHaveText('without writes');

  await openTool(page, 'Compare');
  await button('Every write logged on disk').click();
  await expect(row('unserved').locator('th')).toHaveText('without writes', { timeout: 30_000 });
  await button('Pause').click();
  await expect(button('Play')).toBeVisible();
  const errors = await row('errors').locator('td').first().innerText();
  await button('Stop comparing').first().click();
  await expect(counter('errors').locator('dd')).toHaveText(errors);
});

test('Present does not offer the mitigation, and the clicker never starts it', async ({ page }) => {
  const remedy = page.getByRole('button', { name: 'Would an append-only file help?' });
  await openPage(page, '?scenario=alone-rdb');
  await page.getByRole('button', { name: 'Kill n1', exact: true }).click();
  await page.getByRole('button', { name: 'Bring n1 back', exact: true }).click();
  await expect(remedy).toBeVisible();
  await page.keyboard.press('p');
  await expect(remedy).toBeHidden();
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(page).not.toHaveURL(/alone-rdb/, { timeout: 500 });
  }).toPass({ timeout: 30_000 });
  await expect(page.locator('.mitigation-result')).toHaveCount(0);
});
