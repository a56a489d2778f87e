// The key field, its answer and the chips of a followed key keep out of each other's way.
import { expect, node, openPage, test } from '../fixtures.ts';

for (const viewport of [
  { width: 1366, height: 800 },
  { width: 390, height: 844 },
])
  test(`the picture holds still under every kind of answer: ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openPage(page, '?t=2s&autoplay=no');
    const answer = page.locator('.field-answer');
    const field = page.getByRole('combobox', { name: 'Try a key or a command' });
    const box = await page.locator('.stage-frame').boundingBox();
    if (viewport.width < 560) await page.locator('.type-button').click();
    for (const [line, text] of [
      ['CLUSTER FAILOVER', /^CLUSTER FAILOVER → ERR .* n1 answered/],
      ['SET name "Ada L', /not sent A quote is not closed/],
      ['SET name “Ada L”', /Use straight quotes/],
      ['sett a b', /unknown command .* Did you mean SET\?/],
      ['MSET owner 1 name 2', /→ CROSSSLOT .* same hash tag/],
    ] as const) {
      await field.fill(line);
      await field.press('Enter');
      await expect(answer).toHaveText(text);
      expect(await page.locator('.stage-frame').boundingBox()).toEqual(box);
    }
  });

test("a node's menu lies above the field", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openPage(page, '?scenario=upgrade&t=5s&autoplay=no');
  await node(page, 'n5').click();
  const more = page.locator('.node-menu').getByRole('menuitem', { name: 'More' });
  await more.click();
  await expect(more).toBeHidden();
});

test('a chip stays when its value changes, and a long reply covers neither it nor the red button', async ({
  page,
}) => {
  await page.setViewportSize({ width: 820, height: 1180 });
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  const copy = [
    '# Hashslot, rules 4: hash 0123456789abcdef at 40000ms',
    'sentinel down-after-milliseconds=2000 rate=0 seed=7',
    'at 1s socket 1 open s1',
    'at 2s cut n1 | n2 n3 s1 s2 s3',
    'at 9s heal',
    'run until=40s',
  ];
  await openPage(page, '?autoplay=no');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const file = { name: 'copy.txt', mimeType: 'text/plain', buffer: Buffer.from(copy.join('\n')) };
  await page.locator('input[type="file"]').setInputFiles(file);
  await expect(page.locator('.clock')).toHaveText('0:40.0');
  await expect(node(page, 'n3')).toHaveAttribute('data-role', 'master');
  const field = page.getByRole('combobox', { name: 'Try a key or a command' });
  const type = (line: string) => field.fill(line).then(() => field.press('Enter'));
  const chip = page.locator('[data-chip="n2"]');
  await type('SET lock old');
  await expect(chip).toContainText('old');
  await expect(chip).not.toHaveAttribute('opacity');
  await chip.evaluate((element) =>
    new MutationObserver(() => element.setAttribute('data-faded', '')).observe(element, {
      attributeFilter: ['opacity'],
    }),
  );
  await type(`SET lock ${'0123456789'.repeat(9)}`);
  await expect(chip).toContainText('0123');
  await expect.soft(chip).not.toHaveAttribute('data-faded');
  await type('GET lock');
  await expect(page.locator('.field-answer')).toContainText('0123');
  const form = await page.locator('.key-field').boundingBox();
  for (const other of [page.locator('[data-chip="n3"]'), page.locator('.prompt')]) {
    const box = await other.boundingBox();
    expect.soft(box && form && (box.y + box.height <= form.y || box.x >= form.x + form.width)).toBe(true);
  }
});
