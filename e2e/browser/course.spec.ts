// Three lessons of the page, taken by clicks from the first step to the last.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../scripts/install.mjs';
import { parseLesson } from '../../src/lessons/parse';
import { answerOrder } from '../../src/lessons/shuffle';
import { isMistake } from '../../src/runs/transcript';
import { expect, openPage, test } from './fixtures';

for (const name of ['failover', 'slots', 'lost'])
  test(`${name}, by clicks @long`, async ({ page }) => {
    const lesson = parseLesson(readFileSync(join(root, `src/lessons/en/${name}.md`), 'utf8'));
    if (isMistake(lesson)) throw new Error(lesson.message);
    const press = (label: string) =>
      page.locator('#panel').getByRole('button', { name: label, exact: true }).click();
    const steps = lesson.parts.flatMap((part) => part.steps);
    await openPage(page, `?lesson=${name}&speed=100`);
    for (const [i, { question, does, challenge }] of steps.entries()) {
      await expect(
        page.getByRole('status').filter({ hasText: `Step ${i + 1} of ${steps.length}` }),
      ).toHaveCount(1);
      if (challenge) {
        for (const _ of challenge.hints) await press('Give me a hint');
        await press('Show one way');
      } else if (does) {
        if (question)
          await page
            .getByRole('radio')
            .nth(
              answerOrder(question.answers.length, { id: name, step: i + 1, seed: null }).findIndex(
                (at) => question.answers[at]?.isRight,
              ),
            )
            .check();
        await press(does.label ?? '');
        if (question) await expect(page.getByText('You saw that coming.')).toBeVisible();
      }
      if (i + 1 < steps.length) await press('Next');
    }
    await expect(page.getByText('That was the lesson.')).toBeVisible();
  });

test('the task of the replica is solved only when the clients are pointed at it @long', async ({ page }) => {
  const n2 = page.locator('[data-node="n2"]');
  await openPage(page, '?lesson=replica&step=task');
  await expect(page.locator('[data-node="n1"]')).toHaveAttribute('data-process', 'dead');
  await n2.click();
  await page.getByRole('button', { name: 'Make n2 the master' }).click();
  await expect(page.locator('.goal [data-holds="false"]')).toHaveText([/clients can write every key/]);
  if ((await n2.getAttribute('aria-pressed')) !== 'true') await n2.click();
  await page.getByRole('button', { name: 'Point the clients at n2' }).click();
  await expect(page.getByText('You did it.')).toBeVisible();
});

test('the step about reading from a replica ends on the old value', async ({ page }) => {
  await openPage(page, '?lesson=replica&step=read&speed=100');
  await page.getByRole('radio').first().check();
  await page.getByRole('button', { name: 'Slow down the link' }).click();
  await expect(page.getByText('n2 still returns')).toBeVisible();
  await expect(page.locator('.hs-pill')).toHaveText('"old"');
});
