// The slot map: where a key belongs, and slots moved from one master to another.
import type { Page } from '@playwright/test';
import { expect, node, openPage, openTool, seriousViolations, test } from './fixtures';

const told = { timeout: 60_000 };
const pane = (page: Page) => page.getByRole('region', { name: 'Slots' });
const row = (page: Page, owner: string) => pane(page).locator(`[data-owner="${owner}"]`);

async function openSlots(page: Page, address: string): Promise<void> {
  await openPage(page, address);
  await openTool(page, 'Slots');
  await expect(row(page, 'n1')).toContainText('0–5460');
}

/** The middle of a slot's cell. */
async function placeOf(page: Page, slot: number): Promise<[number, number]> {
  const canvas = page.locator('.slots-canvas');
  await canvas.scrollIntoViewIfNeeded();
  const box = await canvas.boundingBox();
  if (!box) throw new Error('the map is not shown');
  return [
    box.x + (((slot % 128) + 0.5) * box.width) / 128,
    box.y + ((Math.floor(slot / 128) + 0.5) * box.height) / 128,
  ];
}

test('a key is looked up and slots are moved by keyboard; an impossible number is refused in place', async ({
  page,
}) => {
  await openSlots(page, '?scenario=three-masters&seed=7&speed=10');
  await page.getByLabel('Which slot has this key?').fill('user:{a}:name');
  await expect(pane(page).locator('mark')).toHaveText('a');
  await expect(pane(page)).toContainText('slot 15495, on n3');
  await expect(pane(page)).toContainText('No server holds it now.');
  expect(await seriousViolations(page)).toEqual([]);
  const form = page.getByRole('form', { name: 'Move slots' });
  await form.getByLabel('From').selectOption('n3');
  await form.getByRole('combobox', { name: 'To', exact: true }).selectOption('n1');
  await form.getByLabel('How many').fill('9999');
  await form.getByLabel('How many').press('Enter');
  await expect(form.getByRole('alert')).toHaveText('A whole number from 1 to 5461');
  await form.getByLabel('Or which ones').fill('20-30'); // not its own
  await form.getByLabel('Or which ones').press('Enter');
  await expect(form.getByRole('alert')).toHaveText('A slot or a range within 10923–16383');
  await form.getByLabel('How many').fill('3');
  await form.getByLabel('How many').press('Enter');
  await expect(pane(page)).toContainText('--cluster-from n3 --cluster-to n1 --cluster-slots 3');
  await expect(row(page, 'n1')).toContainText('0–5460, 10923–10925', told);
});

test('a range is dragged from one master to another, and exactly those slots move', async ({ page }) => {
  test.slow(); // a resharding, at a pace to be followed
  await openSlots(page, '?scenario=three-masters&seed=7&speed=0.25');
  const [from, over, onto] = [await placeOf(page, 10), await placeOf(page, 600), await placeOf(page, 8000)];
  await page.mouse.move(...from);
  await page.mouse.down();
  await page.mouse.move(...over, { steps: 4 });
  await expect(pane(page)).toContainText('591 slots of n1');
  await page.mouse.up();
  await page.mouse.move(...from);
  await page.mouse.down();
  await page.mouse.move(...onto, { steps: 4 });
  await expect(pane(page)).toContainText('591 slots from n1 to n2');
  await page.mouse.up();
  await expect(pane(page)).toContainText('The commands for each slot of n1 in 10–600');
  await expect(pane(page)).toContainText('n2> CLUSTER SETSLOT <slot> IMPORTING <id of n1>');
  await page.locator('main').press('>'); // thousands of commands
  await expect(row(page, 'n2')).toContainText('10–', told); // the lowest first
  await expect(node(page, 'n1')).toHaveAttribute('data-slots', /^0-9 /);
});
