// The screenshots in docs/ show today's page. Each is stored with its accessibility tree, and only the trees are compared,
// so fonts and pixels do not matter. "Write the manual" in CONTRIBUTING.md says how to take them again.
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { root } from '../../../scripts/install.mjs';
import { previewPath, previewFigureByTopic } from '../../../src/site/template/metadata.ts';
import { expect, jumpTo, menuItem, node, openPage, test } from '../fixtures.ts';
import { labelParts, parts } from './partLabels.ts';

test.use({ viewport: { width: 1180, height: 740 } });

const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true }).first();

/** The view switch is a row of buttons or a select, whichever fits in the font. */
const VIEW_SWITCH = /^( *)- (?:group|combobox) "(?:View|보기)":(?:\n\1 .*)*\n/m;

/** Without announcements and the current speed, which depend on real time, and without the test's own address. */
async function outlineOf(part: Locator): Promise<string> {
  const lines = (await part.ariaSnapshot()).replace(VIEW_SWITCH, '').split('\n');
  return `${lines.filter((line) => !/- status|×|slow motion|슬로 모션|url: http/.test(line)).join('\n')}\n`;
}

async function savePicture(name: string, part: Locator): Promise<string> {
  const page = part.page();
  await page.mouse.move(0, 0);
  let outline = '';
  const isSettled = async (): Promise<boolean> => outline === (outline = await outlineOf(part));
  await expect.poll(isSettled, { intervals: [1500] }).toBe(true);
  const box = await part.boundingBox();
  if (!box) throw new Error(`${name} is not visible`);
  const chromium = await page.context().newCDPSession(page); // for WebP, which is much smaller than PNG
  const { data } = await chromium.send('Page.captureScreenshot', {
    format: 'webp',
    quality: 88,
    clip: { ...box, scale: 1 },
  });
  writeFileSync(join(root, `docs/pictures/${name}.webp`), data, 'base64');
  return outline;
}

const isUpdating = (): boolean => ['all', 'changed'].includes(test.info().config.updateSnapshots);

async function expectPicture(name: string, part: Locator): Promise<void> {
  const stored = join(root, `e2e/docs/pictures/${name}.txt`);
  if (isUpdating()) writeFileSync(stored, await savePicture(name, part));
  const message = `docs/pictures/${name}.webp is up to date (see "Write the manual" in CONTRIBUTING.md)`;
  await expect.poll(() => outlineOf(part), { message }).toBe(readFileSync(stored, 'utf8'));
}

async function switchToKorean(page: Page): Promise<void> {
  await button(page, 'Menu').click();
  await page.getByLabel('Language').selectOption('ko');
  await expect(page.locator('html')).toHaveAttribute('lang', 'ko');
  if (await page.getByLabel('언어').isVisible()) await button(page, '메뉴').click();
}

test('the labelled picture of the page has the parts that the guide lists', async ({ page }) => {
  const listedIn = (guide: string) =>
    readFileSync(join(root, guide), 'utf8').match(/(?<=^\d\. \*\*)[^*]+(?=\.\*\*)/gm);
  await openPage(page, '?scenario=three-masters&t=2s&autoplay=no');
  await button(page, 'Kill n1').click();
  await jumpTo(page, 'n4 becomes master');
  await page.getByRole('slider', { name: 'Timeline' }).press('ArrowRight');
  await expect(page.getByText('No acknowledged write was lost').first()).toBeVisible();
  await page.getByRole('slider', { name: 'Timeline' }).blur();
  await expect(button(page, 'Bring n1 back')).toBeVisible();
  await labelParts(page, 'en');
  await expectPicture('page', page.locator('body'));
  await switchToKorean(page);
  await labelParts(page, 'ko');
  await expectPicture('page-ko', page.locator('body'));
  expect(listedIn('docs/guide.md')).toEqual(parts.map(({ en }) => en));
  expect(listedIn('docs/ko/guide.md')).toEqual(parts.map(({ ko }) => ko));
});

test("the picture of the design board, after the steps of the board's page", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 860 });
  const untilScored = () => expect(page.locator('.workbench[data-status="done"]')).toBeVisible();
  const drag = (name: string, zone: number) =>
    button(page, name).dragTo(page.locator(`[data-zone="z${zone}"]`));
  await page.goto('?design&deployment=standalone');
  await page.getByRole('radio', { name: 'log' }).click();
  await drag('Add a replica', 2);
  for (const zone of [1, 2, 3]) await drag('Add a sentinel', zone);
  await untilScored();
  await page.reload(); // forgets the totals of earlier designs, which depend on how fast those were scored
  await untilScored();
  await expectPicture('board', page.locator('body'));
  await switchToKorean(page);
  await expectPicture('board-ko', page.locator('body'));
});

test('the pictures of the guide: kill a master, ask why, rewind and try something else', async ({ page }) => {
  await openPage(page, '?scenario=three-masters&t=2s&autoplay=no');
  await button(page, 'Kill n1').click();
  await jumpTo(page, 'n1 is suspected');
  await jumpTo(page, 'n1 has failed');
  await button(page, 'The masters agree: n1 has failed (FAIL)').click();
  await button(page, /^Why\? n2 marks n1/).click();
  await expect(page.getByRole('list', { name: 'Because' })).toContainText('you killed n1');
  await expectPicture('why', page.getByRole('tabpanel', { name: 'Story' }));

  await page.getByRole('slider', { name: 'Timeline' }).press('5');
  await expect(page.locator('.transport .clock')).toHaveText('0:04.3');
  await node(page, 'n4').click();
  await menuItem(page, 'Kill n4').click();
  await page.locator('.time-end > button').click();
  await expect(button(page, 'Switch to “The first run”')).toBeVisible();
  await expectPicture('versions', page.locator('body'));
});

test("the picture of the editor's page", async ({ page }) => {
  await page.goto('editor/?example=hash-tags');
  await expect(page.getByRole('button', { name: 'Copy picture' })).toBeEnabled();
  await expectPicture('editor', page.locator('body'));
});

test("the picture of a comparison's result", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 860 });
  await openPage(page, '?scenario=sentinel&compare=three-masters&t=2s&autoplay=no');
  await button(page, 'Kill n1').click();
  await expect(page.locator('[data-node="n1"][data-process="dead"]')).toHaveCount(2);
  await button(page, 'Skip to the result').click();
  const card = page.getByRole('region', { name: 'Result', exact: true });
  await expect(card).toContainText('other runs:');
  await expectPicture('result', page.locator('body'));
});

test('the link previews are the figures of the gallery', async ({ page }) => {
  await page.setViewportSize({ width: 1200, height: 630 });
  const stored = join(root, 'e2e/docs/pictures/previews.txt');
  let hashes = '';
  for (const name of new Set(Object.values(previewFigureByTopic))) {
    const svg = readFileSync(join(root, `dist/editor/gallery/en/${name}.svg`));
    hashes += `${name} ${createHash('sha256').update(svg).digest('hex').slice(0, 12)}\n`;
    if (!isUpdating()) continue;
    await page.setContent(
      `<body style="margin: 0; background: #fbfaf7"><img style="display: block; margin: 15px auto; object-fit: contain" width="1140" height="600" src="data:image/svg+xml;base64,${svg.toString('base64')}">`,
    );
    await page.screenshot({ path: join(root, 'public', previewPath(name)) });
  }
  if (isUpdating()) writeFileSync(stored, hashes);
  expect(hashes, 'the previews are up to date (see "Write the manual" in CONTRIBUTING.md)').toBe(
    readFileSync(stored, 'utf8'),
  );
});
