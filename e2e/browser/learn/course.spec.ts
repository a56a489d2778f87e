// Every lesson and case is done to its end, on a phone by touch and on a laptop by keyboard, from what the screen says.
// Before a merge, the keyboard does one lesson, and `npm run screens` walks others.
import type { Page } from '@playwright/test';
import { lessonNames } from '../../../src/runs/scenarios/lessonOrder.ts';
import { expect, fastClock, openPage, seriousViolations, test } from '../fixtures.ts';
import { byKeyboard, byTouch, takeLesson } from './student.ts';

test.use(fastClock);

const phone = { viewport: { width: 390, height: 720 }, hasTouch: true };
const laptop = { viewport: { width: 1366, height: 768 } };

/** The task of `gossip` must be typed within a simulated minute. */
const speedOf = (name: string): number => (name === 'gossip' ? 10 : 100);

for (const [way, device, press, query, praise, sample] of [
  ['by touch', phone, byTouch, 'lang=en', 'You did it.', null],
  ['by keyboard', laptop, byKeyboard, 'lang=ko&seed=12', '목표를 달성했습니다.', 'failover'],
] as const)
  test.describe(way, () => {
    test.use(device);
    for (const name of lessonNames.filter(
      (each) => each !== 'tour' && each !== 'shop' && !each.startsWith('puzzle-'),
    ))
      test(name === sample ? name : `${name} @nightly`, async ({ page }) => {
        await openPage(page, `?lesson=${name}&speed=${speedOf(name)}&${query}`);
        await takeLesson(page, press);
        await expect(page.getByText(praise)).toBeInViewport();
      });
  });

async function send(page: Page, server: string, line: string): Promise<void> {
  const select = page.getByLabel('Send to');
  await select.selectOption(server);
  await page.getByLabel('Line for Terminal').fill(line);
  await page.keyboard.press('Enter');
}

test.describe('on a phone', () => {
  test.use(phone);

  test('a task has its tools in sight, says when a try has failed, and begins again', async ({ page }) => {
    await openPage(page, '?lesson=alone&step=task');
    await expect(page.getByLabel('Line for Terminal')).toBeInViewport({ ratio: 1 });
    await page.getByRole('button', { name: 'Cut the power to n1' }).tap();
    const failure = page.getByRole('alert');
    await expect(failure).toContainText('cannot succeed any more.Some writes were not on the disk');
    await expect(failure).toBeInViewport();
    expect(await seriousViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Start again' }).tap();
    await expect(failure).toHaveCount(0);
    await expect(page.locator('[data-node="n1"]')).toHaveAttribute('data-process', 'up');
  });

  test('the reason for a failed try stays in sight while the terminal fills', async ({ page }) => {
    await openPage(page, '?lesson=lock&step=task');
    const lines = ['SET lock:job Ada', 'GET lock:export', 'GET lock:job', 'DEL lock:export'];
    for (const [at, line] of lines.entries()) {
      await send(page, 'n4', line);
      await expect(page.getByRole('log').getByText(/^(?:"\w+"|OK|\(integer\) 1)$/)).toHaveCount(at + 1);
      await expect(page.getByRole('alert')).toBeInViewport({ ratio: 1 });
      await expect(page.getByLabel('Line for Terminal')).toBeInViewport({ ratio: 1 });
    }
    await expect(page.getByRole('alert')).toContainText('the lock of Grace');
  });
});

test('the answer at the field shows a short command whole in a case', async ({ page }) => {
  await openPage(page, '?lesson=case-outage&step=task');
  await send(page, 'n2', 'PING');
  await expect(page.getByRole('log')).toContainText('PONG');
  await page.getByRole('button', { name: 'Playground' }).click();
  const command = page.locator('.stage-controls .answer-command');
  await expect(command).toHaveText('PING');
  expect(await command.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
});
