// A low phone: what a person needs next is in sight, and words on the stage are whole and near what they name.
import type { Locator, Page } from '@playwright/test';
import {
  chooseInMenu,
  expect,
  nightlyUnless,
  node,
  openDetailsOf,
  openDrawer,
  openPage,
  openTool,
  test,
  typeInKeyField,
} from '../fixtures.ts';

test.use({ viewport: { width: 390, height: 720 } });

/** Px between a node and the nearest label. */
const gapToLabel = (page: Page, name: string): Promise<number> =>
  node(page, name).evaluate((element) => {
    const own = (element.querySelector('text') ?? element).getBoundingClientRect();
    const x = own.x + own.width / 2;
    const y = own.y + own.height / 2;
    const gaps = [...document.querySelectorAll('.hs-label')].map((label) => {
      const { left, right, top, bottom } = label.getBoundingClientRect();
      return Math.hypot(Math.max(left - x, x - right, 0), Math.max(top - y, y - bottom, 0));
    });
    return Math.min(...gaps);
  });

for (const lang of ['en', 'ko']) {
  test(`the main button shows a long suggestion whole: ${lang}${nightlyUnless(lang === 'en')}`, async ({
    page,
  }) => {
    await openPage(page, `?scenario=split-brain-limited&t=18s&autoplay=no&lang=${lang}`);
    const main = page.locator('.next-steps button');
    await expect(main).toContainText('(');
    await expect(main).toBeInViewport({ ratio: 1 });
    expect(await main.evaluate((each) => each.scrollHeight - each.clientHeight)).toBeLessThan(2);
  });

  test(`the label of a sentinel stands near it: ${lang}${nightlyUnless(lang === 'en')}`, async ({ page }) => {
    await openPage(page, `?scenario=sentinel&view=ring&autoplay=no&lang=${lang}`);
    await expect(page.locator('.hs-label')).toHaveCount(6);
    for (const name of ['s1', 's2', 's3']) expect(await gapToLabel(page, name), name).toBeLessThan(36);
  });

  test(`two worlds have whole words in their centres: ${lang}${nightlyUnless(lang === 'en')}`, async ({
    page,
  }) => {
    const centres = page.locator('.hs-client');
    await openPage(page, `?scenario=sentinel&compare=three-masters&view=ring&autoplay=no&lang=${lang}`);
    await expect(centres).toHaveText([/^[^…]+$/, /^[^…]+$/]);
    await openPage(page, `?scenario=three-masters&compare=guarded&t=0s&autoplay=no&lang=${lang}`);
    await expect(centres).toHaveText([/^[^…]+$/, /^[^…]+$/]);
  });
}

/** The chapters that are whole between the tabs and the lower edge. */
const chaptersInSight = (page: Page): Promise<number> =>
  page.locator('.chapter').evaluateAll((chapters) => {
    const edge = document.querySelector('.tabs')?.getBoundingClientRect().bottom ?? 0;
    return chapters
      .map((chapter) => chapter.getBoundingClientRect())
      .filter(({ top, bottom }) => top > edge - 1 && bottom < innerHeight + 1).length;
  });

for (const more of ['', '&version=valkey&compare=redis-8.8'])
  test(`the drawer shows the end of the story, and more of it when pulled up${more}`, async ({ page }) => {
    await openPage(page, `?scenario=partition&t=25s&autoplay=no${more}`);
    const heal = page.locator('.next-steps button').first();
    const expectInSight = async (chapters: number) => {
      await expect.poll(() => chaptersInSight(page)).toBeGreaterThanOrEqual(chapters);
      await expect(heal).toBeInViewport({ ratio: 1 });
    };
    await expect(heal).toContainText('Heal');
    await openDrawer(page);
    await expectInSight(1);
    await page.locator('.grip').click();
    await expectInSight(3);
  });

test('"Details" in the menu of a node raises the drawer', async ({ page }) => {
  await openPage(page, '?scenario=sentinel&autoplay=no');
  await openDetailsOf(page, 'n2');
  await expect(page.locator('.panels')).toHaveAttribute('data-panel', 'details');
  await expect(page.getByRole('tabpanel')).toBeInViewport();
});

test('the loss of a followed key is told in full, also above an open drawer', async ({ page }) => {
  await openPage(page, '?scenario=alone&t=1s&speed=1');
  await typeInKeyField(page, 'XADD waiting:jobs:log * a 1');
  await expect(page.locator('.field-answer')).toContainText(/\d+-0/);
  for (const name of ['Kill n1', 'Bring n1 back']) {
    await node(page, 'n1').click();
    await page.locator('.node-menu').getByRole('menuitem', { name }).click();
  }
  const sentence = page.locator('.sentence');
  await expect(sentence).toContainText('Your write to waiting:jobs:log is lost');
  const cutOff = (selector: string) =>
    page.locator(selector).evaluate((element) => element.scrollHeight - element.clientHeight);
  expect(await cutOff('.sentence > .quiet')).toBeLessThanOrEqual(1);
  await page.setViewportSize({ width: 390, height: 660 });
  await openDrawer(page);
  await expect(sentence).toMatchAriaSnapshot(
    '- text: /Your write to waiting:jobs:log is lost.*writes are lost/',
  );
  expect(await cutOff('.sentence')).toBe(0);
});

/** Opens the copy of a served run with these actions. */
async function openCopy(page: Page, ...actions: readonly string[]): Promise<void> {
  const text = [
    '# Hashslot, rules 4: hash 0123456789abcdef at 15000ms',
    'cluster cluster-node-timeout=2000 rate=0 seed=7',
    'at 1s socket 1 open n2',
    ...actions,
    'run until=15s',
  ].join('\n');
  await openPage(page, '?autoplay=no');
  await chooseInMenu(page, 'Share');
  await page
    .locator('input[type="file"]')
    .setInputFiles({ name: 'copy.txt', mimeType: 'text/plain', buffer: Buffer.from(text) });
  await expect(page.locator('.notice')).toContainText('hash');
  await page.locator('.notice').getByRole('button', { name: 'Close' }).click(); // the hash is made up
}

/** Expects that an element is on the screen, and that nothing covers its upper or lower edge. */
const expectUncovered = (part: Locator): Promise<void> =>
  expect
    .poll(() =>
      part.evaluate((element) => {
        const { left, right, top, bottom } = element.getBoundingClientRect();
        return [top + 2, bottom - 2].every((y) =>
          element.contains(document.elementFromPoint((left + right) / 2, y)),
        );
      }),
    )
    .toBe(true);

test('a served run has its main button in sight, and a tool gets room', async ({ page }) => {
  await openCopy(page, 'at 2s cut n4 | *', 'at 5s kill n1');
  await expectUncovered(page.locator('.next-steps button'));
  for (const tool of ['Writes', 'Compare']) {
    await openTool(page, tool);
    await expect(page.locator('#panel button').first(), tool).toBeInViewport({ ratio: 1 });
    await page.locator('.tool-head').getByRole('button', { name: 'Close' }).click();
    await expect(page.locator('.panels')).toBeHidden();
  }
});

test('a link that is chosen shows its button', async ({ page }) => {
  await openPage(page, '?autoplay=no&t=3s');
  await page.locator('svg [data-link]').first().press('Enter');
  await expect(page.getByRole('menuitem', { name: 'Cut it' })).toBeInViewport({ ratio: 1 });
});

test('a command in a hint goes into the terminal with one tap, and is not sent', async ({ page }) => {
  await openPage(page, '?lesson=lock&step=task');
  for (const _ of [1, 2]) await page.getByRole('button', { name: 'Give me a hint' }).click();
  await expect(page.getByLabel('Send to')).toHaveValue('n4'); // the server of the goal
  await page
    .locator('.brief')
    .getByRole('button', { name: /^Put into the terminal/ })
    .click(); // not a key alone
  const line = page.getByLabel('Line for Terminal');
  await expect(line).toHaveValue(/^EVAL "if .* 1 lock:job Ada$/);
  await expectUncovered(line);
  await expect(page.getByRole('log')).toBeEmpty();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('log')).toContainText('(integer) 0');
  await expect(page.getByRole('button', { name: 'Skip 5 s' })).not.toHaveCSS('padding-left', '0px');
});

test('after a failover, the drawer shows the last steps above the main button', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openPage(page, '?speed=10');
  await page.getByRole('button', { name: 'Kill n1' }).click();
  await openDrawer(page);
  const main = page.locator('.guide .primary');
  await expect(main).toHaveText(['Bring n1 back']);
  await expect(main).toBeInViewport({ ratio: 0.95 });
  await expect(page.locator('.chapter-title').nth(-2)).toBeInViewport({ ratio: 1 });
  await expectUncovered(page.locator('.chapter-title').last());
  for (const name of ['Close', 'More about time'])
    await page.getByRole('button', { name, exact: true }).click();
  await page.getByRole('menuitem', { name: /^Undo/ }).click();
  await page.getByRole('button', { name: 'More about time' }).click();
  await expect(page.getByRole('menuitem', { name: /^Redo/ })).toBeVisible();
});
