// The catalogue leads to everything.
import { lessonNames } from '../../../src/runs/scenarios/lessonOrder.ts';
import { scenarioNames } from '../../../src/runs/scenarios/index.ts';
import { catalogueButton, expect, openCatalogue, openPage, seriousViolations, test } from '../fixtures.ts';

test('the cards fill every row, in the catalogue and in learn/, where they have room for their pictures', async ({
  page,
}) => {
  for (const address of ['?lesson', 'learn/']) {
    await page.goto(address);
    await expect(page.locator('.topics img').last()).toBeVisible();
    for (const width of [390, 768, 1280, 1920]) {
      await page.setViewportSize({ width, height: 900 });
      const tops = await page
        .locator('.topics > li')
        .evaluateAll((cards) => cards.map((card) => card.getBoundingClientRect().top));
      const rowLengths = tops.map((top) => tops.filter((other) => other === top).length);
      expect(new Set(rowLengths).size, `${address} at ${width} px`).toBe(1);
    }
  }
  await page.setViewportSize({ width: 1440, height: 900 });
  const [card, picture] = await Promise.all(
    ['.topics > li', '.topics img'].map((part) => page.locator(part).first().boundingBox()),
  );
  expect(picture?.height).toBeGreaterThan(80);
  expect(card?.height).toBeGreaterThan(picture?.height ?? Infinity);
});

test('the catalogue is one press away, and leads to everything', async ({ page }) => {
  await openPage(page, '?autoplay=no');
  await test.step('one button leads to the catalogue, and gets the focus back, also from the dialog for teachers', async () => {
    await expect(catalogueButton(page)).toHaveText(/^What happens when a master dies\?/);
    await openCatalogue(page);
    await expect(page.getByRole('dialog').locator('.primary')).toHaveText(['The 3-minute tour']);
    await page.keyboard.press('Escape');
    await expect(catalogueButton(page)).toBeFocused();
    await openCatalogue(page);
    await page.getByRole('button', { name: 'For teachers' }).click();
    await expect(page.locator('.topics')).toHaveCount(0);
    await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
    await expect(catalogueButton(page)).toBeFocused();
  });
  await test.step('every scenario, lesson and puzzle is within two presses of the open catalogue', async () => {
    await openCatalogue(page);
    await expect(page.locator('.topic img').last()).toHaveJSProperty('naturalWidth', 560);
    for (const summary of await page.locator('.topic summary').all()) await summary.click();
    const targets = await page
      .locator('.catalogue :is(a, [data-scenario]):visible')
      .evaluateAll((all) =>
        all.map((each) => each.getAttribute('data-scenario') ?? each.getAttribute('href')),
      );
    const wanted = [...scenarioNames, ...lessonNames.map((name) => `?lesson=${name}`)];
    expect(wanted.filter((name) => !targets.includes(name))).toEqual([]);
    expect(await seriousViolations(page)).toEqual([]);
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 720 }, hasTouch: true });

  test('a card at the bottom opens in its column, and scrolls into view', async ({ page }) => {
    await page.goto('?lesson');
    const card = page.locator('.topic').nth(3);
    await card.locator('summary').evaluate((summary) => summary.scrollIntoView({ block: 'end' }));
    const before = await card.boundingBox();
    await card.locator('summary').tap();
    await expect(card.getByRole('link').first()).toBeInViewport({ ratio: 1 });
    await expect(card.locator('summary')).toBeInViewport({ ratio: 1 });
    expect((await card.boundingBox())?.x).toBe(before?.x);
  });
});
