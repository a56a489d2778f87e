// Where lines break: never within a word or between counters, and no result is cut off.
import {
  expect,
  jumpTo,
  nightlyUnless,
  openDrawer,
  openPage,
  openTool,
  test,
  typeInKeyField,
} from '../fixtures.ts';

for (const lang of ['en', 'ko'])
  test(`a term stays with its ending at any width: ${lang}${nightlyUnless(lang === 'ko')}`, async ({
    page,
  }) => {
    await openPage(page, `?lesson=sentinels&lang=${lang}`);
    await expect(page.locator('.prose .term').first()).toBeVisible();
    const drops = await page.locator('.prose .term').evaluateAll((terms) =>
      terms.flatMap((term) => {
        const ending = term.nextSibling;
        const paragraph = term.closest('p');
        if (!ending || !paragraph || !/^\S/.test(ending.textContent ?? '')) return [];
        const letter = new Range();
        letter.setStart(ending, 0);
        letter.setEnd(ending, 1);
        return Array.from({ length: 200 }, (_, more) => {
          paragraph.style.width = `${140 + more}px`;
          return letter.getBoundingClientRect().top - term.getBoundingClientRect().top;
        });
      }),
    );
    expect(drops).not.toEqual([]);
    expect(Math.max(...drops)).toBeLessThan(10);
  });

const outages = [
  { rows: [2], faults: 'kill n1' },
  { rows: [2, 2], faults: 'kill n2\nrun for=650s\nkill n1' },
];

for (const lang of ['en', 'ko'])
  for (const { rows, faults } of outages)
    test(`long counters stand in rows of ${rows.join(' and ')}, each on one line: ${lang}${nightlyUnless(lang === 'ko')}`, async ({
      page,
    }) => {
      await openPage(page, `?autoplay=no&lang=${lang}`);
      await expect(page.locator('.chapter').first()).toBeVisible();
      await page.evaluate((text) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData('text', text);
        document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
      }, `replication replicas=1 min-replicas-to-write=1 rate=2 reads=50%\nrun until=2s\n${faults}\nrun until=1370s`);
      await expect(page.locator('[data-node]')).toHaveCount(2);
      await page.locator('.strip').press('End');
      await expect(page.locator('.counter dd').first()).toHaveText(/^22\D+48/);
      for (const [width, height] of [
        [1440, 900],
        [1366, 768],
        [390, 720],
      ] as const) {
        await page.setViewportSize({ width, height });
        await expect(page.locator(width === 390 ? '.status-line .counters' : '.counters')).toBeVisible();
        const counters = await page.locator('.counter:visible').evaluateAll((all) =>
          all.map((each) => ({
            top: each.getBoundingClientRect().top,
            name: each.querySelector('dt')?.clientHeight ?? 0,
            hidden: (each.querySelector('dd')?.scrollWidth ?? 0) - each.clientWidth,
          })),
        );
        const tops = [...new Set(counters.map(({ top }) => top))];
        if (width > 560)
          expect(tops.map((at) => counters.filter(({ top }) => top === at).length)).toEqual(rows);
        for (const counter of await page.locator('.counter:visible').all())
          await expect(counter).toBeInViewport({ ratio: 0.95 });
        expect(Math.max(...counters.map(({ name }) => name))).toBeLessThan(26);
        expect(Math.max(...counters.map(({ hidden }) => hidden))).toBeLessThan(2);
      }
    });

for (const lang of ['en', 'ko'])
  test(`the trap of the upgrade is told whole on a phone: ${lang}${nightlyUnless(lang === 'ko')}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 360, height: 720 });
    await openPage(page, `?scenario=upgrade&t=9s&autoplay=no&lang=${lang}`);
    const line = page.locator('.sentence > .quiet');
    await expect(line).toContainText('Valkey 9.1');
    expect(await line.evaluate((each) => each.scrollHeight - each.clientHeight)).toBeLessThan(4);
  });

test('two worlds on a phone show their whole sentences', async ({ page }) => {
  await openPage(page, '?scenario=three-masters&seed=7&speed=10&autoplay=no&t=2s');
  await page.getByRole('button', { name: 'Kill n1' }).first().click();
  await openTool(page, 'Compare');
  await page.getByRole('button', { name: 'No replicas' }).click();
  await expect(page.locator('.other-pane [data-node]')).toHaveCount(3);
  await jumpTo(page, 'n4 becomes master');
  await page.setViewportSize({ width: 390, height: 720 });
  const hidden = await page
    .locator('.sentence, .sentence > p')
    .evaluateAll((all) => all.map((each) => each.scrollHeight - each.clientHeight));
  expect(Math.max(...hidden)).toBeLessThan(4);
});

test('two worlds on a phone show their whole names, and no answer covers a ring', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 720 });
  await openPage(page, '?scenario=partition&compare=guarded&view=ring&t=3s&autoplay=no');
  await typeInKeyField(page, 'SET name Ada');
  await expect(page.locator('.field-answer')).toContainText(/OK.*OK/);
  const hidden = await page
    .locator('.world-name')
    .evaluateAll((all) =>
      all.flatMap((each) => [each.scrollWidth - each.clientWidth, each.scrollHeight - each.clientHeight]),
    );
  expect.soft(Math.max(...hidden)).toBeLessThan(2);
  await page.setViewportSize({ width: 390, height: 620 }); // too low for one ring above the other
  await expect(page.locator('.hs-pill')).toHaveCount(0);
  await page.setViewportSize({ width: 820, height: 1180 });
  await expect(page.locator('.hs-client')).toHaveText(['clients', 'clients']);
});

test('two worlds fit a laptop and a tablet', async ({ page }) => {
  await openPage(page, '?scenario=sentinel&compare=three-masters&autoplay=no');
  await test.step('two worlds on a laptop both have labels', async () => {
    await page.setViewportSize({ width: 1366, height: 768 });
    for (const stage of [0, 1].map((at) => page.locator('.hs-stage').nth(at))) {
      await expect(stage.locator('.hs-strip').nth(1)).toBeAttached();
      await expect(stage.locator('.hs-label')).toHaveCount(await stage.locator('.hs-strip').count());
    }
  });
  await test.step('two worlds on a laptop or a tablet show their whole sentences', async () => {
    await expect(page.locator('.sentence > .quiet')).toHaveCount(2);
    for (const size of [
      { width: 1366, height: 768 },
      { width: 820, height: 1180 },
    ]) {
      await page.setViewportSize(size);
      const hidden = await page
        .locator('.sentence, .sentence > p')
        .evaluateAll((all) => all.map((each) => each.scrollHeight - each.clientHeight));
      expect(Math.max(...hidden)).toBeLessThan(4);
    }
  });
});

test('the drawer shows no sentence without its title', async ({ page }, info) => {
  await page.setViewportSize({ width: 390, height: 720 });
  await openPage(page, '?lang=ko&scenario=split-brain&t=20s');
  await expect(page.locator('.next-steps > button').first()).toBeInViewport({ ratio: 1 });
  await openDrawer(page);
  await page.screenshot({ path: info.outputPath('drawer.png') });
  const halves = () =>
    page.locator('.chapter').evaluateAll((chapters) => {
      const edge = document.querySelector('#panel')?.getBoundingClientRect().top ?? 0;
      return chapters
        .filter((chapter) => (chapter.firstElementChild ?? chapter).getBoundingClientRect().top < edge - 1)
        .flatMap((chapter) => Array.from(chapter.children))
        .filter((part) => part.getBoundingClientRect().bottom > edge + 1)
        .map((part) => part.textContent);
    });
  await expect.poll(halves).toEqual([]);
});
