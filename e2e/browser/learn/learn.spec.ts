// Lessons as students take them: by keyboard alone, on a phone, on a slide.
import type { Page } from '@playwright/test';
import { printLessonLink } from '../../../src/runs/share/codec.ts';
import { expect, fastClock, mainButton, node, openPage, seriousViolations, test } from '../fixtures.ts';
import { byKeyboard } from './student.ts';
import { lesson } from './takeoverLesson.ts';

test.use(fastClock);

async function openLesson(page: Page, step: number): Promise<void> {
  await openPage(page, `?step=${step}&speed=100#${await printLessonLink(lesson)}`);
  await atStep(page, step);
}

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const atStep = (page: Page, step: number) =>
  expect(page.getByRole('img', { name: `Step ${step} of` })).toHaveCount(1);
const marked = (page: Page) => page.locator('.answer [data-right="true"]');

test('by keyboard alone a student predicts, sees what happens, and reads on where the step changes @quick', async ({
  page,
}) => {
  await openLesson(page, 2);
  await expect(button(page, 'Kill n1 and see')).toHaveCount(0); // first a prediction
  await page.getByRole('radio', { name: 'n4, its replica' }).focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Tab');
  await expect(button(page, 'Kill n1 and see')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.locator('.answer')).toBeFocused();
  await expect(page.locator('.answer')).toContainText('The masters have elected it.');
  await expect(page.locator('.answer')).toContainText(/You chose: nobody.*does not decide alone/);
  await expect(marked(page)).toContainText('n4, its replica');
  await expect(node(page, 'n4')).toHaveAttribute('data-role', 'master');
  await byKeyboard(button(page, 'Next')); // words that are explained stand before it
  await expect(page.getByRole('heading', { name: /^Your turn/ })).toBeFocused();
  expect(await seriousViolations(page)).toEqual([]);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('the picture has the height that the longest text of its part leaves', async ({ page }) => {
    await openPage(page, '?lesson=majority&step=both&speed=100');
    await page.getByRole('radio').first().check();
    const [picture, question, buttons] = await Promise.all(
      ['.lesson-picture', '.question', '.lesson-actions'].map((each) => page.locator(each).boundingBox()),
    );
    expect((buttons?.y ?? Infinity) - (question?.y ?? 0) - (question?.height ?? 0)).toBeLessThan(24);
    await mainButton(page).click();
    await expect(page.locator('.answer')).toBeInViewport({ ratio: 0.99 });
    expect(await page.locator('.lesson-picture').boundingBox()).toEqual(picture);
  });

  test('the answers of a step are in sight, in Korean', async ({ page }) => {
    await openPage(page, '?lesson=lost&step=2&seed=17&lang=ko');
    await expect(page.getByRole('radio').first()).toBeInViewport();
  });

  test('that a task is solved is in sight after a reload, and at a later visit', async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 720 });
    const address = '?lesson=cache&step=task&seed=17&speed=100';
    await openPage(page, address);
    await expect(page.locator('.goal')).toHaveAttribute('aria-busy', 'false');
    await expect(page.locator('.goal')).toContainText('n1 has more than 600 keys (now 0)');
    await page.getByRole('slider').fill('70');
    await expect(page.locator('.goal [data-holds="false"]')).toHaveText([/more than 190 requests/]);
    await page.getByRole('slider').fill('200');
    await expect.poll(() => page.evaluate(() => JSON.stringify(localStorage))).toContain('solved');
    await page.reload();
    await expect(page.getByText('You did it.')).toBeInViewport();
    await openPage(page, address);
    await expect(page.getByText('You have solved this task before')).toBeInViewport({ ratio: 1 });
    expect(await seriousViolations(page)).toEqual([]);
  });
});

test('with only Page Down, a teacher goes through a whole lesson in Present @quick', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPage(page, '?lesson=failover&speed=100');
  await page.keyboard.press('p');
  const click = async (...labels: string[]) => {
    for (const label of labels) {
      await expect(mainButton(page)).toHaveText(label);
      await page.keyboard.press('PageDown');
    }
  };
  await click('Kill n1', 'Next', 'Wait for the verdict', 'Next', 'Watch the election');
  await expect(marked(page)).toContainText('The masters n2 and n3');
  await click('Next');
  await expect(node(page, 'n4')).toHaveAttribute('data-role', 'master');
  await click('Start n1 again', 'Next', 'Give me a hint');
  await expect(page.getByText('or when you tell it to')).toBeVisible();
  await page.keyboard.press('PageUp');
  await expect(page.getByText('or when you tell it to')).toBeHidden();
  await click('Give me a hint');
  await page.getByLabel('Line for Terminal').focus(); // the clicker works from there, too
  await click('Give me a hint', 'Show one way', 'Do it for me');
  await expect(node(page, 'n4')).toHaveAttribute('data-role', 'replica');
  await click('Next lesson');
  await expect(page).toHaveURL(/lesson=cache.*present/);
  await expect(mainButton(page)).not.toHaveText('Next lesson');
  await page.keyboard.press('PageUp'); // that was one press too many
  await expect(page).toHaveURL(/lesson=failover/);
  await expect(mainButton(page)).toHaveText('Next lesson');
});

test('a teacher’s long text scrolls, while the picture, the answers and the button stay', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 720 });
  const long = lesson.replace('? n1 dies.', `${'A long story. '.repeat(200)}\n\nThe end.\n\n? n1 dies.`);
  await openPage(page, `?step=2#${await printLessonLink(long)}`);
  await page.locator('.lesson-pane').press('End');
  for (const part of [
    page.getByText('The end.'),
    node(page, 'n2'),
    page.locator('.question'),
    mainButton(page),
  ])
    await expect(part).toBeInViewport({ ratio: 0.95 });
});

test('a reload starts a task again, and says so', async ({ page }) => {
  const notice = page.getByText('The page was reloaded, so the task starts again.');
  await openPage(page, '?lesson=alone&step=task');
  await button(page, 'Cut the power to n1').click();
  await expect(node(page, 'n1')).toHaveAttribute('data-process', 'dead');
  await page.reload();
  await expect(notice).toBeVisible();
  await page.reload();
  await expect(page.locator('.goal')).toBeVisible();
  await expect(notice).toHaveCount(0);
});
