// The answer at the field can be read whole, in every layout.
import type { Locator, Page } from '@playwright/test';
import { expect, node, openPage, openTool, test } from '../fixtures.ts';

const field = (page: Page) => page.locator('.key-field input');
const answer = (page: Page) => page.locator('.field-answer');

async function type(page: Page, line: string, reply: string): Promise<void> {
  await field(page).fill(line);
  await field(page).press('Enter');
  await expect(answer(page)).toContainText(reply);
}

/** Returns the texts of the reply and the reason, if an edge or an ellipsis hides a part of them. */
const cutTexts = (place: Element): string[] =>
  [...place.querySelectorAll('.answer-reply, .answer-reason')].flatMap((part) => {
    const range = document.createRange();
    range.selectNodeContents(part);
    const { right, bottom } = range.getBoundingClientRect();
    const edges = [part, part.closest('.answer-lines') ?? place].map((each) => each.getBoundingClientRect());
    return edges.some((edge) => right > edge.right + 2 || bottom > edge.bottom + 2) ? part.textContent : [];
  });

for (const [width, height, mode] of [
  [1366, 768, 'story'],
  [1366, 768, 'terminal'],
  [1280, 720, 'present'],
  [390, 844, 'present'],
  [390, 500, 'story'],
] as const)
  test(`the reply and its reason are whole at ${width} x ${height}: ${mode}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openPage(page, mode === 'present' ? '?present' : '?t=2s&autoplay=no');
    if (mode === 'terminal') await openTool(page, 'Terminal');
    if (mode === 'present' || width < 560)
      await page.getByRole('button', { name: 'Type', exact: true }).click();
    const box = await page.locator('.stage-frame').boundingBox();
    for (const [line, reply] of [
      ['SET name Ada', 'OK'],
      [`EVAL "return 'the whole reply' -- ${'a long script '.repeat(9)}" 0`, '→ "the whole reply"'],
      ['LPUSH name Grace', 'WRONGTYPE'],
    ] as const) {
      await type(page, line, reply);
      await expect(page.getByRole('button', { name: 'TYPE name' })).toHaveCount(
        Number(reply === 'WRONGTYPE'),
      );
      expect.soft(await answer(page).evaluate(cutTexts)).toEqual([]);
      expect(await page.locator('.stage-frame').boundingBox()).toEqual(box);
    }
  });

test('on a low phone, a kill ends a blocking command in sight, beside the counters', async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  await openPage(page, '?speed=10');
  await page.locator('.type-button').click();
  await type(page, 'BLPOP b 0', 'no reply yet');
  await node(page, 'n1').click();
  await page.getByRole('menuitem', { name: /^Kill/ }).click();
  await expect(answer(page)).toContainText('because n1 died. Send it again.');
  const counters = await page.locator('.counters').boundingBox();
  const place = await answer(page).boundingBox();
  expect(counters && place && counters.y + counters.height <= place.y).toBe(true);
  await page.locator('.type-button').click();
  await expect(answer(page).locator('.answer-lines')).toHaveCSS('opacity', '0');
});

for (const height of [844, 667])
  test(`on a phone, an advised line replaces the counters until the field closes: ${height} px`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 390, height });
    await openPage(page, '?t=2s&autoplay=no');
    await page.locator('.type-button').click();
    await type(page, 'SET name Ada Lovelace', 'syntax error');
    const advice = page.locator('.answer-advice');
    const edgesOf = (part: Locator) =>
      part.evaluate((each) => each.getBoundingClientRect().toJSON() as DOMRect);
    const button = await edgesOf(advice);
    const status = await edgesOf(page.locator('.status-line > :first-child'));
    expect(button.left).toBeLessThanOrEqual(status.left);
    expect(button.right).toBeGreaterThanOrEqual(status.right);
    const gap = (await edgesOf(field(page))).top - (await edgesOf(answer(page))).bottom;
    expect(gap).toBeGreaterThanOrEqual(4); // the field's focus ring
    await page.locator('.type-button').click();
    await expect(advice).toBeHidden();
  });

test('the up arrow recalls the last line, with the caret at its end', async ({ page }) => {
  await openPage(page, '?t=2s&autoplay=no');
  await type(page, 'GET name', '(nil)');
  await field(page).press('ArrowUp');
  await page.keyboard.type('s');
  await expect(field(page)).toHaveValue('GET names');
});
