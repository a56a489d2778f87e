// A teacher pastes what a class has handed in, and each run is replayed on the page.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../scripts/install.mjs';
import { create } from '../../src/engine';
import { printHandedIn } from '../../src/lessons/handedIn';
import { parseLesson } from '../../src/lessons/parse';
import { scriptOf } from '../../src/lessons/script';
import { RULES } from '../../src/runs/share/rules';
import { isMistake, runTranscript } from '../../src/runs/transcript';
import { expect, openPage, seriousViolations, test } from './fixtures';

/** What a student with this number hands in, with or without having solved the task. */
async function linkOf(site: string, seed: number, solved: boolean): Promise<string> {
  const lesson = parseLesson(readFileSync(join(root, 'src/lessons/en/lost.md'), 'utf8'));
  const parts = isMistake(lesson) ? [] : lesson.parts;
  const number = parts.findIndex(({ steps }) => steps.some(({ challenge }) => challenge)) + 1;
  const part = parts[number - 1];
  if (!part) throw new Error('lost.md has no task');
  const script = scriptOf(part, { steps: part.steps.length, solved, seed });
  if (isMistake(script)) throw new Error(script.message);
  const finished = runTranscript(script, {
    create: ({ config }, listener) => create(config, seed, { listener }),
  });
  if (isMistake(finished)) throw new Error(finished.message);
  const { triple, hash } = finished;
  const view = { playing: false, speed: 1, director: true, selection: null, panels: [] };
  const run = { ...triple, rules: RULES, at: triple.end, hash, view };
  return (await printHandedIn(site, { version: 1, lesson: 'lost', part: number, said: [1] }, run)) ?? '';
}

test('pasted links become rows, one after the other, and the table can be copied', async ({
  page,
  context,
  site,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const solved = await linkOf(site, 11, true);
  await openPage(page, '?class');
  const dialog = page.getByRole('dialog', { name: 'What your class has handed in' });
  await dialog
    .getByLabel('Links')
    .fill(
      `Ada\t${solved}\nGrace\t${await linkOf(site, 12, false)}\nLin\t${solved}\nMax\t${solved.slice(0, 150)}`,
    );
  const row = (number: number) => dialog.locator('tbody tr').nth(number - 1);
  await expect(row(1)).toContainText('Ada');
  await expect(row(1)).toContainText('reached');
  await expect(row(2)).toContainText('not reached', { timeout: 40_000 });
  await expect(row(3)).toContainText('the same run as row 1');
  await expect(row(4)).toContainText('the link was cut short');
  await expect(dialog).toContainText('4 of 4 checked');
  expect(await seriousViolations(page)).toEqual([]);
  await dialog.getByRole('button', { name: 'Copy as table' }).click();
  await expect(dialog).toContainText('The table is on the clipboard');
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  expect(copied.split('\n')[1]).toMatch(/^1\tAda\treached\t1 of \d+\t\d+\t11\t$/);
  await dialog.getByLabel('Links').fill('nothing');
  await expect(dialog).toContainText('There is no link in this text.');
});

test('a student hands in by names, and keeps the predictions when she enters her number @long', async ({
  page,
}) => {
  await page.addInitScript(() => sessionStorage.setItem('hashslot.predictions', '{"sentinels 2 null":1}'));
  const press = (name: string) => page.getByRole('button', { name }).first().click();
  const solve = async () => {
    await expect(page.getByText('Time stands still until you act.')).toBeVisible();
    await page.locator('[data-node="s1"]').click();
    await press('Bring s1 back');
    await expect(page.getByText('You did it.')).toBeVisible({ timeout: 30_000 });
  };
  await openPage(page, '?lesson=sentinels&step=task&speed=100');
  await solve();
  await page.getByLabel('Your number').fill('12');
  await page.getByLabel('Your number').press('Enter');
  await expect(page).toHaveURL(/step=4&seed=12/);
  await solve();
  await press('Copy link for your teacher');
  const link = await page.getByRole('textbox', { name: 'Hand it in' }).inputValue();
  expect(link).toContain('?handed=sentinels.task&v=4&said=-.one.-#');
  await openPage(page, '?class');
  await page.getByLabel('Links').fill(`Ada ${link}`);
  await expect(page.getByRole('dialog').getByRole('cell')).toHaveText([
    '1',
    'Ada',
    'reached',
    '1 of 3',
    '1',
    '12',
    '',
  ]);
});
