// What only a browser can tell of the Settings tab: that choices stay on one line, and what keys do in a list.
import { expect, nightlyUnless, openPage, test } from '../fixtures.ts';

for (const [lang, tab] of [
  ['en', 'Settings'],
  ['ko', '설정'],
] as const)
  test(`no choices wrap or overflow, and the config name is below the label: ${lang}${nightlyUnless(lang === 'en')}`, async ({
    page,
  }) => {
    await openPage(page, `?scenario=cache-cluster&autoplay=no&lang=${lang}`);
    await page.getByRole('tab', { name: tab }).click();
    await expect(page.locator('[data-setting="disk"] select')).toBeVisible();
    await expect(page.locator('[data-setting="maxLag"] .segmented')).toBeVisible();
    const faulty = await page.locator('[data-setting]').evaluateAll((rows) =>
      rows
        .filter((row) => {
          const [label, code] = [...row.querySelectorAll(':scope > :is(span, code)')].map((each) =>
            each.getBoundingClientRect(),
          );
          const tops = [...row.querySelectorAll('label')].map((each) => each.getBoundingClientRect().top);
          const overflows = [...row.querySelectorAll('div')].some((box) => box.scrollWidth > box.clientWidth);
          return new Set(tops).size > 1 || overflows || (label && code && code.top < label.bottom);
        })
        .map((row) => row.getAttribute('data-setting')),
    );
    expect(faulty).toEqual([]);
  });

test('the arrow keys pass "nothing" in the list of On disk, and only Enter applies a value', async ({
  page,
}) => {
  await openPage(page, '?autoplay=no&t=1s');
  await page.getByRole('tab', { name: 'Settings' }).click();
  const row = page.locator('[data-setting="disk"]');
  const list = row.getByRole('combobox', { name: 'On disk' });
  for (const key of ['ArrowUp', 'ArrowDown', 'ArrowDown', 'ArrowDown']) await list.press(key);
  await expect(list).toHaveValue('every write (AOF)');
  await expect(row.getByRole('status')).toHaveText('Press Enter to apply it.');
  await expect(row.getByRole('alert')).toBeHidden();
  await list.press('Enter');
  await expect(page.locator('.headline').first()).toContainText(/appendonly|AOF/);
  await expect(list).toBeFocused();
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(list).toHaveValue('rare snapshots');
});
