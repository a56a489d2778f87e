// Handing in and the teacher's table, where layout and axe matter. e2e/components/learn/class.test.ts has the rest.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { root } from '../../../scripts/install.mjs';
import { printLessonLink } from '../../../src/runs/share/codec.ts';
import { expect, menuItem, node, openPage, seriousViolations, test } from '../fixtures.ts';
import { restoreStorage } from '../sharing/releasedData.ts';

const data = (name: string): string => readFileSync(join(root, 'src/lessons/testdata', name), 'utf8');

const press = (page: Page, name: string) => page.getByRole('button', { name }).first().click();
const rowsOf = (page: Page) => page.locator('.handed-rows tbody tr');

test('nothing in the table of a class keeps people out', async ({ page }) => {
  const [ada = '', grace = ''] = data('class-rules-3.txt').match(/(?<=^(?:Ada|Grace) ).*/gm) ?? [];
  await openPage(page, '?class&autoplay=no');
  await page.getByLabel('Links').fill(`Ada\t${ada}\nGrace\t${grace}\nLin\t${ada}\nMax\t${ada.slice(0, 150)}`);
  await expect(page.getByRole('dialog')).toContainText('4 of 4 checked');
  await page.getByText('Who is in the class').click();
  await page.getByRole('dialog').getByLabel('Names').fill('Ada, Grace, Lin, Max, Zoe');
  await expect(rowsOf(page)).toHaveCount(5);
  expect(await seriousViolations(page)).toEqual([]);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 720 } });

  test('a solved task has Hand in in sight, and nothing keeps the next student out', async ({ page }) => {
    await openPage(page, `?speed=100&step=2&seed=3#${await printLessonLink(data('own-lesson.txt'))}`);
    await expect(page.locator('.goal')).toBeVisible();
    await node(page, 'n1').click();
    await menuItem(page, /^Kill n1/).click();
    await expect(page.getByText('You did it.')).toBeVisible();
    await expect(page.locator('.lesson-actions').getByRole('button', { name: 'Hand in' })).toBeInViewport();
    await press(page, 'Hand in');
    await press(page, 'Begin as a new student');
    await expect(page.getByRole('button', { name: 'Erase and begin' })).toBeVisible();
    expect(await seriousViolations(page)).toEqual([]);
  });

  test('the links that were handed in on this device become rows that are in sight', async ({ page }) => {
    await restoreStorage(page, 'rules-6-browser-storage.txt');
    await openPage(page, '?class&autoplay=no');
    await page.getByText('Handed in on this device (3)').click();
    await press(page, 'Check these links');
    await press(page, 'Check these links');
    await expect(rowsOf(page)).toHaveCount(3);
    await expect(rowsOf(page).first()).toBeInViewport();
  });
});

test('on a phone, the head of a table scrolls under the close button', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 400 });
  await openPage(page, '?class&autoplay=no');
  await page.getByRole('dialog').getByRole('textbox').first().fill(data('puzzle-three-students.txt'));
  await expect(rowsOf(page)).toHaveCount(3);
  const isOnTop = await page.getByRole('button', { name: 'Close', exact: true }).evaluate((close) => {
    const { x, y, width, height } = close.getBoundingClientRect();
    const head = document.querySelector('.handed-rows thead')?.getBoundingClientRect();
    close.closest('dialog')?.scrollBy(0, (head?.y ?? 0) - y);
    return close.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });
  expect(isOnTop).toBe(true);
});
