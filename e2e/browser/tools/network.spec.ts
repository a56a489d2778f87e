// The network tool: nodes are drawn around on the stage and cut off, or chosen by name; lines, chaos and the rest are folded.
import type { Page } from '@playwright/test';
import { enlarge, expect, node, openPage, openTool, test } from '../fixtures';

const tool = (page: Page) => page.getByRole('region', { name: 'Network' });
const button = (page: Page, name: string) => tool(page).getByRole('button', { name, exact: true });
const chosen = (page: Page) => tool(page).locator('.network-chosen strong');

async function openNetwork(page: Page): Promise<void> {
  await openPage(page, '?scenario=three-masters&seed=7&autoplay=no');
  await beginToDraw(page);
}

/** The tool comes when it is asked for: only then the stage takes what is drawn. */
async function beginToDraw(page: Page): Promise<void> {
  await openTool(page, 'Network');
  await expect(page.locator('.hs-picking')).toBeAttached();
}

type Place = readonly [x: number, y: number];

async function middleOf(page: Page, selector: string): Promise<Place> {
  const box = await page.locator(selector).first().boundingBox();
  if (!box) throw new Error(`${selector} is not on the stage`);
  return [box.x + box.width / 2, box.y + box.height / 2];
}

async function drag(page: Page, first: Place, ...others: readonly Place[]): Promise<void> {
  await page.mouse.move(...first);
  await page.mouse.down();
  for (const place of others) await page.mouse.move(...place, { steps: 4 });
  await page.mouse.up();
}

/** Around one thing. */
async function lasso(page: Page, [x, y]: Place, r = 26): Promise<void> {
  await drag(page, [x - r, y - r], [x + r, y - r], [x + r, y + r], [x - r, y + r], [x - r, y - r]);
}

test('a node that is drawn around is cut off with one press; everything is healed with another', async ({
  page,
}) => {
  await openNetwork(page);
  await expect(button(page, 'Draw around')).toHaveAttribute('aria-pressed', 'true');
  await lasso(page, await middleOf(page, '.stage [data-node="n1"] .hs-body'));
  await expect(chosen(page)).toHaveText('n1');
  await page.mouse.click(...(await middleOf(page, '.stage [data-node="n4"] .hs-body')));
  await expect(chosen(page)).toHaveText('n1, n4');
  await expect(tool(page)).toContainText('cut n1 n4 | *');
  await button(page, 'Cut off').click();
  await expect(page.locator('.hs-picking')).toHaveCount(0); // the stage is free again
  await expect(node(page, 'n1')).toHaveAttribute('data-cut-off', 'true');
  await button(page, 'Heal everything').click();
  await expect(node(page, 'n1')).not.toHaveAttribute('data-cut-off', 'true');
});

test('a line chooses the smaller side, Escape ends the drawing, and the tool stays', async ({ page }) => {
  await openNetwork(page);
  await button(page, 'Draw a line').click();
  const [x] = await middleOf(page, '.stage [data-node="n3"] .hs-body');
  const frame = await page.locator('.stage').boundingBox();
  if (!frame) throw new Error('no stage');
  await drag(page, [x + 40, frame.y + 8], [x + 40, frame.y + frame.height - 8]);
  await expect(chosen(page)).toContainText('n3');
  await expect(chosen(page)).not.toContainText('n1');
  await page.keyboard.press('Escape');
  await expect(page.locator('.hs-picking')).toHaveCount(0);
  await expect(tool(page)).toBeVisible();
});

test('a client and nodes that are only painted can be chosen, too', async ({ page }) => {
  await enlarge(page, { masters: 100, replicas: 2 });
  await page.goto('?scenario=six-masters-two-replicas&seed=7');
  await expect(page.locator('.hs-client > rect')).toBeVisible();
  await beginToDraw(page);
  const [x, y] = await middleOf(page, '.hs-client > rect');
  await lasso(page, [x, y], 60);
  await expect(chosen(page)).toHaveText('w1');
  await button(page, 'Draw a line').click();
  await drag(page, [x + 120, y - 250], [x + 120, y + 250]);
  await expect(chosen(page)).toHaveText(/^(n\d+, ){50}/);
});

test('all of it goes by keyboard: by name, one way, a slow link, chaos', async ({ page }) => {
  await openNetwork(page);
  await button(page, 'Choose by name').press('Enter');
  await tool(page).getByRole('checkbox', { name: 'Cut off: n2' }).press('Space');
  await tool(page).getByLabel('What gets lost').selectOption('Only what they send');
  await expect(tool(page)).toContainText('cut n2 -> *');
  await button(page, 'Slow or lossy links').press('Enter');
  await tool(page).getByLabel('Loss, %').fill('101');
  await expect(tool(page)).toContainText('0 to 100');
  await expect(button(page, 'Set this link')).toHaveAttribute('aria-disabled', 'true');
  await tool(page).getByLabel('Loss, %').fill('25');
  await expect(tool(page)).toContainText('loss=25%');
  await button(page, 'Chaos').press('Enter');
  for (const deed of ['kill', 'restart', 'cut', 'heal', 'worsen links', 'order failovers'])
    await tool(page).getByRole('checkbox', { name: deed, exact: true }).uncheck();
  await expect(tool(page)).toContainText('chaos rate=6 may=freeze,thaw');
});

test('the workload form shows the workload of this instant, so that a change keeps the rest', async ({
  page,
}) => {
  await openPage(page, '?autoplay=no');
  await expect(page.locator('.chapter').first()).toBeVisible();
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', text);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, 'standalone rate=10 keys=100\nat 1s workload keys=7\nrun until=2s');
  await expect(page.locator('[data-node]')).toHaveCount(1);
  await openTool(page, 'Network');
  await tool(page).getByText('Workload', { exact: true }).click();
  await page.getByRole('slider', { name: 'Timeline' }).press('End');
  await expect(tool(page).getByLabel('Keys', { exact: true })).toHaveValue('7');
  await expect(tool(page).getByLabel('Requests a second')).toHaveValue('10');
});
