// The story follows its end, whatever kind of chapter stands there.
import {
  addEmptyServer,
  expect,
  fastClock,
  nightlyUnless,
  openDrawer,
  openPage,
  test,
  typeInKeyField,
} from '../fixtures.ts';

test.use(fastClock);

for (const [width, height] of [
  [390, 720],
  [1366, 768],
] as const) {
  test(`at ${width} x ${height} the story follows a key that moves to a new node and back${nightlyUnless(width === 390)}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await openPage(page, '?scenario=three-masters&seed=7&speed=20');
    await typeInKeyField(page, 'SET name Ada');
    await addEmptyServer(page);
    await openDrawer(page);
    const acts = page.locator('.next-steps > button');
    const done = page.getByRole('region', { name: 'Progress' }).locator('strong', { hasText: 'Done' });
    await acts.getByText('Add n7 to the cluster').click();
    await acts.getByText('Give n7 a share').click();
    await expect(page.locator('[data-fate="moved"]')).toBeAttached();
    await expect(done).toBeVisible();
    await expect(acts.first()).toBeInViewport({ ratio: 1 });
    for (const name of [/slots/, /Remove n7/, /Shut.* down/]) await acts.getByText(name).click();
    await expect(page.locator('.headline')).toContainText('n7 has stopped');
    await expect(acts.getByText('Kill n2')).toBeInViewport({ ratio: 1 });
  });

  test(`at ${width} x ${height} the story follows when the chapter of a reshard moves to its end${nightlyUnless(width === 390)}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await openPage(page, '?scenario=reshard&compare=atomic-migration&t=3.9s&speed=1');
    await openDrawer(page);
    await expect(page.locator('#story')).toContainText('n3 answers: moved to n2');
    await expect(page.locator('#story').getByText('n2 answers').last()).toBeInViewport({ ratio: 1 });
  });
}

test('the story follows a suggestion that is pressed while the panel still scrolls', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 720 });
  await openPage(page, '?scenario=three-masters&seed=7&speed=20');
  await typeInKeyField(page, 'SET name Ada');
  await addEmptyServer(page);
  await openDrawer(page);
  const suggestions = page.locator('.next-steps > button');
  const add = suggestions.getByText('Add n7 to the cluster');
  await expect(add).toBeInViewport({ ratio: 1 });
  // A scroll event comes with the next frame, and so after this click.
  const scrolled = await add.evaluate((button: HTMLElement) => {
    const panel = button.closest('.panel');
    if (!panel) throw new Error('the suggestion is not in a panel');
    const before = panel.scrollTop;
    panel.scrollBy({ top: -10 });
    button.click();
    return before - panel.scrollTop;
  });
  expect(scrolled).toBe(10);
  await expect(suggestions.getByText('Give n7 a share')).toBeInViewport({ ratio: 1 });
});
