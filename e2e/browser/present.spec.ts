// The page as a slide, by keyboard alone, as a clicker in a lecture room sends it.
import { expect, node, openPage, test } from './fixtures';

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

test('the page opens as a slide by address or key; a clicker goes from event to event, and Escape leaves', async ({
  page,
}) => {
  await openPage(page, '?present&scenario=three-masters&seed=7&autoplay=no&t=2s');
  await expect(page.locator('.header')).toBeHidden();
  await expect(page.locator('#panel')).toBeHidden();
  await expect(page.getByRole('slider', { name: 'Timeline' })).toBeVisible();
  await expect(page.locator('.play')).toBeHidden();
  const headline = page.locator('.headline');
  const size = await headline.evaluate((element) => parseFloat(getComputedStyle(element).fontSize));
  expect(size).toBeGreaterThanOrEqual(28);
  await expect
    .poll(async () => (await page.locator('.hs-layer-segments').boundingBox())?.width ?? 0)
    .toBeGreaterThanOrEqual(330);
  await expect(page.locator('.page > .counters')).toContainText('without service');

  await node(page, 'n1').focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Enter'); // the first thing in its menu
  await expect(node(page, 'n1')).toHaveAttribute('data-process', 'dead');
  for (const event of ['n1 does not answer', 'n1 has failed', 'n4 asks for votes', 'n4 is the new master']) {
    await page.keyboard.press('PageDown');
    await expect(headline).toContainText(event);
    await expect.poll(() => page.evaluate(smallTexts)).toEqual([]);
  }
  await expect(node(page, 'n4')).toHaveAttribute('data-promoted', 'true');
  await expect(node(page, 'n4')).toHaveAttribute('data-role', 'master');
  await page.keyboard.press('PageUp');
  await expect(node(page, 'n4')).toHaveAttribute('data-role', 'replica');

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
