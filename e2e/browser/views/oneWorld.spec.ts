// What only a browser shows of a change of view and of pointing: the styles, and which focus is visible.
import { expect, moving, node, openPage, test } from '../fixtures.ts';

test.use(moving);

test('labels wait for their servers, and a click leaves no server lit', async ({ page }) => {
  await openPage(page, '?autoplay=no&t=2s');
  const opacityOnTheWay = await page.evaluateHandle(() => {
    const seen = new Set<string>();
    new MutationObserver(() => {
      const labels = document.querySelector('[data-view-change="moving"] .hs-layer-labels');
      if (labels) seen.add(getComputedStyle(labels).opacity);
    }).observe(document.body, { subtree: true, attributeFilter: ['data-view-change'] });
    return seen;
  });
  await page.getByRole('button', { name: 'Shards', exact: true }).click();
  await expect(page.locator('.hs-stage[data-view="shards"] .hs-node').first()).toBeAttached();
  await expect(page.locator('.hs-stage[data-view="shards"] .hs-layer-labels')).toHaveCSS('opacity', '1');
  expect(await opacityOnTheWay.evaluate((seen) => [...seen])).toEqual(['0']);

  await node(page, 'n2').hover();
  await expect(page.locator('.hs-link[data-ends="n2 n5"] .hs-near')).toHaveCSS('stroke-opacity', '0.22');
  await node(page, 'n2').click();
  await node(page, 'n2').click(); // closes its menu, and keeps the focus
  await page.mouse.move(0, 0);
  await expect(node(page, 'n2')).toBeFocused();
  await expect(page.locator('[data-lit]')).toHaveCount(0);
});
