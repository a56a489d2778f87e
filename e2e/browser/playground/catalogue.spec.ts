// The catalogue leads to everything.
import { lessonNames } from '../../../src/lessons/order';
import { scenarioNames } from '../../../src/runs/share/scenarios';
import { expect, openPage, seriousViolations, test } from '../fixtures';

test('every scenario, lesson and puzzle is within two presses of the open catalogue', async ({ page }) => {
  await openPage(page, '?autoplay=no');
  await page.locator('.world-door').first().click();
  await expect(page.locator('.topic img').last()).toHaveJSProperty('naturalWidth', 560);
  for (const summary of await page.locator('.topic summary').all()) await summary.click();
  const targets = await page
    .locator('.catalogue :is(a, [data-scenario]):visible')
    .evaluateAll((all) => all.map((each) => each.getAttribute('data-scenario') ?? each.getAttribute('href')));
  const wanted = [...scenarioNames, ...lessonNames.map((name) => `?lesson=${name}`)];
  expect(wanted.filter((name) => !targets.includes(name))).toEqual([]);
  expect(await seriousViolations(page)).toEqual([]);
});

test('the cards of learn/ have room for their pictures', async ({ page }) => {
  await page.goto('learn/');
  const [card, picture] = await Promise.all(
    ['.topics > li', '.topics img'].map((part) => page.locator(part).first().boundingBox()),
  );
  expect(picture?.height).toBeGreaterThan(80);
  expect(card?.height).toBeGreaterThan(picture?.height ?? Infinity);
});
