// "What if" for a deployment on the stage, where layout and axe matter. e2e/components/audit/whatIf.test.ts has the rest.
import type { Page } from '@playwright/test';
import {
  chooseAction,
  expect,
  openCatalogue,
  openPage,
  openTool,
  seriousViolations,
  test,
} from '../fixtures.ts';
import { limitTrials } from './auditPanel.ts';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const verdict = (page: Page) => page.locator('.headline');

test.beforeEach(async ({ page }) => {
  await limitTrials(page);
  await openPage(page, '?autoplay=no');
});

test('nothing in the verdict on the stage keeps people out', async ({ page }) => {
  await chooseAction(page, 'n4', 'Kill n4');
  await openTool(page, 'What if');
  await expect(verdict(page)).toHaveText('If n1 fails, your cluster stays down');
  expect(await seriousViolations(page)).toEqual([]);
});

test('after a long fix, the new verdict is in sight', async ({ page }) => {
  await openCatalogue(page);
  await press(page, 'Design your own');
  for (const [name, zone] of Object.entries({ n2: 1, n3: 2, n4: 1, n5: 2, n6: 2 })) {
    await page.locator(`.piece[data-name="${name}"]`).click();
    await page.getByRole('menuitem', { name: `Move to zone ${zone}` }).click();
  }
  await page.locator('.piece[data-name="n4"]').click();
  await page.getByRole('menuitem', { name: 'Make it a replica of n1' }).click();
  await press(page, 'Play');
  await openTool(page, 'What if');
  await press(page, 'Find a fix');
  await press(page, 'Start anew with these servers');
  await expect(verdict(page)).toHaveText(/^It takes two servers/);
  await expect(verdict(page)).toBeInViewport();
});
