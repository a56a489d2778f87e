// Drags in the Shards view: a boundary, a piece of the bar, and a replica.
import type { Locator, Page } from '@playwright/test';
import {
  addEmptyServer,
  expect,
  node,
  openPage,
  seriousViolations,
  test,
  typeInKeyField,
} from '../fixtures.ts';

const valuesOf = (all: Locator, name: string) =>
  expect.poll(
    async () =>
      new Set(await all.evaluateAll((found, of) => found.map((each) => each.getAttribute(of)), name)),
  );

async function middleOf(element: Locator): Promise<readonly [number, number]> {
  const box = await element.boundingBox();
  if (!box) throw new Error('it is not shown');
  return [box.x + box.width / 2, box.y + box.height / 2];
}

async function drag(
  page: Page,
  from: readonly [number, number],
  to: readonly [number, number],
  preview: string,
) {
  await page.mouse.move(...from);
  await page.mouse.down();
  await page.mouse.move(...to, { steps: 2 });
  await expect(page.locator('.drag-words')).toContainText(preview);
  await page.mouse.up();
}

test('a key is moved by a drag of the boundary before it', async ({ page }) => {
  await openPage(page, '?view=shards&speed=5');
  const holders = valuesOf(page.locator('[data-key="name"]'), 'data-on');
  await typeInKeyField(page, 'SET name Ada');
  await holders.toEqual(new Set(['n2', 'n5']));
  const [x, y] = await middleOf(page.locator('.boundary').first());
  await drag(page, [x, y], [x + 24, y], 'slots from n2 to n1');
  await holders.toEqual(new Set(['n1', 'n4']));
});

test('a replica and a piece of the bar are dragged onto a server', async ({ page }) => {
  await openPage(page, '?view=shards&speed=10');
  const bodyOf = (name: string) => middleOf(node(page, name).locator('circle').first());
  await drag(page, await bodyOf('n4'), await bodyOf('n2'), 'Make n4 a replica of n2');
  await addEmptyServer(page);
  await page.getByRole('button', { name: 'Add n7 to the cluster' }).click();
  await expect(page.locator('.action-bar')).toContainText('Give n7 a share');
  const [x, y] = await middleOf(page.locator('.boundary').first());
  const [left, top] = await bodyOf('n7');
  await drag(page, [x - 60, y], [left + 80, top + 50], 'slots from n1 to n7');
  await expect(node(page, 'n7')).toHaveAttribute('data-slots', /^2730/);
  expect(await seriousViolations(page)).toEqual([]);
});
