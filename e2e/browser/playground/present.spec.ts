// The page as a slide: what it shows and hides, the size of its texts, and a picture that holds still.
import type { Page } from '@playwright/test';
import { openCatalogue, expect, node, openPage, seriousViolations, test } from '../fixtures.ts';

test.use({ viewport: { width: 1280, height: 720 } });

/** The visible texts below 22 px. */
const smallTexts = (): string[] =>
  [...document.querySelectorAll('.page *')].flatMap((element) => {
    const text = [...element.childNodes].map((child) => (child instanceof Text ? child.data : '')).join('');
    if (!text.trim() || !element.checkVisibility({ opacityProperty: true }) || element.closest('.unseen'))
      return [];
    const scale = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 1) : 1;
    return parseFloat(getComputedStyle(element).fontSize) * scale < 21.9 ? text : [];
  });

const untilRest = (page: Page) =>
  expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();

test('a slide has large texts and a still picture at every event, and its controls in one row', async ({
  page,
}) => {
  await openPage(page, '?present&scenario=three-masters&seed=7&autoplay=no&t=2s&speed=0.01');
  await expect(page.locator('.header')).toBeHidden();
  await expect(page.locator('#panel')).toBeHidden();
  await expect(page.getByRole('slider', { name: 'Timeline' })).toBeVisible();
  const headline = page.locator('.headline');
  const size = await headline.evaluate((element) => parseFloat(getComputedStyle(element).fontSize));
  expect(size).toBeGreaterThanOrEqual(28);
  await expect
    .poll(async () => (await page.locator('.hs-layer-segments').boundingBox())?.width ?? 0)
    .toBeGreaterThanOrEqual(330);

  await expect(page.locator('[data-stream="n1"]')).toBeVisible();
  const box = await page.locator('.stage').boundingBox();
  await expect(page.locator('.present-next')).toContainText('Kill n1');
  await page.keyboard.press('PageDown');
  await expect(node(page, 'n1')).toHaveAttribute('data-process', 'dead');
  await untilRest(page);
  for (const event of [
    'n1 does not answer',
    'n1 has failed',
    'n4 asks for votes',
    'n4 is the new master',
    'sends the client to n4',
    'n4 is the new master',
  ]) {
    await page.keyboard.press('PageDown');
    await expect(page.locator('.sentence')).toContainText(event);
    await untilRest(page);
    await expect.poll(() => page.evaluate(smallTexts)).toEqual([]);
  }
  await expect(page.locator('.present-press')).toHaveText('Next question');
  expect(await page.locator('.stage').boundingBox()).toEqual(box);
  const middles = await page
    .locator('.transport, .present-totals, .present-repair, .present-press, .present-end')
    .evaluateAll((all) =>
      all.map((each) => each.getBoundingClientRect()).map(({ y, height }) => y + height / 2),
    );
  expect(Math.max(...middles) - Math.min(...middles)).toBeLessThan(4); // one row

  await page.keyboard.press('b');
  await expect(page.locator('.blank')).toBeVisible();
  await page.keyboard.press('b');
  await expect(page.locator('.blank')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(page.locator('.header')).toBeVisible();
  await page.keyboard.press('p');
  await expect(page.locator('.header')).toBeHidden();
  await page.getByRole('button', { name: 'Close', exact: true }).click(); // without a keyboard
  await expect(page.locator('.header')).toBeVisible();
});

test("a slide's menu and catalogue have large texts, and its key field keeps nobody out", async ({
  page,
}) => {
  await openPage(page, '?present&autoplay=no&speed=0.01');
  await node(page, 'n2').click();
  await expect(page.getByRole('menu')).toBeVisible();
  expect(await page.evaluate(smallTexts)).toEqual([]);
  await page.keyboard.press('Escape');
  await openCatalogue(page);
  await expect(page.locator('.topic')).toHaveCount(12);
  expect(await page.evaluate(smallTexts)).toEqual([]);
  await page.getByRole('button', { name: 'What is a replica for?' }).click();
  await expect(page.locator('.headline')).toHaveText('One master, one replica');
  await page.getByRole('button', { name: 'Type', exact: true }).click();
  await page.keyboard.type('SET name Ada\n');
  await expect(page.locator('.field-answer')).toContainText('OK');
  expect(await page.evaluate(smallTexts)).toEqual([]);
  const question = page.locator('.present-question');
  expect(await question.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
  expect(await seriousViolations(page)).toEqual([]);
});

test('a slide has the Traffic slider without its note', async ({ page }) => {
  await openPage(page, '?present&scenario=too-busy');
  await expect(page.getByRole('slider', { name: 'Traffic' })).toBeVisible();
  await expect(page.locator('.traffic-slowed')).toBeHidden();
});
