// A paused picture is the same for the person who played to it and for one who opens the link.
import { isDeepStrictEqual } from 'node:util';
import type { Page } from '@playwright/test';
import { expect, moving, node, openPage, test } from '../fixtures.ts';

test.use(moving);

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first();

/** The request, its rays and the ring, which need no particular size of the stage. */
const meaningOf = (page: Page) =>
  page
    .locator('.hs-ray, .hs-segment, .hs-client-detail, .hs-node')
    .evaluateAll((all) =>
      all.map(
        (each) =>
          ['class', 'data-server', 'data-service', 'aria-label']
            .map((name) => each.getAttribute(name))
            .join() + each.textContent,
      ),
    );

/** With all words, the places of nodes and rays, and the pixels of the messages. */
const pictureOf = async (page: Page) => [
  await meaningOf(page),
  await page
    .locator('.hs-stage')
    .evaluate((stage) => [
      stage.textContent,
      ...[...stage.querySelectorAll('.hs-node, .hs-ray .hs-head')].map(
        (each) => each.getAttribute('transform') ?? each.getAttribute('d'),
      ),
      ...[...stage.querySelectorAll('canvas')].map((canvas) => canvas.toDataURL()),
    ]),
];

test('a failover that was played fast and paused looks the same from its link', async ({ page, context }) => {
  await openPage(page, '?t=2s&autoplay=no&speed=20');
  await button(page, 'Kill n1').click();
  await button(page, 'Play').click();
  await expect(node(page, 'n4')).toHaveAttribute('data-role', 'master');
  await button(page, 'Pause').click();
  await expect(button(page, 'Play')).toBeVisible();
  await expect(page.locator('.hs-ray-again[data-server="n1"]')).toHaveCount(0);

  await button(page, 'Share').click();
  const field = page.getByRole('textbox', { name: 'Link to this run' });
  await expect(field).toHaveValue(/#d1:/);
  const { hash } = new URL(await field.inputValue());
  await page.keyboard.press('Escape');
  const reader = await context.newPage();
  for (const [file, read] of [
    ['index.html', pictureOf],
    ['embed.html', meaningOf],
  ] as const) {
    await openPage(reader, `${file}?autoplay=no${hash}`);
    await expect
      .poll(async () => {
        const [own, linked] = [await read(page), await read(reader)];
        return isDeepStrictEqual(own, linked) ? null : { own, linked };
      })
      .toBeNull();
  }
});
